import EaselEngine
import EaselModel
import EaselPlans
import Testing

@testable import EaselSimulation

/// The order in which machines are replaced, and what a plan says of it. The environment is SIMULATED.
@Suite struct ControllerRolloutTests {
  private let scene: Scene
  private let next = KubernetesVersion(major: 1, minor: 35, patch: 1)

  init() throws { scene = try Scene(hosts: 1) }

  private func create(in environment: String, planes: Int = 1, maxUnavailable: Int = 1) throws {
    try scene.site.submit(.addAccount(name: "demo", spec: Account.Spec(environment: environment)))
    var spec = scene.spec(planes, 1, "v1.34.4")
    (spec.mode, spec.infrastructure) = (.controller, Cluster.Infrastructure(environment: environment, account: "demo"))
    spec.pools[0].rollout.maxUnavailable = maxUnavailable
    try scene.run(.createCluster(name: "cloud", spec: spec, labels: [:]))
  }

  private func store(_ edit: (inout Cluster) -> Void) throws {
    var cluster = try scene.cluster("cloud")
    edit(&cluster)
    try scene.site.store.write(epoch: nil) { try $0.put(cluster, expecting: cluster.metadata.resourceVersion) }
  }

  private func plan(_ edit: (inout Cluster.Spec) -> Void) throws -> PlanPreview {
    try Preview.of(scene.change("cloud", edit), as: Actor(name: "test"), in: scene.site.snapshot())
  }

  private func workers() throws -> [String] { try scene.machines().filter { !$0.isControlPlane }.map(\.name) }

  @Test func `a plan says that an upgrade deletes machines, and which pool runs short`() throws {
    try create(in: "aws")
    let upgrade = try plan { $0.kubernetesVersion = next }
    #expect(upgrade.steps.filter { $0.verb == .applyObjects }.map(\.effect) == [.repave, .repave])
    #expect(
      upgrade.text.contains(Impact.dataLost.words) && upgrade.text.contains("pool workers runs with 0 of 1 workers"))
    let safer = try plan { $0.pools[0].rollout.maxUnavailable = 0 }
    #expect(safer.machineChanges.isEmpty && safer.steps.map(\.effect) == [Effect.none])
  }

  @Test func `with maxUnavailable 0 a worker is ready throughout, and MAAS's plan asks for a spare machine`() throws {
    try create(in: "maas", maxUnavailable: 0)
    let upgrade = try plan { $0.kubernetesVersion = next }
    #expect(upgrade.interruptions == [] && upgrade.warnings?.joined().contains("needs a spare machine") == true)
    #expect(try plan { $0.pools[0].labels = ["tier": "web"] }.steps.first?.verb == .checkAccount)
    let name = try #require(try scene.site.submit(scene.change("cloud") { $0.kubernetesVersion = next }).operation).name
    var least = 1
    _ = try scene.runUntil {
      let running = try scene.machines().count { !$0.isControlPlane && $0.status.phase == .running }
      least = min(least, running)
      return try scene.operation(name).status.phase.isFinal
    }
    #expect(try least == 1 && scene.operation(name).status.phase == .succeeded)
  }

  @Test func `an upgrade that is aborted at the control plane keeps the workers, and can be finished`() throws {
    try create(in: "aws")
    let old = try workers()
    try scene.abort(scene.site.submit(scene.change("cloud") { $0.kubernetesVersion = next }), at: "full-control-plane")
    try scene.site.settle()
    #expect(try workers() == old)
    #expect(try scene.run(scene.change("cloud") { $0.kubernetesVersion = next }).status.phase == .succeeded)
    #expect(try scene.machines().allSatisfy { $0.status.kubeletVersion == next })
  }

  @Test func `a stored cluster with a floating endpoint keeps its control planes, and its pools can change`() throws {
    try create(in: "openstack", planes: 3)
    try store { $0.spec.infrastructure?.values["loadBalancer"] = "none" }
    let planes = try scene.machines().filter(\.isControlPlane).map(\.name)
    for intent in [
      try scene.change("cloud") { $0.kubernetesVersion = next }, .run(.renewCertificates, cluster: "cloud"),
      .run(.replaceMachine, cluster: "cloud", machine: planes[0]),
    ] {
      #expect(#expect(throws: EaselError.self) { try scene.site.submit(intent) }?.code == "EndpointWouldBeLost")
    }
    #expect(try scene.run(.run(.replaceMachine, cluster: "cloud", machine: workers()[0])).status.phase == .succeeded)
    #expect(try scene.run(scene.change("cloud") { $0.pools[0].replicas = 2 }).status.phase == .succeeded)
    try scene.abort(scene.site.submit(scene.change("cloud") { $0.controlPlane.replicas = 5 }), at: "full-control-plane")
    #expect(try scene.cluster("cloud").spec.controlPlane.replicas == 5)
    #expect(try scene.run(.deleteCluster(name: "cloud")).status.phase == .succeeded)
  }
}
