import EaselModel
import EaselProcess
import FoundationEssentials
import Glibc
import Testing

@testable import EaselClusterAgent
@testable import EaselKube

/// The program itself, killed without a warning.
@Suite(.serialized, .enabled(if: environment["EASEL_TEST_KUBECONFIG"] != nil, "make kube-test runs these"))
struct KillTests {
  private let cluster: TestCluster

  init() async throws {
    cluster = try await TestCluster()
    try await cluster.define([], version: "0")
    try await cluster.clear()
  }

  private func start() throws -> ChildProcess {
    var launch = ChildProcess.Launch([easelProgram, "cluster-agent", "run", cluster.name])
    launch.errors = .descriptor(2)
    // Like a container that is started again in the same pod.
    launch.environment = environment.merging(["POD_NAME": "easel-agent-1"]) { $1 }
    return try ChildProcess(launch)
  }

  private static let job = """
    apiVersion: batch/v1
    kind: Job
    metadata: {name: once}
    spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}
    """

  /// Each life is a little longer than the one before, so the agent dies in one step after the other.
  @Test func `an agent that is killed again and again finishes, and does nothing twice`() async throws {
    let layers = (1...6).map { layer("l\($0)", "1", map("killed-\($0)"), map("killed-\($0)-b")) }
    try await cluster.define([layer("job", "1", Self.job, waits: false)] + layers, version: "1")
    var uids: Set<String> = []
    var lives = 0
    var life = 150
    while try await cluster.addOns().count(where: { $0.hasSuffix("Healthy") }) < 6, lives < 60 {
      let agent = try start()
      try await Task.sleep(for: .milliseconds(life))
      agent.signal(SIGKILL)
      _ = await agent.wait()
      if let job = try await cluster.get(.job, "once") { uids.insert(job.uid) }
      lives += 1
      life += 40
    }
    #expect(lives > 3 && lives < 60)
    for number in 1...6 { #expect(try await cluster.get(.configMap, "killed-\(number)-b") != nil) }
    #expect(uids.count == 1)
    #expect(try await cluster.get(.job, "once")?.metadata.generation.int ?? 1 == 1)
  }

  @Test func `the agent goes on when the API server comes back`() async throws {
    let file = try #require(environment["EASEL_TEST_APISERVER"])
    try await cluster.define([layer("a", "1", map("restarted"))], version: "1")
    let agent = try start()
    try await cluster.expect(["a Healthy"])
    let pid = try #require(
      Int32(String(decoding: try Data(contentsOf: URL(filePath: file)), as: UTF8.self).filter(\.isNumber)))
    #expect(kill(pid, SIGKILL) == 0)
    try await cluster.wait { kill(pid, 0) != 0 }
    try await cluster.wait { (try? await cluster.client.delete(.configMap, "restarted", in: "default")) != nil }
    try await cluster.wait { try await cluster.get(.configMap, "restarted") != nil }
    agent.signal(SIGTERM)
    #expect(await agent.wait() == .exited(0))
    // It gives the lease back.
    #expect(try await cluster.get(.lease, Leadership.name, in: ClusterResource.namespace)?.spec.holderIdentity == "")
  }
}
