import EaselKube
import EaselModel
import FoundationEssentials
import SimulatedClusterAPI
import Testing

private let recordings = environment["EASEL_TEST_RECORDINGS"] ?? "../shared/reference/cluster-api"

/// Holds the simulated controllers against recordings of the real ones: they do the same, in the same order.
@Suite(
  .enabled(
    if: FileManager.default.fileExists(atPath: "\(recordings)/1a-create.jsonl"),
    "needs the recordings of Cluster API in ../shared/reference/cluster-api or EASEL_TEST_RECORDINGS"))
struct RecordingTests {
  private let server: APIServer
  private let client: KubeClient
  private let controllers: SimulatedControllers

  init() async throws {
    server = try APIServer()
    client = try KubeClient(Access(server: server.address))
    try await KubeKind.define(on: client)
    controllers = SimulatedControllers(client, in: nil, cloud: SimulatedCloud())
  }

  /// Does something as it was done when it was recorded, and compares what follows.
  private func play(
    _ file: String, _ seconds: ClosedRange<Double> = 0...1000, _ place: SourceLocation = #_sourceLocation,
    _ action: () async throws -> Void
  ) async throws {
    let start = server.events.count
    try await action()
    try await controllers.waitUntilReconciled()
    let recording = try Milestones(recorded: "\(recordings)/\(file).jsonl", seconds)
    #expect(recording.times.count > 5, sourceLocation: place)
    let differences = Milestones(of: server.events, from: start).differences(from: recording)
    #expect(differences.isEmpty, "\(file)\n\(differences.joined(separator: "\n"))", sourceLocation: place)
  }

  private func withControllers(_ body: () async throws -> Void) async throws {
    let task = Task { try await controllers.run() }
    defer { task.cancel() }
    try await body()
  }

  private func apply(_ objects: [KubeObject]) async throws {
    try await controllers.observeTogether { [client] in
      for object in objects { try await client.apply(object, as: "test", force: true) }
    }
  }

  private func size(_ cluster: TestCluster, _ count: Int, version: JSON) async throws {
    try await apply(
      [TestCluster.controlPlane(of: cluster.name, in: cluster.namespace, replicas: count, version: version)]
        + cluster.workers(count, version: version))
  }

  @Test func `create, scale, upgrade, replace and delete`() async throws {
    let cluster = TestCluster(name: "c1", namespace: "c1", machines: 1)
    try await withControllers {
      try await play("1a-create") { try await apply(cluster.definition) }
      try await play("1c-scale-up") { try await size(cluster, 3, version: "v1.34.3") }
      try await play("2a-upgrade") { try await size(cluster, 3, version: "v1.35.1") }
      for (part, seconds) in [("md", 0...25.3), ("cp", 25.4...1000)] {
        let machines = server.objects(.machine).filter { $0.name.hasPrefix("c1-\(part)") }
        let machine = try #require(machines.first)
        try await play("2b-machine-deleted", seconds) { try await client.delete(.machine, machine.name, in: "c1") }
      }
      try await size(cluster, 1, version: "v1.35.1")
      try await controllers.waitUntilReconciled()
      #expect(server.objects(.machine).count == 2)
      try await play("4-delete") { try await client.delete(.cluster, "c1", in: "c1") }
    }
    #expect(KubeKind.clusterAPI.flatMap { server.objects($0) } == [])
  }

  @Test func `a paused cluster gets its finalizers back, and is deleted when it is resumed`() async throws {
    let cluster = TestCluster(name: "k7", namespace: "k7", machines: 3)
    try await withControllers {
      try await cluster.create(on: client)
      try await controllers.waitUntilReconciled()
      try await play("3n-deleted-while-paused", 22...1000) {
        try await client.patch(.cluster, "k7", in: "k7", ["spec": ["paused": true]])
        try await waitForPause()
        try await play("3o-finalizers-come-back-while-paused") { try await emptyFinalizers() }
        try await client.delete(.cluster, "k7", in: "k7")
        try await controllers.waitUntilReconciled()
        #expect(server.objects(.machineDeployment).allSatisfy { $0.metadata.deletionTimestamp == .null })
        try await client.patch(.cluster, "k7", in: "k7", ["spec": ["paused": .null]])
      }
    }
  }

  private func waitForPause() async throws {
    try await waitUntil("the cluster is paused") {
      (server.objects(.devMachine) + server.objects(.cluster)).allSatisfy(\.isPaused)
    }
  }

  private func emptyFinalizers() async throws {
    for kind in [
      KubeKind.cluster, .machineDeployment, .machineSet, .machine, .controlPlane, .devCluster, .devMachine,
    ] {
      for object in server.objects(kind) {
        try await client.patch(kind, object.name, in: "k7", ["metadata": ["finalizers": .null]])
        try await waitUntil("\(object) has finalizers again") {
          server.object(kind, object.name, in: "k7")?.metadata.finalizers != .null
        }
      }
    }
  }
}

extension KubeObject {
  fileprivate var isPaused: Bool {
    json.status.conditions.array?.contains { $0.type == "Paused" && $0.status == "True" } ?? false
  }
}
