import EaselAgentProtocol
import EaselHostPlan
import FoundationEssentials
import Glibc
import Testing

@testable import EaselAgent

/// `make selinux-test` runs the real restorecon, and boots with its labels.
@Suite struct RelabelingTests {
  let folder = TestFolder()

  init() { for name in ["bin", "etc"] { mkdir(folder(name), 0o755) } }

  private func labeled(by step: PlanStep, status: Int = 0, succeeds: Bool = true) async throws -> [String] {
    folder.write("bin/restorecon", "#!/bin/sh\nprintf '%s\\n' \"$@\" >>\(folder("calls"))\nexit \(status)", mode: 0o755)
    var configuration = AgentConfiguration(state: StateFolder(folder("agent")))
    configuration.searchPath = "\(folder("bin")):/usr/bin:/bin"
    configuration.relabeledDirectory = folder("etc")
    let runner = try PlanRunner(configuration)
    await runner.resume()
    #expect(try await runner.finish(request("k1", [step])).state == (succeeds ? .succeeded : .failed))
    return (folder.read("calls") ?? "").split(separator: "\n").map(String.init)
  }

  @Test(arguments: [0, 1])
  func `a file that a command creates is labeled, and restorecon's status does not fail the step`(status: Int)
    async throws
  {
    folder.write("etc/hosts", "")
    let step = PlanStep("a", "A", .run(Command(["touch", folder("etc/new")])), check: .exists(folder("etc/new")))
    #expect(try await labeled(by: step, status: status).contains(folder("etc/new")))
  }

  @Test func `the files of a failed step are labeled, as its retry may be skipped`() async throws {
    let command = Command(["touch", folder("etc/new"), folder("etc/missing/new")])
    let step = PlanStep("a", "A", .run(command), check: .exists(folder("etc/new")))
    #expect(try await labeled(by: step, succeeds: false).contains(folder("etc/new")))
  }

  @Test func `of the older files, only the step's own is labeled`() async throws {
    folder.write("etc/own", "a", mode: 0o644)
    folder.write("etc/other", "a")
    // A file's change time cannot be set.
    try await Task.sleep(for: .milliseconds(2100))
    let step = PlanStep("a", "A", .write(FileSpec(path: folder("etc/own"), text: "a")))
    #expect(try await labeled(by: step) == ["-i", folder("etc/own")])
  }
}
