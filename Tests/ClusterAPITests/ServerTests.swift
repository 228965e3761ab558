import EaselModel
import Foundation
import Testing

@testable import EaselClusterAPI

private let kubeconfig = ProcessInfo.processInfo.environment["EASEL_TEST_KUBECONFIG"]

/// What only an API server checks: unknown fields, and the rules that the providers have written in CEL.
@Suite(.enabled(if: kubeconfig != nil && Definitions.areThere, "make kube-test runs these, with EASEL_TEST_CRDS"))
struct ServerTests {
  private func kubectl(_ arguments: String..., input: String = "") throws -> (status: Int32, text: String) {
    let process = Process()
    process.executableURL = URL(filePath: "/usr/bin/env")
    process.arguments = ["kubectl", "--kubeconfig", try #require(kubeconfig)] + arguments
    let (given, printed) = (Pipe(), Pipe())
    (process.standardInput, process.standardOutput, process.standardError) = (given, printed, printed)
    try process.run()
    try given.fileHandleForWriting.write(contentsOf: Data(input.utf8))
    try given.fileHandleForWriting.close()
    let text = String(decoding: try printed.fileHandleForReading.readToEnd() ?? Data(), as: UTF8.self)
    process.waitUntilExit()
    return (process.terminationStatus, text)
  }

  @Test func `an API server accepts every object under strict validation`() throws {
    let installed = try kubectl("create", "--recursive", "-f", Definitions.folder)
    try #require(installed.status == 0 || installed.text.contains("already exists"), "\(installed.text.suffix(2000))")
    _ = try kubectl("wait", "--for=condition=Established", "--timeout=60s", "crds", "--all")
    func create(_ objects: [JSON]) throws -> (status: Int32, text: String) {
      let list: JSON = ["apiVersion": "v1", "kind": "List", "items": .array(objects)]
      return try kubectl("create", "--dry-run=server", "--validate=strict", "-f", "-", input: list.text)
    }
    for environment in Environment.all {
      for sample in try Samples.all(environment) {
        // The data set does not have the address pool's definition.
        let created = try create(sample.objects.filter { $0.kind != "InClusterIPPool" })
        #expect(created.status == 0, "\(environment.name): \(created.text)")
      }
    }
    var strange = try #require(try Samples.blueprint(.aws).objects.first { $0.kind == "Cluster" })
    strange.spec.colour = "red"
    #expect(try create([strange]).text.contains("unknown field \"colour\""))
  }
}
