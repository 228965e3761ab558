import EaselEngine
import EaselModel
import EaselRuntime
import EaselSite
import EaselStore

/// What ten times as much costs: audit records, clusters and repairs at once. The hosts are simulated.
enum GrowthBench {
  private static let sizes = [100, 1000]
  private static let snapshotBytes: Int64 = 4 << 20

  static func run() throws -> Report {
    var report = Report("Growth: what ten times as much costs, with simulated hosts")
    report.header("", ["small", "large", "ratio", "limit"])
    func row(_ what: String, _ values: [Double], limit: String, _ format: (Double) -> String) {
      report.row(what, values.map(format) + [short(values[1] / values[0]), limit])
    }
    let runs = try sizes.map { size in try (0..<3).map { _ in try supervise(clusters: size) } }
    row("supervisor: a pass, 100 and 1,000 clusters", runs.map { median($0.map(\.pass)) }, limit: "12", seconds)
    row("supervisor: starting a repair of each", runs.map { median($0.map(\.starting)) }, limit: "12", seconds)
    row("supervisor: a pass during these repairs", runs.map { median($0.map(\.during)) }, limit: "12", seconds)
    row("copies: bytes of a day, 10 and 100 clusters", try [10, 100].map(copiedBytes), limit: "12") {
      mebibytes(Int64($0))
    }
    let audited = try starts([(10, 20_000), (10, 200_000)])
    row("console: first paint, 20,000 and 200,000 audit records", audited.map(\.paint), limit: "1.2", seconds)
    row("console: clusters shown, the same", audited.map(\.clusters), limit: "1.2", seconds)
    let large = try starts(sizes.map { ($0, 0) })
    row("console: first paint, 100 and 1,000 clusters", large.map(\.paint), limit: "1.2", seconds)
    row("console: clusters shown, the same", large.map(\.clusters), limit: "-", seconds)
    return report
  }

  /// The medians of 21 starts on each site, in turns.
  private static func starts(_ sites: [(clusters: Int, records: Int)]) throws -> [(paint: Double, clusters: Double)] {
    try withTemporaryFolder { folder in
      let states = try sites.enumerated().map { index, size in
        let state = "\(folder)/\(index)"
        let store = try SiteLoading.load(
          in: StateDirectory(given: state), name: "bench", clusters: size.clusters, machines: 10, freeHosts: 0,
          version: KubernetesVersion(major: 1, minor: 31, patch: 4), as: Actor(name: "bench"))
        try store.write(epoch: nil) { writer in
          let site = try writer.objects(Site.self).map { ObjectReference($0) }[0]
          for _ in 0..<size.records {
            try writer.append(AuditRecord(at: .wallClock(), actor: "bench", verb: "set", object: site, detail: ""))
          }
        }
        return state
      }
      func time(_ state: String, _ wait: (TerminalProcess) throws -> Double) throws -> Double {
        let console = try TerminalProcess(
          ["bin/easel", "--state", state], size: .init(columns: 80, rows: 24), home: folder)
        defer { console.end() }
        return try wait(console)
      }
      let rounds = try (0..<21).map { _ in
        try states.map { state in
          (try time(state) { try $0.waitForFirstPaint() }, try time(state) { try $0.wait(for: "v1.31.4") })
        }
      }
      return states.indices.map { index in (median(rounds.map { $0[index].0 }), median(rounds.map { $0[index].1 })) }
    }
  }

  /// Processor time of the supervisor alone. Each cluster loses a file that Easel has written.
  private static func supervise(clusters: Int) throws -> (pass: Double, starting: Double, during: Double) {
    try withTemporaryFolder { folder in
      let site = try SteadySite(in: folder + "/site", clusters: clusters, machines: 10) {
        $0.automation = .standard
        ($0.automation.repair, $0.automation.repairAfterMinutes) = (.all, 1)
      }
      let executor = RealSupervisorExecutor(directory: StateDirectory(given: folder + "/site"), store: site.store)
      let supervisor = Supervisor(loop: site.loop, store: site.store, executor: Jobs(site, real: executor))
      func pass() throws -> Double {
        try site.look(after: 30)
        return try measure { _ = try supervisor.turn(at: site.hosts.now) }.cpu
      }
      let quiet = median(try (0..<5).map { _ in try pass() })
      site.hosts.clusters = site.hosts.clusters.mapValues { healthy in
        var observed = healthy
        observed.defects = [.init(.missing, "/var/lib/kubelet/config.yaml", on: healthy.nodes.last?.name)]
        return observed
      }
      var starting = 0.0
      for _ in 0..<6 { starting += try pass() }
      let repairs = try site.store.read { try $0.objects(Operation.self) }.count { $0.spec.verb == .repairCluster }
      guard repairs == clusters else {
        let reasons = try site.store.read { try $0.objects(Alert.self) }.first?.spec.automation ?? []
        throw BenchError("\(repairs) of \(clusters) repairs have started: \(reasons)")
      }
      return (quiet, starting, median(try (0..<9).map { _ in try pass() }))
    }
  }

  /// The clusters take their daily backups one after another. A copy is counted as one snapshot of each cluster.
  private static func copiedBytes(clusters: Int) throws -> Double {
    try withTemporaryFolder { folder in
      guard let target = BackupTarget("/copies") else { throw BenchError("no target") }
      let site = try SteadySite(in: folder + "/site", clusters: clusters, machines: 1) { $0.backupTargets = [target] }
      let jobs = Jobs(site, real: nil)
      let supervisor = Supervisor(loop: site.loop, store: site.store, executor: jobs)
      while try supervisor.turn(at: site.hosts.now) { try site.look(after: 0) }
      let first = jobs.copies
      for cluster in try site.store.read({ try $0.objects(Cluster.self) }) {
        let (name, now) = ("backup-\(cluster.name)", site.hosts.now)
        var backup = Backup(
          metadata: Metadata(name: name, uid: UID(name), createdAt: now),
          spec: .init(cluster: cluster.name, takenAt: now),
          status: .init(sizeBytes: snapshotBytes))
        backup.spec.isScheduled = true
        _ = try site.store.write(epoch: nil) { try $0.put(backup, expecting: nil) }
        try site.look(after: 86_400 / Double(clusters))
        while try supervisor.turn(at: site.hosts.now) { try site.look(after: 0) }
      }
      return Double(Int64((jobs.copies - first) * clusters) * snapshotBytes)
    }
  }
}

/// Counts the copies, and admits intents as a real site does.
private final class Jobs: SupervisorExecutor {
  private let site: SteadySite
  private let real: RealSupervisorExecutor?
  private var results: [SupervisorJob.Result] = []
  private(set) var copies = 0

  init(_ site: SteadySite, real: RealSupervisorExecutor?) { (self.site, self.real) = (site, real) }

  var now: Timestamp { site.hosts.now }
  var freeBytes: Int64? { nil }

  func start(_ job: SupervisorJob, in site: SiteSnapshot) {
    var result = SupervisorJob.Result(job)
    if case .copy(let targets) = job {
      copies += 1
      for target in targets { result.copies["\(target)"] = Site.Copy() }
    }
    results.append(result)
  }

  func takeResults() -> [SupervisorJob.Result] { exchange(&results, with: []) }
  func redact(_ alert: inout Alert.Spec, in site: SiteSnapshot) throws { try real?.redact(&alert, in: site) }
  func writeToJournal(_ notice: Notice, of site: Notice.Origin) {}

  func submit(_ intent: Intent, to site: SiteSnapshot, in writer: any StoreWriter) throws {
    try real?.submit(intent, to: site, in: writer)
  }
}
