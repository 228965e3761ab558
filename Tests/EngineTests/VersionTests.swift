import EaselEngine
import EaselModel
import EaselPlans
import EaselSimulation
import Testing

@Suite struct VersionTests {
  private func preview(_ intent: Intent, _ scene: Scene) throws -> PlanPreview {
    try Preview.of(intent, as: Actor(name: "test"), in: scene.site.snapshot())
  }

  @Test func `a cluster goes through every known minor, and etcd steps where the table says`() throws {
    let scene = try Scene(hosts: 2)
    try scene.run(
      .createCluster(name: "edge", spec: scene.spec(1, 1, "v1.\(KubernetesMinor.oldest.number).0"), labels: [:]))
    for minor in KubernetesMinor.known.dropFirst() {
      let version = KubernetesVersion(major: 1, minor: minor.number, patch: 0)
      let operation = try scene.run(scene.change { $0.kubernetesVersion = version })
      #expect(try operation.status.phase == .succeeded && scene.cluster().status.kubernetesVersion == version)
      #expect(operation.status.steps.contains { $0.name == "step-etcd" } == !minor.etcdStep.isEmpty, "\(version)")
    }
  }

  @Test func `every member steps before the first is upgraded`() throws {
    let scene = try Scene(hosts: 3)
    try scene.run(.createCluster(name: "edge", spec: scene.spec(3, 0, "v1.36.2"), labels: [:]))
    let steps = try preview(scene.change { $0.kubernetesVersion = .init(major: 1, minor: 37, patch: 2) }, scene).steps
      .map(\.verb)
    #expect(steps.prefix { $0 != .upgradeComponents }.count { $0 == .stepEtcd } == 3)
  }

  @Test func `only the next minor can be tried, with the flag and a warning`() throws {
    let scene = try Scene(hosts: 1)
    func create(_ distance: Int, _ isAllowed: Bool?) throws -> PlanPreview {
      var spec = scene.spec(1, 0, "v1.\(KubernetesMinor.newest.number + distance).0")
      spec.allowUntested = isAllowed
      return try preview(.createCluster(name: "edge", spec: spec, labels: [:]), scene)
    }
    #expect(#expect(throws: EaselError.self) { try create(1, nil) }?.advice.contains("--allow-untested") == true)
    #expect(throws: EaselError.self) { try create(2, true) }
    let plan = try create(1, true)
    #expect(plan.completes && plan.warnings?.contains { $0.contains("does not know") } == true)
  }

  @Test func `tools are upgraded node by node, and Kubernetes stays`() throws {
    let scene = try Scene(hosts: 2)
    try scene.create(1, 1)
    let plan = try preview(.run(.upgradeTools, cluster: "edge"), scene)
    #expect(plan.steps.map(\.verb) == [.upgradeTools, .upgradeTools, .checkCluster])
    #expect(plan.steps[1].startsAfterSeconds >= plan.steps[0].startsAfterSeconds + plan.steps[0].lastsSeconds)
    #expect(plan.steps[0].inside.contains { $0.contains("/opt/cni/bin/bridge") })
  }
}
