internal import EaselModel

/// Turns findings into alerts, and damps them: an alert begins and ends only when that has held for a while.
struct AlertTracker {
  private static let resolveSeconds = 60.0
  /// For a finding that has returned within this time. Its alert stays until the finding has been gone as long.
  private static let flappingSeconds = 1800.0
  /// How many resolved alerts are kept, and how many if a receiver still lacks them.
  private static let retention = (delivered: 100, undelivered: 1000)

  /// By fingerprint, as far as this engine has observed it.
  private(set) var presentSince: [String: Timestamp] = [:]
  private var absentSince: [String: Timestamp] = [:]
  /// When an alert begins or ends unless its finding changes.
  private(set) var deadline: Timestamp?

  /// The longer ones are usual for some minutes.
  private static func pendingSeconds(_ cause: Finding.Cause) -> Double {
    switch cause {
    case .operationStalled: 1800
    case .operationBlocked, .notObserved, .hostStarting, .deliveryFailed: 300
    default: 10
    }
  }

  /// - Parameter redact: removes the secrets from a new alert.
  /// - Returns: all alerts that are kept.
  mutating func update(_ findings: SiteFindings, in site: SiteSnapshot, redact: (inout Alert.Spec) throws -> Void)
    rethrows -> [Alert]
  {
    var alerts = Array(site.objects[Alert.self])
    var deadlines: [Timestamp] = []
    func hasPassed(_ time: Timestamp) -> Bool {
      if time > site.now { deadlines.append(time) }
      return time <= site.now
    }
    presentSince = Dictionary(
      uniqueKeysWithValues: findings.entries.map { ($0.fingerprint, presentSince[$0.fingerprint] ?? site.now) })
    var absent: [String: Timestamp] = [:]
    let lastResolved = Dictionary(
      alerts.map { ($0.spec.fingerprint, $0.status.resolvedAt ?? .zero) }, uniquingKeysWith: max)
    for (index, alert) in alerts.enumerated() where alert.isFiring {
      let key = alert.spec.fingerprint
      let cluster = alert.spec.cluster.flatMap { site.clusters.first(named: $0) }
      let isOfDeletedCluster = cluster.map { $0.metadata.createdAt > alert.metadata.createdAt } ?? false
      guard presentSince[key] == nil, isOfDeletedCluster || findings.hasEnded(alert.spec, in: site) else { continue }
      let since = absentSince[key] ?? site.now
      let isFlapping = lastResolved[key] ?? .zero > alert.metadata.createdAt.adding(seconds: -Self.flappingSeconds)
      absent[key] = since
      if hasPassed(since.adding(seconds: isFlapping ? Self.flappingSeconds : Self.resolveSeconds)) {
        alerts[index].status.resolvedAt = max(site.now, alert.metadata.createdAt)
      }
    }
    absentSince = absent
    let firing = Set(alerts.filter(\.isFiring).map(\.spec.fingerprint))
    var number = alerts.compactMap { Int($0.name.trimmingPrefix("alert-")) }.max() ?? 0
    for entry in findings.entries where !firing.contains(entry.fingerprint) {
      guard
        hasPassed(
          (presentSince[entry.fingerprint] ?? site.now).adding(seconds: Self.pendingSeconds(entry.finding.cause)))
      else { continue }
      var spec = Alert.Spec(entry, in: site)
      spec.automation = entry.cluster.flatMap {
        RepairSchedule($0, machines: findings.machines[$0.uid] ?? [], in: site).forecast(of: entry.finding).nilIfEmpty
      }
      try redact(&spec)
      number += 1
      alerts.append(
        Alert(
          metadata: Metadata(
            name: "alert-\(number)", uid: site.site.uid.derived("\(site.now)/alert-\(number)"), createdAt: site.now),
          spec: spec))
    }
    deadline = deadlines.min()
    return Self.retained(alerts, for: (site.site.spec.notify ?? []).map(\.description))
  }

  private static func retained(_ alerts: [Alert], for receivers: [String]) -> [Alert] {
    var resolved = 0
    let ended = alerts.filter { !$0.isFiring }.sorted {
      $0.status.resolvedAt ?? .never > $1.status.resolvedAt ?? .never
    }
    return (alerts.filter(\.isFiring) + ended).compactMap { known in
      var alert = known
      alert.status.delivered = receivers.reduce(into: [:]) {
        $0[$1] = known.status.delivered[$1] ?? (known.isFiring ? .nothing : nil)
      }
      if !alert.isFiring { resolved += 1 }
      return resolved <= (alert.isDelivered ? retention.delivered : retention.undelivered) ? alert : nil
    }
  }
}

extension Alert.Spec {
  fileprivate init(_ entry: SiteFindings.Entry, in site: SiteSnapshot) {
    let finding = entry.finding
    let options = entry.remedies(in: site)
    self.init()
    (fingerprint, cause, severity, cluster) = (
      entry.fingerprint, finding.cause.rawValue, finding.severity.rawValue, entry.cluster?.name
    )
    (hosts, summary, evidence) = (finding.hosts, finding.summary, Array(finding.evidence.prefix(20)))
    command = options[0].command
    advice = options[0].advice + options.dropFirst().map { "; or: \($0.command) (\($0.advice))" }.joined()
  }
}
