import CSys
import EaselContent
import EaselEngine
import EaselFiles
import EaselFleet
import EaselModel
import EaselProcess
import EaselRuntime
import Glibc
import Synchronization

/// Runs each job of the supervisor on a thread of its own, so that a receiver or target that hangs delays neither the engine nor the others.
package final class RealSupervisorExecutor: SupervisorExecutor, Sendable {
  private let directory: StateDirectory
  private let store: any SiteStore
  private let results = Mutex<[SupervisorJob.Result]>([])

  package init(directory: StateDirectory, store: any SiteStore) { (self.directory, self.store) = (directory, store) }

  package var now: Timestamp { .wallClock() }

  package var freeBytes: Int64? { directory.freeBytes }

  package func start(_ job: SupervisorJob, in site: SiteSnapshot) {
    onOwnThread { [self] in
      var result = SupervisorJob.Result(job)
      do { try perform(&result, in: site) } catch {
        result.error = SecretFilter(values: []).filter(EaselError(wrapping: error).description)
      }
      results.withLock { $0.append(result) }
    }
  }

  private func perform(_ result: inout SupervisorJob.Result, in site: SiteSnapshot) throws {
    switch result.job {
    case .notify(let receiver, let notices):
      try NoticeSender(receiver, of: site, store: store).send(notices, delivered: &result.delivered)
    case .heartbeat(let receiver):
      try NoticeSender(receiver, of: site, store: store).send([Notice(.heartbeat)], delivered: &result.delivered)
    case .test(let number): result.test = test(number, in: site)
    case .writeMetrics(let path):
      var measured = site
      measured.freeBytes = freeBytes
      try writeForAll(Metrics.text(of: measured, now: now), to: path)
    case .copy(let targets):
      result.copies = SiteCopier(directory: directory, store: store, site: site).copy(to: targets)
    case .syncFleet: try SiteSync(LocalSite(directory: directory, store: store, starter: nil)).run()
    case .search(let hosts):
      if site.site.spec.simulation == nil { result.found = try HostSearch(directory: directory).find(hosts) }
    }
  }

  private func test(_ number: Int, in site: SiteSnapshot) -> Site.NotificationTest {
    var test = Site.NotificationTest(number: number)
    var delivered = 0
    for receiver in site.site.spec.notify ?? [] {
      do {
        try NoticeSender(receiver, of: site, store: store).send([Notice(.test)], delivered: &delivered)
        test.accepted.append(receiver.description)
      } catch {
        test.errors.append(EaselError(wrapping: error).wrapped("notifying \(receiver)"))
      }
    }
    return test
  }

  package func takeResults() -> [SupervisorJob.Result] { results.withLock { exchange(&$0, with: []) } }

  package func redact(_ alert: inout Alert.Spec, in site: SiteSnapshot) throws {
    let cluster = alert.cluster.flatMap(site.clusters.first(named:))
    let account = cluster?.spec.infrastructure.flatMap { site.accounts.first(named: $0.account) }
    let owners = [ObjectReference(site.site), cluster.map { ObjectReference($0) }, account.map { ObjectReference($0) }]
      .compactMap(\.self)
    let filter = try SecretFilter(secretsOf: owners, in: store)
    for field in [\Alert.Spec.summary, \.command, \.advice] {
      alert[keyPath: field] = filter.filter(alert[keyPath: field])
    }
    alert.evidence = alert.evidence.map { String(filter.filter($0).prefix(1000)) }
  }

  /// By syslog(3), which journald serves.
  package func writeToJournal(_ notice: Notice, of site: Notice.Origin) {
    guard !site.isSimulated else { return }
    let level =
      notice.kind == .resolved ? LOG_NOTICE : notice.alert?.spec.severity == "critical" ? LOG_CRIT : LOG_WARNING
    notice.text(of: site).escapingControls.withCString { text in
      withVaList([text]) { vsyslog(LOG_DAEMON | level, "%s", $0) }
    }
  }

  package func submit(_ intent: Intent, to site: SiteSnapshot, in writer: any StoreWriter) throws {
    try Admission.admit(
      intent, as: .automation, in: site, now: site.now, isTaken: { (try? writer.record(.operation, name: $0)) != nil },
      newUID: UID.fresh
    )
    .commit(to: writer, auditedAs: .automation, at: now)
  }
}

extension StateDirectory {
  var freeBytes: Int64? {
    var (total, free) = (Int64(0), Int64(0))
    return csys_space(path, &total, &free) == 0 ? free : nil
  }
}
