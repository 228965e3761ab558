import EaselModel
import SimulatedClusterAPI
import Testing

@testable import EaselKube
@testable import EaselManagement

/// Two management clusters: real API servers with simulated controllers.
struct BothSides: Sendable {
  let here: TestManagement
  let there: TestManagement

  init() async throws {
    async let sides = (TestManagement("admin"), TestManagement("target"))
    (here, there) = try await sides
  }

  /// Creates a cluster on this side, and runs a test beside controllers on both sides and an observer.
  func withCluster(
    _ name: String, machines: Int = 2, controllersThere: Bool = true,
    provider: SimulatedControllers.Provider = .acknowledges, _ body: (TestCluster) async throws -> Void
  ) async throws {
    let cluster = TestCluster(
      name: name, namespace: "\(name)-\(UInt32.random(in: 0...UInt32.max))", machines: machines)
    let cloud = SimulatedCloud()
    var settings = SimulatedControllers.Settings()
    settings.provider = provider
    let sides = (controllersThere ? [here, there] : [here]).map {
      SimulatedControllers($0.controllers, in: cluster.namespace, cloud: cloud, settings: settings)
    }
    let controllers = sides.map { side in Task { try await side.run() } }
    defer { for task in controllers { task.cancel() } }
    try await cluster.create(on: here.controllers)
    try await sides[0].waitUntilReconciled()
    let observer = Observer(cluster, [here, there])
    try await body(cluster)
    #expect(await observer.stop() == [])
    if provider == .emptiesDNS { #expect(cloud.dns == (addresses: 1, timesEmptied: 0)) }
  }

  /// Waits until the controllers of a side say that they work.
  func expectActive(_ cluster: TestCluster, on side: TestManagement) async throws {
    try await side.wait(for: KubeKind.cluster, in: cluster.namespace, isPaused: false)
    try await side.wait(for: KubeKind.devMachine, in: cluster.namespace, isPaused: false, count: cluster.machines)
  }

  func move(_ cluster: TestCluster, from: TestManagement, to: TestManagement) async throws -> ClusterMove {
    try await ClusterMove(cluster.name, in: cluster.namespace, from: from.management(), to: to.management())
  }
}
