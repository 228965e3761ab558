/// A copy of a cluster's etcd and keys. It is stored encrypted in the state directory and is kept when the host or the
/// cluster is deleted.
package struct Backup: Resource {
  package static let kind = Kind.backup
  package static let words = ["backup", "backups"]
  package var object: Object<Spec, Status>
  package init(_ object: Object<Spec, Status>) { self.object = object }

  package struct Spec: Codable, Sendable, Hashable {
    /// The cluster's name; the cluster may be deleted.
    package var cluster: String
    package var takenAt: Timestamp
    /// Nil in the backups of earlier releases.
    package var clusterUID: UID?
    package var kubernetesVersion: KubernetesVersion?
    /// True if it was taken before an automatic operation.
    package var isPrecaution: Bool?
    /// True if the site's schedule has taken it, and no operation.
    package var isScheduled: Bool?
    /// The local volumes that had a claim at that time, whether or not they were saved. Nil for none, and in the backups of earlier releases.
    package var volumes: [ObservedVolume]?

    package init(cluster: String, takenAt: Timestamp) { (self.cluster, self.takenAt) = (cluster, takenAt) }
  }

  package struct Status: ObjectStatus {
    package var sizeBytes: Int64
    /// True if it has passed all checks. False if it was taken without a quorum, so that it may lack the newest data. Nil in the
    /// backups of earlier releases.
    package var verified: Bool?
    /// Why it failed its last test, after it was taken; nil if it has failed none.
    package var damage: String?

    package init() { self.init(sizeBytes: 0) }
    package init(sizeBytes: Int64) { self.sizeBytes = sizeBytes }
  }
}

extension Backup {
  /// How many backups of each cluster are kept.
  private static let ofEachCluster = 10
  /// How many more are kept of those before automatic operations, which must not displace the history.
  private static let precautions = 3

  /// The backups that can be deleted. The newest of each cluster is always kept, and one that is not good displaces no
  /// good one.
  package static func outdated(
    _ backups: some Sequence<Backup>, _ history: Site.History, at now: Timestamp
  ) -> [Backup] {
    let start = history.start(at: now)
    return Dictionary(grouping: backups, by: \.spec.cluster).values.flatMap { backups in
      let sorted = backups.sorted { $0.spec.takenAt > $1.spec.takenAt }
      return sorted.enumerated().filter { index, backup in
        let newer = sorted[..<index].filter { !backup.isGood || $0.isGood }
        let isDisplaced =
          backup.spec.isPrecaution == true
          ? newer.count >= precautions : newer.count { $0.spec.isPrecaution != true } >= ofEachCluster
        return isDisplaced || !newer.isEmpty && backup.spec.takenAt < start
      }.map(\.element)
    }
  }

  package var lacksQuorum: Bool { status.verified == false }
  package var isGood: Bool { !lacksQuorum && status.damage == nil }

  /// The order in which a restore prefers backups: good ones first and damaged ones last, and the newest of each sort first.
  package static func isPreferred(_ one: Backup, to other: Backup) -> Bool {
    func rank(_ backup: Backup) -> Int { backup.isGood ? 2 : backup.status.damage == nil ? 1 : 0 }
    return (rank(one), one.spec.takenAt) > (rank(other), other.spec.takenAt)
  }

  package static let columns: [PrintedColumn<Backup>] = [
    .name, PrintedColumn("CLUSTER") { backup, _ in backup.spec.cluster },
    PrintedColumn("SIZE") { backup, _ in "\((backup.status.sizeBytes + (1 << 20) - 1) >> 20) MiB" }, .age,
    PrintedColumn("VERSION", wide: true) { backup, _ in backup.spec.kubernetesVersion?.description ?? "-" },
    PrintedColumn("VERIFIED", wide: true) { backup, _ in
      backup.status.damage != nil ? "damaged" : backup.status.verified.map { $0 ? "yes" : "no quorum" } ?? "-"
    },
    PrintedColumn("VOLUMES") { backup, site in site.volumeCount(of: backup)?.text ?? "-" },
  ]

  package struct VolumeCount: Sendable {
    let saved: Int
    let all: Int

    package var isComplete: Bool { saved == all }
    package var text: String { "\(saved)/\(all)" }
  }
}

extension Backup {
  /// Whether it was taken of this cluster, and not of an earlier one with the same name.
  package func belongs(to cluster: Cluster) -> Bool {
    spec.clusterUID.map { $0 == cluster.uid }
      ?? (spec.cluster == cluster.name && spec.takenAt >= cluster.metadata.createdAt)
  }
}

extension Kind {
  package static let backup = Kind("Backup")
}
