import EaselEngine
import EaselModel
import EaselSimulation
import Testing

/// A scene with a supervisor, and simulated receivers, targets and searches.
final class UnattendedSite: SupervisorExecutor {
  let scene: Scene
  var site: SimulatedSite { scene.site }
  var now: Timestamp { site.now }
  var freeBytes: Int64?
  var isReceiverUp = true
  var isTargetFull = false
  private(set) var received: [Notice] = []
  private(set) var journal: [Notice] = []
  private(set) var copies: [String] = []
  private(set) var copyCount = 0
  private(set) var submitted: [(at: Timestamp, intent: Intent)] = []
  private var results: [SupervisorJob.Result] = []
  private var supervisor: Supervisor?

  /// - Parameter options: of `easel site set`, beside a receiver and what a new site has.
  init(_ scene: Scene, _ options: [String: String] = [:]) throws {
    self.scene = scene
    try scene.configure(options.merging(["notify": "http://receiver"]) { given, _ in given })
  }

  /// The alerts of which the receiver has got the beginning, and not the end.
  var firing: [Alert.Spec] {
    let resolved = Set(received.filter { $0.kind == .resolved }.map(\.alert?.uid))
    return received.filter { $0.kind == .firing && !resolved.contains($0.alert?.uid) }.compactMap(\.alert?.spec)
  }

  func times(of verb: Operation.Verb) -> [Timestamp] {
    submitted.filter { if case .run(verb, _, _, _) = $0.intent.unscheduled { true } else { false } }.map(\.at)
  }

  func run(seconds: Double) throws {
    let end = now.adding(seconds: seconds)
    let supervisor = supervisor ?? Supervisor(loop: site.leader, store: site.store, executor: self)
    self.supervisor = supervisor
    while now < end {
      try site.leader.synchronise()
      if try supervisor.turn(at: now) || site.leader.turn() { continue }
      let times = [site.world.nextEvent(), site.leader.nextTime(), supervisor.nextTime, supervisor.nextJobTime]
      site.advance(to: max(times.compactMap(\.self).reduce(end, min), now.adding(seconds: 0.001)))
    }
  }

  /// With the poll and the pruning that a real engine does all the time.
  func run(days: Int) throws {
    for _ in 0..<days {
      site.world.edit(cluster: try scene.cluster().uid) { _ in }
      try run(seconds: 86_460)
      while try site.store.pruneHistory(
        of: #require(site.leader.state.site), epoch: site.leader.epoch, at: now, removeFiles: { _, _ in })
      {}
    }
  }

  func restartEngine() throws {
    try site.replaceLeader()
    (supervisor, results) = (nil, [])
  }

  /// The engine and all hosts lose power.
  func switchOff(seconds: Double, bootSeconds: () -> Double = { 30 }) throws {
    let running = site.world.hosts.values.filter(\.alive).map(\.uid).sorted()
    for host in running { site.world.kill(host) }
    site.advance(to: now.adding(seconds: seconds))
    try restartEngine()
    for host in running {
      try run(seconds: bootSeconds())
      site.world.revive(host)
    }
  }

  func start(_ job: SupervisorJob, in snapshot: SiteSnapshot) {
    var result = SupervisorJob.Result(job)
    switch job {
    case .notify where !isReceiverUp: result.error = "connection refused"
    case .notify(_, let notices): (received, result.delivered) = (received + notices, notices.count)
    case .heartbeat: received.append(Notice(.heartbeat))
    case .writeMetrics, .test: break
    case .copy(let targets):
      copyCount += 1
      var (copy, retention) = (Site.Copy(), CopyRetention(of: snapshot.site))
      if isTargetFull {
        copy.error = "it is full"
      } else {
        let outdated = retention.outdated(among: copies, after: retention.name(at: now))
        copies = copies.filter { !outdated.contains($0) } + [retention.name(at: now)]
      }
      for target in targets { result.copies["\(target)"] = copy }
    case .syncFleet: break
    case .search(let hosts):
      for var host in hosts {
        guard let real = site.world.hosts[host.uid], real.alive, let address = real.newLease else { continue }
        host.spec.address = address
        result.found[host.name] = host.spec
      }
    }
    results.append(result)
  }

  func takeResults() -> [SupervisorJob.Result] { exchange(&results, with: []) }
  func redact(_ alert: inout Alert.Spec, in site: SiteSnapshot) {}
  func writeToJournal(_ notice: Notice, of site: Notice.Origin) { journal.append(notice) }

  func submit(_ intent: Intent, to snapshot: SiteSnapshot, in writer: any StoreWriter) throws {
    #expect(try snapshot.version == writer.latestVersion())
    let admitted = try Admission.admit(intent, as: .automation, in: snapshot, now: now) {
      UID("automatic-\(submitted.count)")
    }
    try admitted.commit(to: writer, auditedAs: .automation, at: now)
    submitted.append((now, intent))
    site.note("automation: \(admitted.submission.message)")
  }
}

extension Scene {
  func configure(_ options: [String: String] = [:]) throws {
    var spec = try site.snapshot().site.spec
    (spec.automation, spec.backupKey) = (spec.givenAutomation ?? .standard, BackupKey(bytes: Array(1...32)))
    for (name, value) in options { try #require(SiteSetting.all.first { $0.name == name }).set(&spec, [value]) }
    try site.submit(.configureSite(spec: spec, expecting: nil))
  }

  func setWindow(_ text: String, zone: String? = nil) throws {
    let window = try #require(MaintenanceWindow(text))
    try site.submit(change { ($0.maintenance.windows, $0.maintenance.timeZone) = ([window], zone) })
  }

  /// What is true in the world, whatever the site believes.
  func clusterWorks() throws -> Bool {
    let cluster = try cluster()
    guard let truth = site.world.clusters[cluster.uid] else { return false }
    return site.world.servesAPI(truth) && truth.alarm == nil && truth.nodes.count == cluster.spec.machineCount
      && truth.nodes.values.allSatisfy { node in
        site.world.isReady(node, of: truth) && !node.cordoned
          && site.world.hosts[node.host].map { $0.answers && $0.defects.isEmpty && !$0.diskFull } == true
      }
  }
}
