import EaselClusterAPI
import EaselKube
import EaselModel
import FoundationEssentials
import SimulatedClusterAPI
import Testing

@testable import EaselManagement

/// How machines are replaced, by the program's engine and by the cluster's agent. Cluster API is SIMULATED.
@Suite struct RolloutTests {
  private static let next = KubernetesVersion(major: 1, minor: 34, patch: 3)

  /// Runs an upgrade of a cluster whose pool may lose its only worker, as those of earlier releases may.
  private func expectPoolsLast(_ upgrade: (PivotedCluster) async throws -> Void) async throws {
    let sky = try await PivotedCluster(pools: [Cluster.Pool(name: "workers", replicas: 1)])
    let tasks = try await sky.start()
    defer { for task in tasks { task.cancel() } }
    func runs(_ version: KubernetesVersion) -> Bool {
      let machines = sky.server.objects(.machine)
      return machines.count == 2
        && machines.allSatisfy { $0.status.phase == "Running" && $0.spec.version == "\(version)" }
    }
    try await waitUntil("the cluster runs") { runs(sky.blueprint.spec.kubernetesVersion) }
    try await upgrade(sky)
    try await waitUntil("it is upgraded") { runs(Self.next) }
    let deletions = sky.server.events.filter {
      $0.object.kind == .machine && $0.object.metadata.deletionTimestamp != .null
    }
    let lastOfControlPlane = try #require(deletions.lastIndex { $0.object.name.contains("control-plane") })
    let firstOfWorker = try #require(deletions.firstIndex { $0.object.name.contains("workers") })
    #expect(lastOfControlPlane < firstOfWorker, "the worker was taken away while the control plane was upgraded")
  }

  @Test func `a site changes the pools after the control plane`() async throws {
    try await expectPoolsLast { sky in
      let engine = Task { try await sky.site.runEngine() }
      defer { engine.cancel() }
      var spec = sky.blueprint.spec
      spec.kubernetesVersion = Self.next
      let problem = try await sky.site.bringAbout(.changeCluster(name: "sky", spec: spec, expecting: nil), within: 600)
      #expect(problem == nil)
    }
  }

  @Test func `the cluster's agent changes the pools after the control plane`() async throws {
    try await expectPoolsLast { sky in
      try await sky.client.create(AppliedDefinition.kind.definition)
      let resource = try await sky.client.create(
        KubeObject(AppliedDefinition.kind, "sky", in: ClusterResource.namespace))
      try await AppliedDefinition(sky.blueprint).write(to: resource, withSpec: true, in: sky.client)
      var desired = ClusterResource.Spec(sky.blueprint.spec)
      desired.kubernetesVersion = Self.next
      try await waitUntil("the agent has applied everything") {
        let current = try await sky.client.get(resource.kind, "sky", in: ClusterResource.namespace)
        do { return try await MachineReconciler.reconcile(current, desired, in: sky.client) } catch let error
          as EaselError
          where error.code == "WaitingForControlPlane"
        { return false }
      }
    }
  }

  @Test func `workers with a role label join, and their Machines carry it`() async throws {
    let role = "node-role.kubernetes.io/worker"
    let sky = try await PivotedCluster(pools: [
      Cluster.Pool(name: "workers", replicas: 1, labels: [role: "", "tier": "web"])
    ])
    let tasks = try await sky.start()
    defer { for task in tasks { task.cancel() } }
    func worker() -> KubeObject? { sky.server.objects(.machine).first { $0.name.contains("workers") } }
    try await waitUntil("the worker's kubelet has run") {
      worker()?.status.phase == "Running"
        || sky.server.objects(.devMachine).contains { $0.status.text.contains("KubeletExited") }
    }
    #expect(worker()?.status.phase == "Running" && worker()?.metadata.labels[role] == "")
  }

  @Test func `a stored cluster with a floating endpoint stops replacing control planes without an operation`()
    async throws
  {
    let sky = try await PivotedCluster(environment: .named("openstack"), values: ["loadBalancer": "none"])
    // With a load balancer, these objects are what earlier releases applied without one.
    var spec = sky.blueprint.spec
    spec.infrastructure?.values["loadBalancer"] = "octavia"
    let old = try Blueprint(name: "sky", spec: spec, account: sky.blueprint.account).objects.map { KubeObject($0) }
    try await sky.objects.apply(old.filter { KubeKind.clusterAPI.contains($0.kind) })
    var expected = try #require(sky.server.objects(.controlPlane).first).spec
    expected.rollout = .null
    try await sky.site.diagnose()
    #expect(sky.server.objects(.controlPlane).map(\.spec) == [expected])
    #expect(sky.server.objects(.healthCheck).isEmpty)
  }
}

extension TestSite {
  /// Runs an engine until it has polled the cluster and has nothing left to do.
  @discardableResult
  func diagnose() async throws -> String {
    let text = try await easel("diagnose", "cluster", "sky").text
    try await waitUntil("the engine has ended") { try !snapshot().engineRuns }
    return text
  }
}
