internal import EaselModel

extension ClusterObservation.Certificate {
  var isAuthority: Bool { name == "ca" || name.hasSuffix("-ca") }
}

extension Cluster {
  /// Before an expiry: from when a renewal is due in a window, and from when at once.
  static let renewalSeconds = (inWindow: 30 * 86_400.0, urgent: 14 * 86_400.0)

  /// When the first certificate expires that a renewal replaces.
  var renewableUntil: Timestamp? { status.observed?.certificates.filter { !$0.isAuthority }.map(\.expiresAt).min() }

  func needsUrgentRenewal(at now: Timestamp) -> Bool {
    (renewableUntil ?? .never).seconds(since: now) < Self.renewalSeconds.urgent
  }
}
