/// The data of one volume at one time: a snapshot of restic at each of some targets, tagged with this object's name. It is kept when
/// the volume or the cluster is deleted.
package struct VolumeBackup: Resource {
  package static let kind = Kind.volumeBackup
  package static let words = ["volumebackup", "volumebackups"]
  package var object: Object<Spec, Status>
  package init(_ object: Object<Spec, Status>) { self.object = object }

  /// In `targets`: the state directory, for a site that has no target.
  package static let siteTarget = "site"

  package struct Spec: Codable, Sendable, Hashable {
    package var cluster: ObjectReference
    /// `NAMESPACE/NAME`.
    package var claim: String
    /// The PersistentVolume, and where it was.
    package var volume: String
    package var node: String
    package var path: String
    package var takenAt: Timestamp
    /// The backup of etcd that it belongs to; nil if it was taken for another reason.
    package var backup: String?
    package var mode: Volume.Mode

    package init(
      cluster: ObjectReference, claim: String, volume: String, node: String, path: String, takenAt: Timestamp,
      mode: Volume.Mode
    ) {
      self.cluster = cluster
      self.claim = claim
      self.volume = volume
      self.node = node
      self.path = path
      self.takenAt = takenAt
      self.mode = mode
    }
  }

  package struct Status: ObjectStatus {
    /// What it took on the node's disk.
    package var sizeBytes: Int64 = 0
    /// What was new to the targets, after compression.
    package var sentBytes: Int64 = 0
    package var targets: [String] = []
    /// Those of them that lacked it when a later backup looked; nil for none.
    package var missingAt: [String]?
    /// The site's key for copies at that time; nil if it had none.
    package var key: BackupKey?
    /// The folder in the snapshots, without symbolic links.
    package var folder = ""
    /// Of the file system that the folder was on.
    package var mountPoint: String?
    /// True if files were written during the copy, so that they may not fit together.
    package var wasChanging: Bool?

    package init() {}
  }

  /// Whether no target is known to have it. It stays listed, as another stick with the same label can still have it.
  package var isMissing: Bool { status.missingAt.map { status.targets.allSatisfy($0.contains) } ?? false }

  /// Its targets, for a list.
  package var targetWords: [String] {
    status.targets.map { status.missingAt?.contains($0) == true ? "\($0) (missing)" : $0 }
  }

  /// - Parameter found: the names of the backups at each target that was listed.
  /// - Returns: the targets that have lost it since the last look.
  package mutating func compare(with found: [String: Set<String>]) -> [String] {
    let known = status.missingAt ?? []
    let missing = status.targets.filter { found[$0].map { !$0.contains(name) } ?? known.contains($0) }
    status.missingAt = missing.isEmpty ? nil : missing
    return missing.filter { !known.contains($0) }
  }

  /// Those of one PersistentVolume, newest first.
  package static func ofVolume(_ name: String, in cluster: UID, among backups: some Sequence<VolumeBackup>)
    -> [VolumeBackup]
  {
    backups.filter { $0.spec.cluster.uid == cluster && $0.spec.volume == name }
      .sorted { $0.spec.takenAt > $1.spec.takenAt }
  }

  /// Where a disk has failed to mount, the empty folder under it must not become the newest backup.
  ///
  /// - Parameters:
  ///   - chosen: the mount point that the claim names.
  ///   - last: the previous backup of the same folder on the same node. A disk that was mounted since then is no mistake.
  package func requireDisk(chosen: String?, last: VolumeBackup?) throws {
    guard let found = status.mountPoint, let expected = chosen ?? last?.status.mountPoint else { return }
    let (present, wanted) = (found.split(separator: "/"), expected.split(separator: "/"))
    guard chosen == nil ? !present.starts(with: wanted) : present != wanted else { return }
    throw EaselError(
      .failed, .volumeNotSaved,
      "its folder is on the file system \(found) instead of \(expected): mount that disk, or annotate the claim with "
        + "\(Volume.Annotation.mountPoint)=\(found) if the data has moved")
  }

  /// Names of clusters and namespaces have no dots.
  package static func name(ofClaim claim: String, in cluster: String, at time: Timestamp) -> String {
    "\(time.description.prefix(19).filter { !"-:".contains($0) })Z-\(cluster).\(claim.replacing("/", with: "."))"
  }

  /// Those of a cluster that can be deleted. A volume keeps the ones that belong to a backup of etcd, and as many others as a target
  /// keeps copies of the site. Those of a deleted volume go with the site's history.
  ///
  /// - Parameter linked: the names of the cluster's backups of etcd.
  package static func outdated(
    _ backups: [VolumeBackup], linked: Set<String>, volumes: Set<String>, _ history: Site.History, at now: Timestamp
  ) -> [VolumeBackup] {
    Dictionary(grouping: backups, by: \.spec.volume).flatMap { volume, backups -> [VolumeBackup] in
      // Missing ones must not take the places of those that a target still has.
      let kept = [backups, backups.filter { !$0.isMissing }].flatMap {
        CopyRetention.kept(among: $0.map(\.name), prefixLength: 0, until: name(ofClaim: "~", in: "~", at: now))
      }
      return backups.filter { backup in
        guard !linked.contains(backup.spec.backup ?? "") else { return false }
        return !kept.contains(backup.name) || !volumes.contains(volume) && backup.spec.takenAt < history.start(at: now)
      }
    }.sorted { $0.name < $1.name }
  }

  package static let columns: [PrintedColumn<VolumeBackup>] = [
    .name, PrintedColumn("SIZE") { backup, _ in backup.status.sizeBytes.asBytes },
    PrintedColumn("MODE") { backup, _ in backup.spec.mode.rawValue },
    PrintedColumn("TARGETS") { backup, _ in backup.targetWords.joined(separator: ",") }, .age,
    PrintedColumn("SENT", wide: true) { backup, _ in backup.status.sentBytes.asBytes },
    PrintedColumn("NODE", wide: true) { backup, _ in backup.spec.node },
    PrintedColumn("BACKUP", wide: true) { backup, _ in backup.spec.backup ?? "-" },
  ]
}

extension Cluster {
  /// How the backups of its volumes have gone.
  package struct VolumeRecord: Codable, Sendable, Hashable {
    package struct Attempt: Codable, Sendable, Hashable {
      package var endedAt: Timestamp
      /// When it was last saved; nil if never.
      package var savedAt: Timestamp?
      /// Why it was not saved, or not at every target; nil for neither.
      package var error: String?
      /// Why older backups could not be deleted afterwards.
      package var cleanUpError: String?
      /// What a target was found to have lost.
      package var damage: String?
      /// As in its last backup.
      package var wasChanging: Bool?

      package init(endedAt: Timestamp) { self.endedAt = endedAt }

      package var hasFailed: Bool { savedAt != endedAt }
    }

    /// The last scheduled backup of etcd, which the volumes follow.
    package var scheduledBackup: String?
    package var scheduledAt: Timestamp?
    /// The last one for each volume, by the name of the PersistentVolume.
    package var attempts: [String: Attempt] = [:]

    package init() {}
  }
}

extension Kind {
  package static let volumeBackup = Kind("VolumeBackup")
}
