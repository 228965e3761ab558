internal import EaselModel

/// What of a look is worth writing. Real hosts and clusters are looked at several times a minute; each look is applied to the decision
/// that is made on it, but that all stands as it stood is written once by each engine: `SiteSnapshot.lastSeen` knows the rest.
extension DecisionState {
  /// The engine that goes on looking; nil on a simulated site, where only news is looked at.
  var watcher: Int64? { site.spec.simulation == nil ? before.epoch : nil }

  func isNews(_ host: Host) -> Bool {
    guard watcher != nil, var known = before.hosts[host.uid] else { return host != before.hosts[host.uid] }
    known.status.lastSeen = host.status.lastSeen
    if let now = host.status.inventory, known.status.inventory?.isLike(now) == true { known.status.inventory = now }
    return known != host
  }

  func isNews(_ cluster: Cluster) -> Bool {
    guard watcher != nil, var known = before.cluster else { return cluster != before.cluster }
    known.status.observedAt = cluster.status.observedAt
    if let now = cluster.status.observed, known.status.observed?.isLike(now) == true { known.status.observed = now }
    return known != cluster
  }
}

extension Inventory {
  /// The same but for what changes all the time, by no more than somebody who reads it would notice.
  fileprivate func isLike(_ other: Inventory) -> Bool {
    var copy = self
    copy.disks = zip(disks, other.disks).map { disk, now in
      abs(disk.freeBytes - now.freeBytes) <= now.totalBytes / 50 ? now : disk
    }
    if let skew = clockSkewSeconds, let now = other.clockSkewSeconds, abs(skew - now) < 0.5 {
      copy.clockSkewSeconds = now
    }
    return disks.count == other.disks.count && copy == other
  }
}

extension ClusterObservation {
  /// The same but for the usual growth of etcd's database, and for the details of problems that are known.
  fileprivate func isLike(_ other: ClusterObservation) -> Bool {
    var copy = self
    copy.etcd = zip(etcd, other.etcd).map { member, now in
      var member = member
      if abs(member.databaseBytes - now.databaseBytes) <= now.databaseBytes / 10 {
        member.databaseBytes = now.databaseBytes
      }
      if abs((member.revision ?? 0) - (now.revision ?? 0)) < 1_000_000 { member.revision = now.revision }
      return member
    }
    copy.probes = probes.map { probes in
      probes.map { probe in
        guard let now = other.probe(of: probe.node) else { return probe }
        var probe = probe
        if probe.login != nil, now.login != nil { probe.login = now.login }
        if probe.logs?.keys == now.logs?.keys { probe.logs = now.logs }
        if probe.fullFilesystems?.map(\.path) == now.fullFilesystems?.map(\.path) {
          probe.fullFilesystems = now.fullFilesystems
        }
        return probe
      }
    }
    if failedPulls?.map(\.image) == other.failedPulls?.map(\.image) { copy.failedPulls = other.failedPulls }
    copy.defects = defects.map { defects in
      zip(defects, other.defects ?? []).map { defect, now in
        var defect = defect
        defect.detail = now.detail
        return defect
      }
    }
    if let lastRevision, lastRevision <= other.lastRevision ?? 0 { copy.lastRevision = other.lastRevision }
    return etcd.count == other.etcd.count && defects?.count == other.defects?.count && copy == other
  }
}
