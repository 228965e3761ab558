package import EaselModel

/// Slow work of the supervisor outside the clusters. It is derived from the store, so a new engine simply does it again.
package enum SupervisorJob: Sendable {
  case notify(Receiver, [Notice])
  case heartbeat(Receiver)
  /// Send a test notice to each receiver of alerts.
  case test(number: Int)
  case writeMetrics(String)
  case copy([BackupTarget])
  /// Look for hosts that do not respond at other addresses, and verify them there.
  case search([Host])
  /// Fetch and apply the fleet's order, and send a report.
  case syncFleet

  /// Completes "cannot ...". One job of a name runs at a time.
  package var name: String {
    switch self {
    case .notify(let receiver, _): "notify \(receiver)"
    case .heartbeat(let receiver): "send the heartbeat to \(receiver)"
    case .test: "send a test notice"
    case .writeMetrics: "write the metrics"
    case .copy: "copy the site"
    case .search: "search for hosts"
    case .syncFleet: "sync with the fleet"
    }
  }

  package struct Result: Sendable {
    package let job: SupervisorJob
    package var error: String?
    /// How many of the notices were accepted.
    package var delivered = 0
    /// By target: the file, or the error.
    package var copies: [String: Site.Copy] = [:]
    package var test: Site.NotificationTest?
    /// By the host's name.
    package var found: [String: Host.Spec] = [:]

    package init(_ job: SupervisorJob) { self.job = job }
  }
}

/// The world of a supervisor, real or simulated. All calls come from the engine's thread and return at once.
package protocol SupervisorExecutor: AnyObject {
  /// The time by which jobs are scheduled. Receivers and targets are real also for a simulated site.
  var now: Timestamp { get }
  /// On the disk of the state directory.
  var freeBytes: Int64? { get }

  func start(_ job: SupervisorJob, in site: SiteSnapshot)
  /// The jobs that have ended since the last call.
  func takeResults() -> [SupervisorJob.Result]
  func redact(_ alert: inout Alert.Spec, in site: SiteSnapshot) throws
  func writeToJournal(_ notice: Notice, of site: Notice.Origin)
  /// Admits and audits it as `Actor.automation`, in the transaction that has this state of the site.
  func submit(_ intent: Intent, to site: SiteSnapshot, in writer: any StoreWriter) throws
}
