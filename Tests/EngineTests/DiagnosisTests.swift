import EaselEngine
import EaselModel
import EaselSimulation
import Testing

/// Each cause gives one finding, and the command that it advises repairs it.
@Suite struct DiagnosisTests {
  struct Failure: Sendable, CustomTestStringConvertible {
    let cause: Finding.Cause
    let command: String
    let make: @Sendable (Scene) throws -> Void

    init(_ cause: Finding.Cause, _ command: String, _ make: @escaping @Sendable (Scene) throws -> Void) {
      (self.cause, self.command, self.make) = (cause, command, make)
    }

    var testDescription: String { "\(cause.rawValue): \(command)" }
  }

  static let failures: [Failure] = [
    Failure(.hostDown, "replace machine edge-cp-1") { try $0.kill("h1") },
    Failure(.hostDown, "replace machine edge-workers-1") { try $0.kill("h4") },
    Failure(.memberDamaged, "replace machine edge-cp-1") { try $0.damage("h1", .etcdDamaged) },
    Failure(.hostReinstalled, "replace machine edge-cp-2") { $0.site.world.reimage(try $0.uid("h2")) },
    Failure(.quorumLost, "recover cluster edge") { try $0.kill("h1", "h2") },
    Failure(.quorumLost, "recover cluster edge") {
      try $0.kill("h3")
      try $0.damage("h1", .etcdDamaged)
    },
    Failure(.hostDown, "restore cluster edge") { try $0.kill("h1", "h2", "h3") },
    Failure(.etcdNoSpace, "repair cluster edge") {
      $0.site.world.edit(cluster: try $0.cluster().uid) { $0.alarm = "NOSPACE" }
    },
    Failure(.dnsDown, "repair cluster edge") {
      $0.site.world.edit(cluster: try $0.cluster().uid) { $0.dnsProblem = "CoreDNS has no pods" }
    },
    Failure(.certificatesExpired, "renew certificates edge") {
      $0.site.world.setCertificatesEnd($0.site.now, of: try $0.cluster().uid)
    },
    Failure(.certificatesExpired, "renew certificates edge") { try $0.damage("h4", .kubeletCertificateExpired) },
    Failure(.diskFull, "repair cluster edge") { $0.site.world.fillDisk(try $0.uid("h2"), true) },
    Failure(.routesMissing, "repair cluster edge") { try $0.damage("h4", .routesMissing) },
    Failure(.kubeletStopped, "repair cluster edge") { try $0.damage("h1", .kubeletStopped) },
    Failure(.runtimeStopped, "repair cluster edge") { try $0.damage("h4", .runtimeStopped) },
    Failure(.apiServerDown, "repair cluster edge") { try $0.damage("h2", .apiServerHung) },
  ]

  @Test(arguments: failures)
  func `one finding names the cause, and its command repairs it`(failure: Failure) throws {
    let scene = try Scene.running(3, 1, free: 1)
    try scene.run(.run(.backupCluster, cluster: "edge"))
    #expect(try scene.diagnosis().healthy)
    try failure.make(scene)
    try scene.site.settle(seconds: 60)
    let findings = try scene.diagnosis().findings
    #expect(
      findings.map(\.cause) == [failure.cause] && findings.map(\.command) == ["easel \(failure.command)"], "\(findings)"
    )
    #expect(findings.first?.evidence.isEmpty == false && findings.allSatisfy { $0.summary.count <= 44 })
    #expect(try scene.cluster().status.phase != .running)
    try scene.repair(findings.first?.intent)
  }

  @Test func `a node that cannot report to a full etcd has no finding of its own`() throws {
    let scene = try Scene.running(3)
    scene.site.world.edit(cluster: try scene.cluster().uid) { $0.alarm = "NOSPACE" }
    try scene.site.settle(seconds: 60)
    var cluster = try scene.cluster()
    cluster.status.observed?.nodes[2].ready = false
    #expect(try Diagnosis(of: cluster, in: scene.site.snapshot()).findings.map(\.cause) == [.etcdNoSpace])
  }

  @Test func `without a free host, the advice is one that works`() throws {
    let scene = try Scene.running(3)
    try scene.kill("h2")
    let finding = try #require(try scene.diagnosis().findings.first)
    #expect(finding.command == "easel remove machine edge-cp-2")
    #expect(try !scene.tasks(of: scene.repair(finding.intent)).contains { $0.hasPrefix("drain") })
  }

  @Test func `a skewed clock and a missing image are named`() throws {
    let scene = try Scene.running(1, 1)
    scene.site.world.setClockSkew(-600, on: try scene.uid("h2"))
    scene.site.world.edit(cluster: try scene.cluster().uid) { $0.missingImage = "registry.example/web:2" }
    try scene.site.settle(seconds: 60)
    #expect(try scene.diagnosis().findings.map(\.summary) == ["the clock of h2 is 10m behind", "cannot pull web:2"])
    #expect(try Diagnosis(of: scene.host("h2"), in: scene.site.snapshot()).findings.first?.cause == .clockSkew)
  }

  @Test func `an advised ssh command knows the host keys of the site`() throws {
    let scene = try Scene.running(1, free: 1)
    scene.site.world.setClockSkew(-600, on: try scene.uid("h2"))
    try scene.site.settle(seconds: 60)
    var site = try scene.site.snapshot()
    site.knownHosts = "/srv/my site/known_hosts"
    let command = try #require(try Diagnosis(of: scene.host("h2"), in: site).findings.first?.command)
    #expect(command.hasPrefix(#"ssh -o GlobalKnownHostsFile='"/srv/my site/known_hosts"' "#), "\(command)")
  }

  @Test func `status follows the members that are left, not the first`() throws {
    let scene = try Scene.running(3)
    try scene.damage("h1", .etcdDamaged)
    #expect(try scene.condition("APIServing") == .yes && scene.condition("EtcdQuorum") == .yes)
    #expect(try scene.cluster().status.observed?.etcd.map(\.healthy) == [false, true, true])
    try scene.kill("h2")
    #expect(try scene.condition("APIServing") == .no && scene.condition("EtcdQuorum") == .no)
    try scene.kill("h1", "h3")
    #expect(try scene.condition("EtcdQuorum") == .unknown && scene.cluster().status.controlPlaneReady == 0)
    #expect(scene.site.violations == [])
  }

  @Test func `an old observation of a real site is Unknown`() throws {
    let scene = try Scene.running(1)
    var site = try scene.site.snapshot()
    (site.site.spec.simulation, site.now) = (nil, site.now.adding(seconds: 600))
    let cluster = try site.current(scene.cluster())
    #expect(cluster.status.phase == .unknown && cluster.status.conditions["EtcdQuorum"]?.status == .unknown)
    #expect(
      cluster.status.observed?.nodes.map(\.ready) == [false]
        && site.hosts.map { site.current($0).status.phase } == [.unknown])
    #expect(try Diagnosis(of: scene.cluster(), in: site).findings.map(\.cause) == [.notObserved])
  }
}
