import EaselEngine
import EaselModel
import EaselPlans
import EaselSimulation
import Testing

/// Clusters whose nodes are all Ready, and that still do not work.
@Suite struct DefectTests {
  private func edit(_ scene: Scene, _ change: (inout SimulatedCluster) -> Void) throws {
    scene.site.world.edit(cluster: try scene.cluster().uid, change)
    try scene.site.settle(seconds: 60)
  }

  @Test(arguments: ClusterObservation.Defect.Kind.allCases)
  func `every kind of defect is a finding that names its subject`(kind: ClusterObservation.Defect.Kind) throws {
    let scene = try Scene.running(1, 1)
    let isOfCluster = [.leaseStalled, .writeRefused, .deadWebhook, .deadExtension].contains(kind)
    try edit(scene) { $0.objectDefects = [.init(kind, "the-subject", on: isOfCluster ? nil : "h1")] }
    let finding = try #require(try scene.diagnosis().findings.first)
    #expect(finding.evidence.contains { $0.contains("the-subject") })
    #expect(finding.command != "easel events")
    if kind.stopsPods || kind == .missing { #expect(try scene.cluster().status.phase == .failed) }
  }

  @Test func `the status names a dead webhook before the leases that it stalls`() throws {
    let scene = try Scene.running(1)
    try edit(scene) { $0.objectDefects = [.init(.leaseStalled, "kube-scheduler"), .init(.deadWebhook, "Hook gate")] }
    #expect(try scene.cluster().status.conditions["Working"]?.message == "Hook gate has no server; and 1 more")
  }

  @Test func `missing files and objects are restored, and the repair ends with a check`() throws {
    let scene = try Scene.running(3, 1)
    for host in ["h1", "h2", "h4"] { try scene.damage(host, .fileMissing) }
    try edit(scene) { $0.objectDefects = [.init(.missing, "DaemonSet kube-system/kube-proxy")] }
    #expect(try scene.condition("Intact") == .no && scene.cluster().status.phase == .failed)
    let repair = try scene.repair(scene.diagnosis().findings.first?.intent)
    #expect(
      try scene.tasks(of: repair) == [
        "restore-host h1", "restore-host h4", "restore-host h2", "restore-objects h1", "check-cluster h1",
      ])
    #expect(try scene.diagnosis().verified.contains("pods resolve its name"))
  }

  @Test func `a repair whose effect is not observed does not succeed`() throws {
    let scene = try Scene.running(1, 1)
    try edit(scene) { $0.objectDefects = [.init(.nodeMark, "label rack=r1", on: "h2")] }
    let status = try scene.run(.run(.repairCluster, cluster: "edge")).status
    #expect(status.phase == .stopped && status.message.contains("label rack=r1 is missing"))
  }

  @Test func `an edit by hand leaves the cluster Running, and can be accepted`() throws {
    let scene = try Scene.running(1)
    try edit(scene) { $0.objectDefects = [.init(.changed, "ConfigMap kube-system/coredns")] }
    #expect(try scene.cluster().status.phase == .running && scene.diagnosis().findings.map(\.cause) == [.changed])
    try scene.repair(.run(.acceptChanges, cluster: "edge"))
    #expect(scene.refusal(.run(.acceptChanges, cluster: "edge")) == "NothingToAccept")
  }

  @Test(arguments: ClusterCheck.Part.allCases)
  func `a failed check without a known cause is a finding, and stops a change`(part: ClusterCheck.Part) throws {
    let scene = try Scene.running(1, 1, free: 1)
    try edit(scene) { $0.failingPart = part }
    #expect(try scene.run(.run(.checkCluster, cluster: "edge")).status.phase == .succeeded)
    #expect(try scene.cluster().status.phase == .failed && scene.diagnosis().findings.map(\.cause) == [.checkFailed])
    let scale = try scene.run(scene.change { $0.pools[0].replicas = 2 })
    #expect(scale.status.phase == .stopped && scale.status.message.contains("(simulated)"))
    try edit(scene) { $0.failingPart = nil }
    try scene.site.submit(.retry(operation: scale.name, step: nil, item: nil))
    #expect(try scene.site.run(scale.name, limit: 900).status.phase == .succeeded)
    #expect(try scene.condition("Working") == .yes)
  }

  @Test func `a check that fails on one node is not explained by a defect of another`() throws {
    let scene = try Scene.running(1, 1)
    try edit(scene) { $0.failingPart = .pods }
    try scene.run(.run(.checkCluster, cluster: "edge"))
    try scene.damage("h2", .fileMissing)
    try scene.site.settle(seconds: 60)
    #expect(try Set(scene.diagnosis().findings.map(\.cause)) == [.missing, .checkFailed])
  }

  @Test func `the event of a degraded cluster is a warning`() throws {
    let scene = try Scene.running(1, 1)
    try scene.kill("h2")
    let events = try scene.site.store.read { try $0.events(after: 0, object: nil, limit: 1000) }
    #expect(events.last { $0.message == "cluster edge is Degraded" }?.severity == .warning)
  }

  @Test func `a node whose API server hangs is left out of a check, unless an operation depends on that`() throws {
    let scene = try Scene.running(3, 1)
    try scene.damage("h2", .apiServerHung)
    func checkedNodes(by intent: Intent) throws -> Int? {
      _ = try scene.run(intent)
      return try scene.cluster().status.check?.nodes
    }
    #expect(try checkedNodes(by: .run(.checkCluster, cluster: "edge")) == 3)
    #expect(try checkedNodes(by: scene.change { $0.pools[0].replicas = 0 }) == 3)
  }

  @Test func `the table of machines does not call the one on a dead host Running`() throws {
    let scene = try Scene.running(1, 1)
    func phases() throws -> [String] {
      let (site, column) = (try scene.site.snapshot(), try #require(Machine.columns.first { $0.heading == "PHASE" }))
      return try scene.machines().map { column.text($0, site) }.sorted()
    }
    #expect(try phases() == ["Running", "Running"])
    try scene.kill("h2")
    #expect(try phases() == ["NotReady", "Running"])
  }

  @Test func `a second manifest refuses an upgrade, and other plans warn of it`() throws {
    let scene = try Scene.running(1, 1)
    try edit(scene) {
      $0.objectDefects = [.init(.duplicateManifest, "/etc/kubernetes/manifests/etcd.yaml.bak", on: "h1")]
    }
    #expect(
      scene.refusal(try scene.change { $0.kubernetesVersion = KubernetesVersion("v1.32.1")! }) == "DuplicateManifest")
    let plan = try Preview.of(
      scene.change { $0.pools[0].replicas = 0 }, as: Actor(name: "test"), in: scene.site.snapshot())
    #expect(plan.warnings?.contains { $0.contains("etcd.yaml.bak") } == true)
  }

  @Test func `an overdue poll is unknown, and shows nothing to work`() throws {
    let scene = try Scene.running(1)
    var site = try scene.site.snapshot()
    var cluster = try scene.cluster()
    site.site.spec.simulation = nil
    cluster.status.observedAt = site.now.adding(seconds: -60)
    cluster.status.pollRequestedAt = site.now.adding(seconds: -30)
    #expect(!Diagnosis(of: cluster, in: site).verified.isEmpty)
    cluster.status.pollRequestedAt = site.now.adding(seconds: -50)
    let diagnosis = Diagnosis(of: cluster, in: site)
    #expect(diagnosis.findings.map(\.cause) == [.notObserved] && diagnosis.verified.isEmpty)
  }

  @Test func `a restart that could not be judged is a notice`() throws {
    let scene = try Scene.running(1)
    var cluster = try scene.cluster()
    cluster.status.observed?.probes?[0].unjudged = "/etc/containerd/config.toml"
    let findings = Diagnosis(of: cluster, in: try scene.site.snapshot()).findings
    #expect(findings.map(\.cause) == [.notObserved] && findings.first?.severity == .notice)
  }

  @Test func `a service that does not respond is unknown while its node is Ready`() throws {
    let scene = try Scene.running(1)
    var cluster = try scene.cluster()
    cluster.status.observed?.probes?[0].silentService = "containerd"
    let findings = Diagnosis(of: cluster, in: try scene.site.snapshot()).findings
    #expect(findings.map(\.summary) == ["containerd does not respond on h1"] && findings.first?.cause == .notObserved)
  }

  @Test func `a person's change and a repair spread the pods of CoreDNS, and a plain check does not`() throws {
    let scene = try Scene.running(1, 1, free: 1)
    for intent in [.run(.repairCluster, cluster: "edge"), try scene.change { $0.pools[0].replicas = 2 }] {
      try edit(scene) { $0.objectDefects = [.init(.onOneNode, "CoreDNS", on: "h1")] }
      _ = try scene.run(.run(.checkCluster, cluster: "edge"))
      #expect(try scene.cluster().status.phase == .running)
      #expect(try scene.diagnosis().findings.map(\.summary) == ["all DNS pods run on h1"])
      let status = try scene.run(intent).status
      #expect(status.phase == .succeeded, "\(status.message)")
      try scene.site.settle(seconds: 60)
      #expect(try scene.diagnosis().findings.isEmpty)
    }
  }

  @Test func `a notice does not advise aborting an operation`() throws {
    let scene = try Scene.running(1, 1, free: 1)
    try edit(scene) { $0.checkError = "the image is missing" }
    let stopped = try scene.run(scene.change { $0.pools[0].replicas = 2 })
    try #require(stopped.status.phase == .stopped)
    try edit(scene) { $0.objectDefects = [.init(.onOneNode, "CoreDNS", on: "h1")] }
    let notice = try #require(scene.diagnosis().findings.first { $0.severity == .notice })
    #expect(!notice.command.contains("abort"))
  }

  @Test func `a missing image comes with its usual cause`() throws {
    let scene = try Scene.running(1)
    try edit(scene) { $0.objectDefects = [.init(.missing, "image registry.k8s.io/pause:3.10", on: "h1")] }
    #expect(try scene.diagnosis().findings.first?.evidence.last?.contains("85 %") == true)
  }

  @Test(arguments: ["the API server did not respond in time", "etcdserver: request timed out"])
  func `a check that the API server is too slow for says so, and not that pods fail`(error: String) throws {
    let scene = try Scene.running(1, 1)
    try edit(scene) { $0.checkError = error }
    _ = try scene.run(.run(.checkCluster, cluster: "edge"))
    #expect(try scene.condition("Working") == .unknown && scene.cluster().status.phase == .unknown)
    #expect(try scene.diagnosis().findings.map(\.cause) == [.apiServerSlow])
    try edit(scene) { $0.checkError = nil }
    _ = try scene.run(.run(.checkCluster, cluster: "edge"))
    #expect(try scene.cluster().status.phase == .running && scene.diagnosis().findings.isEmpty)
  }

  @Test func `a write that times out is slowness, unless a dead webhook explains it`() throws {
    let scene = try Scene.running(1)
    let late = ClusterObservation.Defect(.writeRefused, "Pod", detail: "it did not respond within 6 s")
    try edit(scene) { $0.objectDefects = [late] }
    #expect(try scene.cluster().status.phase == .unknown && scene.diagnosis().findings.map(\.cause) == [.apiServerSlow])
    try edit(scene) { $0.objectDefects = [late, .init(.deadWebhook, "Hook gate")] }
    #expect(try scene.cluster().status.phase == .failed && scene.diagnosis().findings.map(\.cause) == [.deadWebhook])
  }
}
