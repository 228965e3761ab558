import EaselModel

/// What headquarters knows of one site.
package struct FleetSite: Codable, Sendable, Equatable {
  package var name: String
  /// The id of its folder in git.
  var tree: String?
  /// Nil until it is accepted.
  package var key: String?
  package var labels: [String: String] = [:]
  package var ssh: String?
  /// True if it was invited, and so may not exist yet.
  var isInvited: Bool?
  /// Of its current order.
  var digest: String?
  /// True if that is only in this clone.
  var isUnpublished: Bool?
  /// True if another order than that of its last report has gone out. It may have run, even if it was reverted since.
  var hasUnansweredOrder: Bool?
  package var report: Summary?
  /// Another key that has signed a report under this name.
  package var claimant: String?
  /// Why the last report under this name was not believed.
  package var rejection: String?
  /// What is wrong with its member.yaml.
  package var defect: String?

  mutating func noteUnansweredOrder() {
    if key != nil, isUnpublished != true, report?.digest != digest { hasUnansweredOrder = true }
  }
}

extension FleetSite {
  /// Its last report, in short and as it is judged beside the one before.
  package struct Summary: Codable, Sendable, Equatable {
    /// A clock that is wrong by less is not named.
    static let clockToleranceSeconds = 600.0

    var serial: Int64
    /// When the report was sent, as far as headquarters can believe that.
    package var at: Timestamp
    package var byStick: Bool
    var mode: Membership.Mode
    var state: Membership.Order.State
    var digest: String?
    var health: SiteStatus.Health
    var release: ReleaseNumber?
    /// The Kubernetes versions, images and profiles of its clusters.
    var runs: [String]
    var causes: [String]
    /// The codes of what is wrong with its exchanges or its order, which say nothing about its health; nil for none.
    var remarks: [String]?
    /// A digest of each value that the site has kept against its order; nil for none.
    var keptValues: [String]?
    /// Since when all its reports have said that it is healthy and has applied this order.
    var steadySince: Timestamp?
    /// The number and the start of the hash of its last audit record.
    private var audit: String
    private var restoredAt: Timestamp?
    /// When a report last did not continue the one before it.
    private var forkedAt: Timestamp?

    /// - Parameters:
    ///   - notBefore: a time at which the git host did not have the report yet.
    ///   - heartbeat: seconds.
    init(
      _ report: SiteReport, receivedAt: Timestamp, notBefore: Timestamp? = nil, after known: Summary? = nil,
      heartbeat: Int = 0
    ) {
      func names(_ texts: [String]) -> [String] { Array(Set(texts.map { $0.oneLine(100) }).sorted().suffix(40)) }
      let earliest = notBefore.flatMap { $0 <= receivedAt && !report.byStick ? $0 : nil } ?? .zero
      let isBehind = earliest.seconds(since: report.at) > Self.clockToleranceSeconds
      let isAhead = report.at.seconds(since: receivedAt) > Self.clockToleranceSeconds
      serial = report.serial
      at = isBehind ? earliest : min(report.at, receivedAt)
      byStick = report.byStick
      mode = report.mode
      state = report.order.state
      digest = report.order.digest?.oneLine(40)
      release = ReleaseNumber(ofBuild: report.build)
      runs = names(report.clusters.flatMap(\.runs))
      audit = report.auditHead.oneLine(24)
      restoredAt = report.restoredAt
      let sentAt = at
      forkedAt =
        known?.isForked(by: report) == true
        ? at : known?.forkedAt.flatMap { sentAt.seconds(since: $0) < Double(3 * heartbeat) ? $0 : nil }
      let own = [
        isAhead ? "ClockAhead" : nil, isBehind ? "ClockBehind" : nil, forkedAt.map { _ in "DuplicateSite" },
        report.unread.map { _ in "NewerRelease" },
      ]
      causes = names(report.findings.map(\.cause) + own.compactMap(\.self))
      let order = report.order
      let notes = [
        report.problem?.code.oneLine(40), order.unused.map { _ in "UnusedInOrder" },
        order.state == .applied && !order.differences.isEmpty ? "LocalValues" : nil,
      ].compactMap(\.self)
      keptValues = order.differences.isEmpty ? nil : order.differences.prefix(50).map { shortDigest([$0]) }
      remarks = notes.isEmpty ? nil : notes
      health =
        report.findings.contains { $0.severity == "critical" }
        ? .critical : !causes.isEmpty ? .warning : report.isChanging ? .changing : .healthy
      if health == .healthy, state == .applied {
        let own = report.healthySince.map { sentAt.adding(seconds: -max(0, report.at.seconds(since: $0))) }
        steadySince = max((known?.digest == digest ? known?.steadySince : nil) ?? at, own ?? .zero)
      }
    }

    /// An audit log only grows, unless the site was restored.
    private func isForked(by report: SiteReport) -> Bool {
      guard report.restoredAt == restoredAt else { return report.restoredAt == nil }
      let head = report.auditHead.oneLine(24)
      guard let old = Int(audit.prefix { $0 != " " }), let new = Int(head.prefix { $0 != " " }) else { return false }
      return new < old || new == old && head != audit
    }

    /// The higher serial wins. But a serial follows the clock, so one from the future must not hide a site that has forgotten it.
    func isReplaced(by report: SiteReport, now: Timestamp) -> Bool {
      let limit = now.adding(seconds: Self.clockToleranceSeconds)
      return report.serial > serial
        || report.serial < serial && serial > limit.milliseconds && report.serial <= limit.milliseconds
          && report.at > at
    }
  }
}
