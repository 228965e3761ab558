/// How fresh the word of hosts and clusters is.
///
/// An engine looks at each of them several times a minute, and writes down what is new: the first look of its own, and whatever differs
/// from the last one. So what it has once seen, and has written nothing else about, is still so.
extension SiteSnapshot {
  /// Seconds within which an engine has noticed, and written, that a host or a cluster answers no more.
  package static let noticeSeconds = 60.0
  /// Seconds after which an observation no longer says how a host or a cluster is.
  package static let staleSeconds = 180.0

  /// When the host has answered last, or later.
  package func lastSeen(_ host: Host) -> Timestamp? {
    guard host.status.phase == .ready else { return host.status.lastSeen }
    return seen(host.status.lastSeen, by: host.status.seenBy)
  }

  /// When the cluster was looked at last, or later.
  package func observedAt(_ cluster: Cluster) -> Timestamp? {
    seen(cluster.status.observedAt, by: cluster.status.observedBy)
  }

  private func seen(_ written: Timestamp?, by epoch: Int64?) -> Timestamp? {
    guard let written, epoch == lease.epoch else { return written }
    // The lease tells until when the engine led, also where it was killed.
    return max(written, min(now, lease.expiresAt).adding(seconds: -Self.noticeSeconds))
  }

  /// Whether an observation of that time is too old. A simulated site does not change while no engine runs.
  package func isStale(_ observedAt: Timestamp?) -> Bool {
    site.spec.simulation == nil && observedAt.map { now.seconds(since: $0) > Self.staleSeconds } ?? false
  }

  /// An object as it is shown: with the time of its last observation, and Unknown if that is too old.
  package func upToDate(_ object: any Resource) -> any Resource {
    switch object {
    case let host as Host: current(host)
    case let cluster as Cluster: current(cluster)
    default: object
    }
  }

  package func current(_ host: Host) -> Host {
    var host = host
    host.status.lastSeen = lastSeen(host)
    guard host.status.phase == .ready, let time = host.status.lastSeen, isStale(time) else { return host }
    host.status.phase = .unknown
    host.status.conditions.expire(["Reachable"], observedAt: time)
    return host
  }

  package func current(_ cluster: Cluster) -> Cluster {
    var cluster = cluster
    cluster.status.observedAt = observedAt(cluster)
    guard let time = cluster.status.observedAt, isStale(time) else { return cluster }
    if cluster.status.operation == nil { cluster.status.phase = .unknown }
    (cluster.status.controlPlaneReady, cluster.status.workersReady) = (0, 0)
    var observed = cluster.status.observed?.outdated(since: time)
    observed?.apiHealthy = false
    observed?.message = "not observed since \(time)"
    observed?.probes = []
    observed?.hasQuorum = nil
    observed?.dns = nil
    observed?.isInspected = nil
    cluster.status.observed = observed
    cluster.status.conditions.expire(Self.observedConditions, observedAt: time)
    return cluster
  }

  private static let observedConditions = [
    "Ready", "ControlPlaneReady", "WorkersReady", "APIServing", "EtcdQuorum", "MembersConsistent", "EtcdWritable",
    "PodRoutes", "DNSReady", "AddOnsReady", "CertificatesValid", "Working", "Intact", "Restartable", "Observed",
    "EndpointReachable",
  ]
}

extension [Condition] {
  fileprivate mutating func expire(_ types: [String], observedAt time: Timestamp) {
    for type in types {
      guard let known = self[type], known.status != .unknown else { continue }
      set(
        type, .unknown, reason: "Stale", message: "it was \(known.status.rawValue) (\(known.reason)) at \(time)",
        at: time.adding(seconds: SiteSnapshot.staleSeconds))
    }
  }
}
