import EaselEngine
import EaselModel
import EaselPlans
import EaselSimulation
import Testing

@Suite struct SettingsTests {
  private func tasks(of intent: Intent, in scene: Scene) throws -> [String] {
    try Preview.of(intent, as: Actor(name: "test"), in: scene.site.snapshot()).steps.map {
      "\($0.verb.rawValue) \($0.item)"
    }
  }

  /// Those of a new cluster, which encrypts its Secrets.
  private func hasDefaults(_ scene: Scene) throws -> Bool {
    var settings = NodeSettings()
    settings.values.encryptSecrets = true
    return try scene.machines().allSatisfy { $0.missingParts(of: settings).isEmpty }
  }

  private func lacking(_ scene: Scene) throws -> [String] {
    try scene.site.snapshot().lackingSettings(scene.cluster()).map(\.name)
  }

  @Test func `only a new cluster without workers is schedulable by default`() throws {
    let scene = try Scene(hosts: 4)
    try scene.create(1, 0, name: "alone")
    try scene.create(1, 1)
    try scene.run(scene.change { $0.pools[0].replicas = 0 })
    #expect(try scene.cluster("alone").spec.controlPlane.schedulable == true)
    #expect(try scene.cluster().spec.controlPlane.schedulable == nil)
    // The file that created it does not have the field.
    #expect(
      try scene.site.submit(.changeCluster(name: "alone", spec: scene.spec(1, 0), expecting: nil)).operation == nil)
  }

  @Test func `a change touches only what it concerns, control planes first`() throws {
    let scene = try Scene(hosts: 4)
    try scene.create(3, 1)
    let planes = (1...3).map { "edge-cp-\($0)" }
    let names = try scene.change { $0.settings.apiServer.certSANs = ["api.example"] }
    #expect(
      try tasks(of: names, in: scene) == planes.map { "issue-certificate \($0)" } + [
        "publish edge", "install-agent edge", "check-cluster edge",
      ])
    let dns = try scene.change { $0.settings.dns.upstreams = ["192.0.2.53"] }
    #expect(
      try tasks(of: dns, in: scene) == (planes + ["edge-workers-1"]).map { "configure-kubelet \($0)" } + [
        "restart-dns edge", "publish edge", "install-agent edge", "check-cluster edge",
      ])
    #expect(try scene.run(dns).status.phase == .succeeded)
    #expect(try lacking(scene) == [])
    #expect(try scene.run(scene.change { $0.settings = Cluster.Settings() }).status.phase == .succeeded)
    #expect(try hasDefaults(scene))
  }

  @Test func `the plan says what changes and what will be noticed`() throws {
    let scene = try Scene(hosts: 1)
    try scene.create(1, 0)
    let intent = try scene.change { $0.settings.apiServer.extraArgs = ["event-ttl": "2h"] }
    let plan = try Preview.of(intent, as: Actor(name: "test"), in: scene.site.snapshot())
    #expect(plan.settings?.first == "settings.apiServer.extraArgs.event-ttl: 2h")
    #expect(plan.text.contains("the API server restarts") && plan.interruptions.count == 1)
    #expect(plan.steps.first?.overwrites == ["/etc/kubernetes/manifests/kube-apiserver.yaml"])
  }

  @Test func `machines that join and upgrades need no further change`() throws {
    let scene = try Scene(hosts: 5)
    var spec = scene.spec(1, 1)
    spec.controlPlane.virtualIP = "192.168.77.100"
    spec.settings[registry: "r.example"].login = true
    try scene.run(.createCluster(name: "edge", spec: spec, labels: [:]))
    let grow = try scene.change {
      ($0.controlPlane.replicas, $0.kubernetesVersion) = (3, KubernetesVersion(major: 1, minor: 32, patch: 1))
    }
    let plan = try Preview.of(grow, as: Actor(name: "test"), in: scene.site.snapshot())
    #expect(plan.steps.filter { $0.secrets.contains("r.example.registry-login") }.map(\.verb) == [.prepare, .prepare])
    #expect(!plan.steps.contains { $0.verb.rawValue.hasPrefix("configure") })
    #expect(try scene.run(grow).status.phase == .succeeded)
    #expect(try lacking(scene) == [] && scene.machines().allSatisfy { $0.status.settings != nil })
  }

  /// The second of two workers has lost its power during the change.
  private func stoppedChange() throws -> (Scene, Operation) {
    let scene = try Scene(hosts: 3)
    try scene.create(1, 2)
    let submission = try scene.site.submit(scene.change { $0.settings.kubelet.extraArgs = ["max-pods": "200"] })
    try #require(try scene.runUntil { try scene.machines()[0].status.settings?["kubelet"] != nil })
    scene.site.world.kill(try scene.host("h3").uid)
    let operation = try scene.site.run(try #require(submission.operation).name, limit: 900)
    try #require(operation.status.phase == .stopped)
    return (scene, operation)
  }

  @Test func `an abort returns the definition and the changed machines to the former settings`() throws {
    let (scene, operation) = try stoppedChange()
    #expect(try scene.machines()[1].status.settings != nil)
    scene.site.world.revive(try scene.host("h3").uid)
    try scene.site.submit(.abort(operation: operation.name))
    _ = try scene.runUntil { try scene.operation(operation.name).status.phase.isFinal }
    #expect(try scene.operation(operation.name).status.phase == .aborted)
    #expect(try scene.cluster().spec.settings.kubelet.extraArgs.isEmpty && hasDefaults(scene))
  }

  @Test func `a machine that was skipped gets the settings when the same definition is applied again`() throws {
    let (scene, operation) = try stoppedChange()
    try scene.site.submit(.skip(operation: operation.name, step: "configure-workers", item: "edge-workers-2"))
    #expect(try scene.site.run(operation.name, limit: 900).status.phase == .succeeded)
    #expect(try lacking(scene) == ["edge-workers-2"])
    scene.site.world.revive(try scene.host("h3").uid)
    try scene.site.settle()
    let again = try #require(try scene.cluster().change(in: scene.site.snapshot(), generation: nil))
    #expect(
      try tasks(of: again, in: scene) == [
        "configure-kubelet edge-workers-2", "publish edge", "install-agent edge", "check-cluster edge",
      ])
    #expect(try scene.run(again).status.phase == .succeeded)
    #expect(try scene.cluster().change(in: scene.site.snapshot(), generation: nil) == nil)
  }

  @Test func `a missing login, a host's address and a forbidden download are refused`() throws {
    let scene = try Scene(hosts: 2)
    var site = try scene.site.snapshot()
    site.site.spec.downloads = .forbid
    func refusal(_ edit: (inout Cluster.Spec) -> Void) -> String? {
      var spec = scene.spec(1, 0)
      edit(&spec)
      return #expect(throws: EaselError.self) {
        try Admission.admit(
          .createCluster(name: "edge", spec: spec, labels: [:]), as: Actor(name: "test"), in: site,
          content: .synthetic(),
          sealed: [], now: site.now, newUID: { "new" })
      }?.code
    }
    #expect(refusal { $0.settings[registry: "r.example"].login = true } == "LoginMissing")
    #expect(refusal { $0.controlPlane.virtualIP = "192.168.77.2" } == "AddressInUse")
    #expect(refusal { $0.controlPlane.virtualIP = "192.168.77.100" } == "ContentMissing")
  }
}
