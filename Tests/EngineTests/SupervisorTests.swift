import EaselEngine
import EaselModel
import EaselSimulation
import Testing

@Suite struct SupervisorTests {
  private func site(_ options: [String: String] = [:], planes: Int = 3, free: Int = 0, certificateDays: Double? = nil)
    throws -> UnattendedSite
  {
    let site = try UnattendedSite(Scene.running(planes, free: free), options)
    site.site.checksStatus = false
    if let certificateDays {
      site.site.world.setCertificatesEnd(
        site.now.adding(seconds: certificateDays * 86_400), of: try site.scene.cluster().uid)
    }
    return site
  }

  @Test func aSiteOfAnEarlierReleaseDoesNothingByItself() throws {
    let (scene, executor) = (try Scene.running(1), try site(planes: 1))
    try scene.damage("h1", .fileMissing)
    let supervisor = Supervisor(loop: scene.site.leader, store: scene.site.store, executor: executor)
    for day in [0.0, 1, 400] { #expect(try !supervisor.turn(at: scene.site.now.adding(seconds: day * 86_400))) }
  }

  @Test(arguments: [
    (33.0, "2026-01-10T01:00"), (29, "2026-01-03T01:00"), (15, "2026-01-02T00:0"), (13, "2026-01-01T00:0"),
  ])
  func certificatesRenewInTheNextWindowOrAtOnce(days: Double, expected: String) throws {
    let site = try site(certificateDays: days)
    try site.scene.setWindow("Sat 02:00-04:00", zone: "Europe/Berlin")
    try site.run(days: 12)
    #expect(site.times(of: .renewCertificates).map { "\($0)".prefix(expected.count) } == [expected[...]])
    #expect(try site.scene.cluster().status.conditions["CertificatesValid"]?.reason == "Valid")
  }

  @Test func noCertificateIsRenewedWhileAHostsClockIsWrong() throws {
    let site = try site(certificateDays: 5)
    site.site.world.setClockSkew(-3600, on: "host-2")
    try site.run(days: 1)
    #expect(site.submitted.isEmpty && Set(site.firing.map(\.cause)) == ["ClockSkew", "CertificatesExpiring"])
    site.site.world.setClockSkew(0, on: "host-2")
    try site.run(days: 1)
    #expect(site.times(of: .renewCertificates).count == 1 && site.firing.isEmpty)
  }

  @Test(arguments: [(500.0, true), (2000, false)])
  func aLongTimeOffIsBelievedUpToALimit(days: Double, isBelieved: Bool) throws {
    let site = try site(planes: 1)
    try site.switchOff(seconds: days * 86_400)
    try site.run(seconds: 900)
    #expect(try site.scene.clusterWorks() == isBelieved)
    #expect(site.firing.contains { $0.cause == "ClockSkew" } != isBelieved)
    try site.scene.configure()
    try site.run(seconds: 900)
    #expect(try site.scene.clusterWorks())
  }

  @Test func aNewSiteRestoresDriftAndNothingElse() throws {
    let site = try site()
    site.site.world.setDefect(.fileMissing, on: "host-1")
    site.site.world.fillDisk("host-2", true)
    try site.run(days: 1)
    #expect(site.site.world.hosts["host-1"]?.defects == [] && site.site.world.hosts["host-2"]?.diskFull == true)
    #expect(site.firing.map(\.cause) == ["DiskFull"])
  }

  @Test func aRepairThatDoesNotHoldBacksOffAndStopsAlsoAcrossRestarts() throws {
    let site = try site(["repair": "all", "repair-after": "2"])
    for _ in 0..<100 {
      site.site.world.setDefect(.kubeletStopped, on: "host-1")
      try site.restartEngine()
      try site.run(seconds: 600)
    }
    let times = site.times(of: .repairCluster)
    let pauses = zip(times.dropFirst(), times).map { $0.seconds(since: $1) }
    #expect(times.count == 5 && pauses == pauses.sorted() && pauses.last ?? 0 >= 8100)
    #expect(site.firing.map(\.cause) == ["KubeletStopped"])
  }

  @Test func aHostInMaintenanceHoldsRepairs() throws {
    let site = try site(["repair": "all"])
    try site.site.submit(.setMaintenance(host: "h1", on: true))
    site.site.world.setDefect(.kubeletStopped, on: "host-1")
    try site.run(days: 1)
    #expect(site.submitted.isEmpty)
  }

  @Test(arguments: [("0", 1, false), ("30", 1, true), ("30", 2, false)])
  func aDeadMachineIsReplacedOnlyBySettingAndWithAQuorum(minutes: String, dead: Int, isReplaced: Bool) throws {
    let site = try site(["repair": "all", "replace-after": minutes], free: 2)
    for number in 1...dead { site.site.world.kill(UID("host-\(number)")) }
    try site.run(seconds: 1700)
    #expect(site.submitted.isEmpty)
    try site.run(days: 1)
    #expect(try site.scene.clusterWorks() == isReplaced)
    #expect(site.submitted.count == (isReplaced ? 1 : 0))
  }

  @Test func noticesSurviveAnOutageAndARestart() throws {
    let site = try site()
    site.isReceiverUp = false
    site.site.world.kill("host-3")
    try site.run(seconds: 60)
    site.site.world.revive("host-3")
    try site.run(seconds: 120)
    #expect(site.journal.map(\.kind) == [.firing, .resolved] && site.received.isEmpty)
    try site.restartEngine()
    site.isReceiverUp = true
    try site.run(days: 1)
    #expect(
      site.received.map { "\($0.kind) \($0.alert?.spec.cause ?? "")" } == ["firing HostDown", "resolved HostDown"])
  }

  @Test func flappingIsDamped() throws {
    let site = try site()
    for _ in 0..<30 {
      site.site.world.kill("host-3")
      try site.run(seconds: 100)
      site.site.world.revive("host-3")
      try site.run(seconds: 200)
    }
    try site.run(seconds: 3600)
    #expect(site.received.map(\.kind) == [.firing, .resolved, .firing, .resolved])
  }

  @Test func aSiteSendsHeartbeatsAndWarnsOfItsOwnDisk() throws {
    let site = try site(["heartbeat": "http://watchdog"], planes: 1)
    site.freeBytes = 1 << 20
    try site.run(seconds: 590)
    #expect(site.received.count { $0.kind == .heartbeat } == 10 && site.firing.map(\.cause) == ["DiskFull"])
  }
}
