import EaselEngine
import EaselModel
import EaselSimulation
import Testing

/// Clusters that others have created with Cluster API.
@Suite struct AdoptedClusterTests {
  private let scene: Scene

  private var adoption: ObjectAdoption {
    var spec = scene.spec(3, 0, "v1.34.2")
    (spec.mode, spec.profile.version) = (.controller, "")
    spec.infrastructure = Cluster.Infrastructure(environment: "docker", account: "")
    spec.pools = [Cluster.Pool(name: "md-0", replicas: 2)]
    return ObjectAdoption(
      name: "hill", spec: spec,
      objects: Cluster.Adopted(namespace: "team", controlPlane: "planes", deployments: ["hill-md-0"]),
      managesItself: false)
  }

  init() throws { scene = try Scene(hosts: 1) }

  private func adopt(_ edit: (inout ObjectAdoption) -> Void = { _ in }) throws {
    var adoption = adoption
    edit(&adoption)
    try scene.site.submit(.adoptObjects(adoption))
    scene.site.world.mirror(try scene.site.snapshot())
    try scene.site.settle()
  }

  private func code(_ intent: Intent) -> String? {
    do {
      try scene.site.submit(intent)
      return nil
    } catch let error as EaselError { return error.code } catch { return "\(error)" }
  }

  /// As an observation brings it.
  private func see(_ wanted: ClusterObservation.Wanted) throws {
    var cluster = try scene.cluster("hill")
    var seen = cluster.status.observed ?? ClusterObservation(apiHealthy: true)
    (seen.apiHealthy, seen.wanted) = (true, wanted)
    cluster.status.observed = seen
    try scene.site.store.write(epoch: nil) { try $0.put(cluster, expecting: cluster.metadata.resourceVersion) }
  }

  @Test func `an adopted cluster is there at once, and its name is taken`() throws {
    let plan = try Preview.of(.adoptObjects(adoption), as: Actor(name: "test"), in: scene.site.snapshot())
    #expect(plan.steps.isEmpty && plan.completes, "nothing changes: \(plan.text)")
    try adopt()
    let cluster = try scene.cluster("hill")
    #expect(cluster.status.operation == nil && cluster.status.adopted?.namespace == "team")
    #expect(cluster.spec.profile.version == "1.0.0")
    #expect(code(.adoptObjects(adoption)) == "ClusterExists")
    #expect(code(.forgetCluster(name: "hill")) == nil)
    #expect(try scene.site.snapshot().clusters.isEmpty)
  }

  @Test func `only versions and sizes of an adopted cluster can be changed`() throws {
    try adopt()
    #expect(try code(scene.change("hill") { $0.pools[0].labels = ["tier": "web"] }) == "Adopted")
    #expect(try code(scene.change("hill") { $0.pools.append(Cluster.Pool(name: "new", replicas: 1)) }) == "Adopted")
    #expect(try code(scene.change("hill") { $0.pools = [] }) == "Adopted")
    #expect(try code(scene.change("hill") { $0.network.podCIDR = "10.0.0.0/16" }) == "Adopted")
    #expect(
      try code(scene.change("hill") { $0.kubernetesVersion = KubernetesVersion(major: 1, minor: 33, patch: 1) })
        == "Downgrade")
    #expect(try code(scene.change("hill") { $0.pools[0].replicas = 0 }) == nil)
  }

  @Test func `a cluster that was upgraded outside Easel is not downgraded by its old definition`() throws {
    try adopt()
    try see(
      ClusterObservation.Wanted(
        version: KubernetesVersion(major: 1, minor: 35, patch: 1), controlPlane: 3,
        deployments: [.init(name: "hill-md-0", replicas: 2)]))
    #expect(try code(scene.change("hill") { $0.pools[0].replicas = 1 }) == "Downgrade")
  }

  @Test func `a cluster that manages itself needs another one to delete its machines`() throws {
    try adopt { $0.managesItself = true }
    #expect(code(.deleteCluster(name: "hill")) == "NoManagement")
  }

}
