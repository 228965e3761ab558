import EaselEngine
import EaselModel
import EaselPlans
import EaselSimulation
import Testing

/// Advice destroys nothing on a guess: a member or a site that is cut off is not taken for damage.
@Suite struct PartitionTests {
  private let recover = Intent.run(.recoverCluster, cluster: "edge")
  private let restore = Intent.run(.restoreCluster, cluster: "edge")

  private func cutOff(_ names: String..., in scene: Scene, _ isCut: Bool = true) throws {
    for name in names { scene.site.world.partition(try scene.uid(name), isCut) }
    try scene.site.settle(seconds: 120)
  }

  /// The only finding, which must not advise a change.
  private func harmlessFinding(_ scene: Scene) throws -> Diagnosis.Entry {
    let findings = try scene.diagnosis().findings
    #expect(findings.count == 1 && findings.allSatisfy { $0.intent == nil && $0.summary.count <= 44 }, "\(findings)")
    return try #require(findings.first)
  }

  @Test func `a member without a leader is not damaged, and its unreachable peers are named`() throws {
    let scene = try Scene.running(3, free: 1)
    try scene.damage("h3", .etcdIsolated)
    let finding = try harmlessFinding(scene)
    #expect(
      finding.cause == .memberIsolated
        && finding.evidence.prefix(2) == [
          "one more failure loses the quorum", "h3 cannot connect to port 2380 of h1, h2",
        ])
    #expect(scene.refusal(.run(.repairCluster, cluster: "edge")) == "NothingToRepair")
  }

  @Test(arguments: [false, true])
  func `intact members that cannot reach one another need their network, not a recovery`(isOneDamaged: Bool) throws {
    let scene = try Scene.running(3)
    try scene.damage("h1", isOneDamaged ? .etcdDamaged : .etcdIsolated)
    try scene.damage("h2", .etcdIsolated)
    let finding = try #require(try scene.diagnosis().findings.first { $0.hosts.contains("h3") || $0.hosts == ["h1"] })
    #expect(finding.intent == nil && finding.evidence.contains { $0.contains("cannot connect to port 2380") })
  }

  @Test func `a recovery resets no host before it has found a database, and its plan names that host`() throws {
    let scene = try Scene.running(3)
    try scene.damage("h1", .etcdDamaged)
    try scene.kill("h3")
    var cluster = try scene.cluster()
    let probe = try #require(cluster.status.observed?.probes?.firstIndex { $0.node == "h2" })
    cluster.status.observed?.probes?[probe].isIncomplete = true
    try scene.site.store.write(epoch: nil) { try $0.put(cluster, expecting: cluster.metadata.resourceVersion) }
    let operation = try scene.run(.run(.recoverCluster, cluster: "edge"))
    #expect(operation.status.phase == .stopped && operation.status.message.contains("intact database"))
    #expect(try !scene.site.snapshot().tasks.of(operation.uid).contains { $0.spec.verb == .reset })
    #expect(operation.spec.repair?.consequences.contains { $0.hasPrefix("h2 is reset") } == true)
  }

  @Test func `the only member has no network to repair, and is recovered if it has no leader`() throws {
    let scene = try Scene.running(1)
    try scene.damage("h1", .etcdIsolated)
    #expect(try scene.diagnosis().findings.map(\.command) == ["easel recover cluster edge"])
  }

  /// A box that is its own site never sees itself down.
  @Test func `a host that has restarted between two polls gets time to start`() throws {
    let scene = try Scene.running(1)
    let cluster = try scene.cluster()
    try scene.hear("h1", HostObservation(reachable: true, bootID: "first", ownerCluster: cluster.uid), 1)
    try scene.site.settle(seconds: 600)
    try scene.damage("h1", .kubeletStopped)
    func causes() throws -> [Finding.Cause] {
      var site = try scene.site.snapshot()
      site.site.spec.simulation = nil
      var host = site.hosts[0]
      host.spec.transport = .ssh
      site.hosts.put(host)
      return try Diagnosis(of: scene.cluster(), in: site).findings.map(\.cause)
    }
    #expect(try causes().contains(.kubeletStopped))
    try scene.hear("h1", HostObservation(reachable: true, bootID: "second", ownerCluster: cluster.uid), 2)
    try scene.site.settle(seconds: 10)
    #expect(try causes().contains(.hostStarting) && !causes().contains(.kubeletStopped))
    try scene.site.settle(seconds: 60)
    #expect(try causes().contains(.kubeletStopped))
  }

  @Test(arguments: ["h2", "h4"])
  func `a host that its cluster still reaches is not replaced`(host: String) throws {
    let scene = try Scene.running(3, 1, free: 1)
    try cutOff(host, in: scene)
    #expect(try harmlessFinding(scene).summary == "\(host) runs, but the site cannot reach it")
  }

  @Test func `a site that reaches no host does not know the state, and suspects its own network`() throws {
    let scene = try Scene.running(3, 1, free: 1)
    try scene.run(.run(.backupCluster, cluster: "edge"))
    try cutOff("h1", "h2", "h3", "h4", "h5", in: scene)
    #expect(try scene.cluster().status.phase == .unknown && scene.condition("Ready") == .unknown)
    // Simulated hosts get the advice to power them on.
    var site = try scene.site.snapshot()
    site.site.spec.simulation = nil
    for var host in site.hosts {
      host.spec.transport = .ssh
      site.hosts.put(host)
    }
    let findings =
      try Diagnosis(of: scene.cluster(), in: site).findings + Diagnosis(of: site.hosts[4], in: site).findings
    #expect(findings.map(\.command) == ["easel diagnose edge", "easel diagnose h5"])
    #expect(findings.allSatisfy { $0.advice.hasPrefix("check the network of this machine first") })
    try cutOff("h1", "h2", "h3", "h4", "h5", in: scene, false)
    #expect(try scene.cluster().status.phase == .running && scene.diagnosis().healthy)
  }

  @Test(arguments: [Operation.Verb.recoverCluster, .restoreCluster])
  func `a majority that is given up may still run, as advice and plan say, and is not stopped unasked`(
    verb: Operation.Verb
  ) throws {
    let scene = try Scene.running(3)
    try scene.run(.run(.backupCluster, cluster: "edge"))
    // The site cannot know that the others have a quorum.
    scene.site.checksStatus = false
    try cutOff("h2", "h3", in: scene)
    try scene.damage("h1", .etcdIsolated)
    #expect(try scene.diagnosis().findings.first?.advice.contains("h2, h3 may still be running") == true)
    let intent = Intent.run(verb, cluster: "edge")
    let plan = try Preview.of(intent, as: Actor(name: "operator"), in: scene.site.snapshot())
    #expect(plan.permanent.contains { $0.contains("second cluster") } && plan.text.contains("may still be running"))
    #expect(try scene.run(intent).status.phase == .succeeded)
    try cutOff("h2", "h3", in: scene, false)
    for name in ["h2", "h3"] {
      #expect(
        try scene.host(name).status.fence?.stoppedAt == nil && scene.site.world.hosts[scene.uid(name)]?.defects == [])
      let finding = try #require(try scene.diagnosis().findings.first)
      #expect(finding.cause == .secondCluster && finding.command == "easel host reset \(name)")
      try scene.run(#require(finding.intent))
      try scene.site.settle(seconds: 120)
    }
    #expect(try scene.diagnosis().healthy)
  }

  @Test(arguments: [1, 3])
  func `data that is gone on all members is restored, not recovered`(planes: Int) throws {
    let scene = try Scene.running(planes, 1)
    try scene.run(.run(.backupCluster, cluster: "edge"))
    for number in 1...planes { try scene.damage("h\(number)", .etcdEmptied) }
    let findings = try scene.diagnosis().findings
    #expect(findings.map(\.cause) == [.dataLost] && findings.map(\.command) == ["easel restore cluster edge"])
    #expect(try scene.cluster().status.conditions["EtcdQuorum"]?.reason == "DataLost")
    #expect(scene.refusal(recover) == "NoSurvivor")
    try scene.repair(restore)
  }

  @Test func `data that is gone on most members is recovered from the one that has it`() throws {
    let scene = try Scene.running(3)
    for host in ["h1", "h2"] { try scene.damage(host, .etcdEmptied) }
    let finding = try #require(try scene.diagnosis().findings.first)
    #expect(
      finding.command == "easel recover cluster edge" && finding.evidence.contains { $0.contains("data is gone") })
    try scene.repair(finding.intent)
    #expect(try scene.site.world.clusters[scene.cluster().uid]?.seed == "h3")
  }

  @Test func `a member that keeps crashing is damaged, also while it listens and just after its host has started`()
    throws
  {
    let scene = try Scene.running(3)
    try scene.damage("h1", .etcdDamaged)
    var (site, cluster) = (try scene.site.snapshot(), try scene.cluster())
    var host = try scene.host("h1")
    host.status.conditions.set("Reachable", .no, reason: "Timeout", at: site.now)
    host.status.conditions.set("Reachable", .yes, reason: "Answers", at: site.now)
    site.hosts.put(host)
    (site.site.spec.simulation, cluster.status.observedAt) = (nil, site.now)
    var inspection = ClusterObservation.EtcdInspection()
    inspection.crash = "walpb: crc mismatch"
    for state in [ClusterObservation.Probe.Etcd.notRunning, .notResponding] {
      cluster.status.observed?.probes?[0].etcd = state
      cluster.status.observed?.probes?[0].inspection = inspection
      let findings = Diagnosis(of: cluster, in: site).findings
      #expect(
        findings.map(\.cause) == [.memberDamaged] && findings[0].evidence.contains("its log: walpb: crc mismatch"))
    }
  }
}
