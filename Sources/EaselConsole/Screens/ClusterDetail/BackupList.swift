internal import EaselModel
internal import EaselTerminal

/// The backups of a cluster, newest first.
struct BackupRow {
  var backup: Backup
  var volumes: Backup.VolumeCount?
  var now: Timestamp

  static func rows(_ cluster: Cluster, _ site: SiteView) -> [BackupRow] {
    site.snapshot.objects[Backup.self].filter { $0.belongs(to: cluster) }.sorted { $0.spec.takenAt > $1.spec.takenAt }
      .map { BackupRow(backup: $0, volumes: site.snapshot.volumeCount(of: $0), now: site.now) }
  }

  /// The age of the last good backup. It is overdue when one of the schedule was missed.
  static func latest(of cluster: Cluster, _ site: SiteView) -> (text: String, style: Style) {
    let (interval, last) = (Double(site.snapshot.site.spec.backupHours) * 3600, cluster.status.backedUpAt)
    let isOverdue =
      interval > 0 && site.now.seconds(since: last ?? cluster.status.initializedAt ?? site.now) > 2 * interval
    let text = last.map { tr("\(Words.age($0, at: site.now)) ago") } ?? tr("none")
    return isOverdue ? (tr("\(text), overdue"), .warning) : (text, last == nil ? .muted : .ok)
  }

  static func schedule(_ site: SiteView) -> String {
    let hours = site.snapshot.site.spec.backupHours
    return hours == 0 ? tr("only on request") : tr(hours, one: "every hour", other: "every \(hours) hours")
  }

  static var list: ObjectList<BackupRow> {
    ObjectList(
      [
        ListColumn(Column("name", tr("NAME"), min: 16, ideal: 28, flex: 1, truncate: .middle)) {
          TableCell($0.backup.name)
        },
        ListColumn(
          Column("age", tr("AGE"), min: 6, ideal: 6, align: .right),
          key: { .number(-Double($0.backup.spec.takenAt.milliseconds)) }
        ) {
          TableCell(Words.age($0.backup.spec.takenAt, at: $0.now))
        },
        ListColumn(Column("state", tr("STATE"), min: 9, ideal: 9)) { row in
          if row.backup.status.damage != nil { return TableCell(tr("damaged"), .critical) }
          return row.backup.status.verified.map {
            $0 ? TableCell(tr("verified"), .ok) : TableCell(tr("no quorum"), .warning)
          }
            ?? TableCell("-", .muted)
        },
        ListColumn(Column("volumes", tr("VOLUMES"), min: 7, ideal: 7, align: .right)) { row in
          row.volumes.map { TableCell($0.text, $0.isComplete ? .ok : .warning) } ?? TableCell("-", .muted)
        },
        ListColumn(
          Column("size", tr("SIZE"), min: 8, ideal: 9, align: .right, drop: 1),
          key: { .number(Double($0.backup.status.sizeBytes)) }
        ) {
          TableCell(Words.bytes($0.backup.status.sizeBytes))
        },
        ListColumn(Column("version", tr("VERSION"), min: 9, ideal: 9, drop: 2)) {
          TableCell($0.backup.spec.kubernetesVersion?.description ?? "-", .muted)
        },
      ], empty: tr("No backup yet. Press B to take one."), identity: \.backup.name)
  }
}
