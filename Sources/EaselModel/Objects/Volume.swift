/// A persistent volume of a cluster. Not stored: it is made from the cluster's last poll.
package struct Volume: Resource {
  package static let kind = Kind.volume
  package static let words = ["volume", "volumes", "pv"]
  package var object: Object<Spec, Status>
  package init(_ object: Object<Spec, Status>) { self.object = object }
  package var scope: UID? { spec.cluster.uid }

  package struct Spec: Codable, Sendable, Hashable {
    package var cluster: ObjectReference
  }

  package typealias Status = ObservedVolume

  /// How a volume is copied.
  package enum Mode: String, Codable, Sendable, Hashable, CaseIterable {
    case running, command, stopped
    /// Its claim or its namespace has opted out.
    case skip

    package var words: String {
      switch self {
      case .running: "while its workload runs"
      case .command: "after a command in its pod"
      case .stopped: "with its workload stopped"
      case .skip: "not at all"
      }
    }
  }

  /// The annotations of a claim. A namespace can have the first one too, and labels count like annotations.
  package enum Annotation {
    package static let mode = "easel.dev/backup"
    package static let command = "easel.dev/backup-command"
    package static let container = "easel.dev/backup-container"
    package static let mountPoint = "easel.dev/backup-mount-point"
    package static let all = [mode, command, container, mountPoint]
  }

  /// On a node that is cordoned only while a volume is copied.
  package static let pauseAnnotation = "easel.internal/paused-for-backup"
}

extension Volume {
  /// Each is named `CLUSTER/NAMESPACE/CLAIM`.
  package static func of(_ cluster: Cluster) -> [Volume] {
    cluster.volumes.map { volume in
      Volume(
        metadata: Metadata(
          name: "\(cluster.name)/\(volume.title)", uid: UID("\(cluster.uid)/\(volume.name)"),
          createdAt: volume.createdAt),
        spec: Spec(cluster: ObjectReference(cluster)), status: volume)
    }
  }

  package static let columns: [PrintedColumn<Volume>] = [
    .name, PrintedColumn("NODE") { volume, _ in volume.status.node ?? "-" },
    PrintedColumn("USED") { volume, _ in volume.status.usedBytes?.asBytes ?? "-" },
    PrintedColumn("CLAIMED") { volume, _ in volume.status.capacity },
    PrintedColumn("MODE") { volume, _ in volume.status.modeText },
    PrintedColumn("LAST BACKUP") { volume, site in site.lastBackupText(of: volume.status, in: volume.spec.cluster.uid)
    },
    PrintedColumn("PATH", wide: true) { volume, _ in volume.status.path ?? "-" },
  ]
}

extension Cluster {
  /// As last observed.
  package var volumes: [ObservedVolume] { status.observed?.volumes ?? [] }
}

extension SiteSnapshot {
  /// The volumes of all clusters.
  package var volumes: [Volume] { clusters.flatMap(Volume.of) }

  /// - Parameter name: `CLUSTER/NAMESPACE/CLAIM`.
  package func volume(named name: String, of cluster: Cluster) throws -> Volume {
    let volumes = Volume.of(cluster)
    if let volume = volumes.first(where: { $0.name == name }) { return volume }
    let isBackedUp = objects[VolumeBackup.self].contains { "\($0.spec.cluster.name)/\($0.spec.claim)" == name }
    throw EaselError(
      .notFound, .unknownVolume, "there is no volume \"\(name)\"",
      advice: isBackedUp
        ? "it has a backup: create its claim and its pod again, then restore it"
        : suggestion(name, among: volumes.map(\.name)) ?? "list them with: \(easel: "get volumes")")
  }

  /// The backups of a volume's claim, newest first. An earlier claim of that name can have had another volume.
  package func backups(of volume: ObservedVolume, in cluster: UID) -> [VolumeBackup] {
    objects[VolumeBackup.self].filter { $0.spec.cluster.uid == cluster && $0.spec.claim == volume.claim }
      .sorted { $0.spec.takenAt > $1.spec.takenAt }
  }

  package func lastBackup(of volume: ObservedVolume, in cluster: UID) -> VolumeBackup? {
    VolumeBackup.ofVolume(volume.name, in: cluster, among: objects[VolumeBackup.self]).first { !$0.isMissing }
  }

  /// How many volumes a backup of etcd has, and how many could be in it; nil if no such volume is known.
  package func volumeCount(of backup: Backup) -> Backup.VolumeCount? {
    // A claim can be newer than the last poll before the backup.
    let present = backup.spec.clusterUID.flatMap { clusters.first($0) }?.volumes ?? []
    let volumes = (backup.spec.volumes ?? []) + present.filter { $0.createdAt <= backup.spec.takenAt }
    let taken = objects[VolumeBackup.self].filter { $0.spec.backup == backup.name }
    let saved = taken.filter { !$0.isMissing }.map(\.spec.volume)
    let expected = volumes.filter(\.isIncluded).map(\.name)
    guard !expected.isEmpty || !taken.isEmpty else { return nil }
    return Backup.VolumeCount(saved: Set(saved).count, all: Set(taken.map(\.spec.volume) + expected).count)
  }

  /// For a plan: `volume shop/db (1.2 GiB, last backup 3h0m ago)`.
  package func describe(_ volume: ObservedVolume, in cluster: UID) -> String {
    let backup = lastBackup(of: volume, in: cluster).map { "last backup \(ago($0.spec.takenAt))" } ?? "no backup"
    return "volume \(volume.title) (\(volume.usedBytes?.asBytes ?? "size unknown"), \(backup))"
  }

  /// The age of a volume's last backup, or why it has none.
  package func lastBackupText(of volume: ObservedVolume, in cluster: UID) -> String {
    if let reason = volume.uncovered { return "not covered: \(reason)" }
    if let backup = lastBackup(of: volume, in: cluster) { return ago(backup.spec.takenAt) }
    return volume.claim == nil ? "none: it has no claim" : volume.mode == .skip ? "none: opted out" : "none"
  }
}

extension Kind {
  package static let volume = Kind("Volume")
}
