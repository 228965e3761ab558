internal import EaselModel

/// A finding also disappears when a worse one explains it, or when its place can no longer be observed.
extension SiteFindings {
  /// Whether the cause of an alert without a finding is known to have ended.
  func hasEnded(_ alert: Alert.Spec, in site: SiteSnapshot) -> Bool {
    guard let cause = Finding.Cause(rawValue: alert.cause), !cause.isOfOperation else { return true }
    if cause == .hostDown, alert.hosts.contains(where: { site.hosts.first(named: $0)?.status.phase == .ready }) {
      return true
    }
    guard !undecided.contains(alert.cluster ?? "") else { return false }
    let others = entriesOf[alert.cluster, default: []].map(\.finding)
    if cause == .certificatesExpiring { return !others.contains { $0.cause == .certificatesExpired } }
    guard cause.isOfPoll, alert.cluster != nil || !alert.hosts.isEmpty else { return true }
    let status = alert.cluster.flatMap { site.clusters.first(named: $0) }?.status
    if alert.hosts.isEmpty, status?.observed?.inspectionError != nil { return false }
    if cause == .checkFailed, status?.check?.problems.isEmpty == false { return false }
    return !others.contains { $0.mayHide(cause, on: alert.hosts) }
  }
}

extension Finding {
  fileprivate func mayHide(_ other: Cause, on otherHosts: [String]) -> Bool {
    guard cause.isOfPoll else { return false }
    // Without the API, only the hosts are observed.
    if severity == .critical, !risksQuorum { return true }
    let isSamePlace = otherHosts.isEmpty ? hosts.isEmpty : otherHosts.allSatisfy(hosts.contains)
    if isSamePlace, explainsSymptoms || cause == .mismatch { return true }
    let symptoms: [Cause] = [
      .dnsDown, .checkFailed, .writesFail, .apiServerSlow, .componentDown, .unknownMember, .condition,
    ]
    return explainsSymptoms && otherHosts.isEmpty && symptoms.contains(other)
  }
}

extension Finding.Cause {
  /// False for what the site knows without a current observation.
  fileprivate var isOfPoll: Bool { !isOfOperation && self != .certificatesExpiring }

  fileprivate var isOfOperation: Bool { [.operationStopped, .operationBlocked, .operationStalled].contains(self) }
}
