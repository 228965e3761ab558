import EaselEngine
import EaselModel
import EaselSimulation
import Testing

/// Two simulated years for each seed, in which an administrator works by hand and only accepts that work. It takes one seed for each 200 of `SoakTests`.
@Suite struct UnattendedSoakTests {
  @Test(arguments: 0..<2)
  func aSiteLivesForTwoYears(shard: Int) throws {
    for index in stride(from: shard, to: max(1, SoakTests.count / 200), by: 2) {
      let years = try UnattendedYears(seed: SoakTests.first + UInt64(index))
      try years.live()
      guard !years.site.violations.isEmpty else { continue }
      Issue.record(
        "seed \(years.seed): \(years.site.violations)\nreplay: make soak SEEDS=1 SEED=\(years.seed)\n\(years.site.transcript.prefix(300).joined(separator: "\n"))"
      )
    }
  }
}

private final class UnattendedYears {
  private enum Fault: CaseIterable {
    case powerCut, monthsOff, newLease, newRouter, fullDisk, defect, etcdFull, reboot, deadHost, wrongClock,
      receiverDown, targetFull, engineCrash
  }

  let seed: UInt64
  private let unattended: UnattendedSite
  private var random: RandomSource
  private var leases = 0
  private var scene: Scene { unattended.scene }
  var site: SimulatedSite { scene.site }

  init(seed: UInt64) throws {
    (self.seed, random) = (seed, RandomSource(seed: seed, for: "years"))
    let (planes, workers) = [(1, 0), (3, 1), (3, 0), (1, 2)][Int(seed % 4)]
    let scene = try Scene(hosts: planes + workers + 1, seed: seed, image: seed % 3 == 0 ? .shop(1) : nil)
    scene.site.decidesTwice = false
    try scene.create(planes, workers)
    // The hour that summer time skips, and repeats.
    try scene.setWindow(
      "Sun 02:00-03:00", zone: ["Europe/Berlin", "America/New_York", "Australia/Sydney"][Int(seed % 3)])
    unattended = try UnattendedSite(
      scene, ["repair": "all", "follow-addresses": "on", "replace-after": "60", "backup-to": "/copies"])
    site.world.faultRate = seed % 5 == 0 ? 0.05 : 0
  }

  func live() throws {
    var administrator = Administrator(unattended, seed: seed)
    while site.now.seconds(since: Scene.start) < 2 * 365 * 86_400, site.violations.isEmpty {
      site.forgetTranscript()
      let worksByHand = try administrator.random.chance() < 0.4 && scene.clusterWorks()
      if worksByHand { try administrator.begin() }
      for _ in 0...random.below(3) {
        try cause(Fault.allCases[random.below(Fault.allCases.count)])
        try unattended.run(seconds: [1, 20, 150, 400][random.below(4)])
      }
      if worksByHand {
        try unattended.run(days: 1)
        try administrator.finish()
      }
      try unattended.run(days: 2)
      unattended.isReceiverUp = true
      try unattended.run(seconds: 3600)
      try checkOutcome()
      // What ends without anybody at the console.
      unattended.isTargetFull = false
      for host in hosts where host.clockSkewSeconds != 0 { site.world.setClockSkew(0, on: host.uid) }
      for host in hosts where !host.alive && random.chance() < 0.5 { site.world.revive(host.uid) }
      try administrator.acceptChanges()
      try unattended.run(days: 2 + random.below(20))
      try administrator.check()
      try checkOutcome()
    }
    try checkBounds()
  }

  private var hosts: [SimulatedHost] { site.world.hosts.values.sorted { $0.name < $1.name } }
  private var members: [SimulatedHost] { hosts.filter { site.leader.state.claims[$0.uid] != nil } }

  private func cause(_ fault: Fault) throws {
    let host = members[random.below(members.count)]
    site.note("FAULT \(fault) \(host.name)")
    switch fault {
    case .powerCut: try unattended.switchOff(seconds: Double(20 + random.below(7200))) { Double(random.below(90)) }
    case .monthsOff:
      if random.chance() < 0.3 { try unattended.switchOff(seconds: Double(30 + random.below(370)) * 86_400) }
    case .newLease, .newRouter:
      for host in fault == .newLease ? [host] : hosts {
        leases += 1
        site.world.lease("192.168.\(78 + leases / 200).\(1 + leases % 200)", to: host.uid)
        try unattended.run(seconds: Double(random.below(2) * random.below(60)))
      }
    case .fullDisk: site.world.fillDisk(host.uid, true)
    case .defect:
      site.world.setDefect(
        [.kubeletStopped, .runtimeStopped, .routesMissing, .fileMissing][random.below(4)], on: host.uid)
    case .etcdFull: site.world.edit(cluster: try scene.cluster().uid) { $0.alarm = "NOSPACE" }
    case .reboot, .deadHost:
      site.world.kill(host.uid)
      if fault == .reboot { site.world.revive(host.uid, after: 40) }
    case .wrongClock: site.world.setClockSkew(7200, on: host.uid)
    case .receiverDown: unattended.isReceiverUp = false
    case .targetFull: unattended.isTargetFull = true
    case .engineCrash: try unattended.restartEngine()
    }
  }

  private func checkOutcome() throws {
    // A renewal may be under way.
    if try site.snapshot().isMoving { try unattended.run(seconds: 3600) }
    let (cluster, firing) = (try scene.cluster(), unattended.firing)
    let told = firing.filter { $0.cluster != nil }.map(\.summary)
    let isHardwareWell = members.allSatisfy { $0.alive && $0.clockSkewSeconds == 0 }
    if try !scene.clusterWorks() {
      if isHardwareWell { site.violate("the hardware allows it, but the cluster does not work: \(told)") }
      if told.isEmpty { site.violate("the cluster does not work, and nobody was told") }
    } else if isHardwareWell {
      if !told.isEmpty { site.violate("the cluster works, but alerts fire: \(told)") }
      if site.now.seconds(since: cluster.status.backedUpAt ?? .zero) > 3 * 86_400 {
        site.violate("the backups have stopped")
      }
    }
    if unattended.isTargetFull != firing.contains(where: { $0.cause == "BackupNotCopied" }) {
      site.violate("the alerts are wrong about the copies")
    }
    for (time, intent) in unattended.submitted where intent.schedule == .window {
      if cluster.spec.maintenance.localText(of: time).wholeMatch(of: /Sun \S+ 02:.*/) == nil {
        site.violate("a renewal began outside its window, at \(time)")
      }
    }
  }

  /// Each task has a log, which is deleted with it.
  private func checkBounds() throws {
    let snapshot = try site.snapshot()
    let observations = try site.store.read { try $0.observations(since: 0) }
    let counts = [
      ("operations", snapshot.operations.count, 503),
      ("alerts", snapshot.objects[Alert.self].count { !$0.isFiring }, 100),
      ("backups", snapshot.objects[Backup.self].count, 14), ("copies", unattended.copies.count, 14),
      ("counts of attempts", snapshot.site.status.attempts?.count ?? 0, 20),
      (
        "tasks without an operation",
        snapshot.tasks.count { $0.spec.operation.flatMap { snapshot.operations.first($0.uid) } == nil }, 10
      ),
      ("observations without a task", observations.count { snapshot.tasks.first($0.object) == nil }, 20),
      ("tasks", snapshot.tasks.count, 5000),
    ]
    for (name, count, limit) in counts where count > limit { site.violate("the site has \(count) \(name)") }
  }
}
