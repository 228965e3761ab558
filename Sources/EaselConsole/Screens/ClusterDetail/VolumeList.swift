internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// The volumes of a cluster, with their use and their last backup.
struct VolumeRow {
  var volume: Volume
  var backup: TableCell
  /// The whole of what is wrong with it, or where it is.
  var footnote: String

  static func rows(_ cluster: Cluster, _ site: SiteView) -> [VolumeRow] {
    let latest = Dictionary(
      site.snapshot.objects[VolumeBackup.self].filter { $0.spec.cluster.uid == cluster.uid }.map {
        ($0.spec.volume, $0.spec.takenAt)
      },
      uniquingKeysWith: max)
    return Volume.of(cluster).map { volume in
      let observed = volume.status
      let error =
        observed.isIncluded ? observed.problem ?? cluster.status.volumeRecord?.attempts[observed.name]?.error : nil
      let age = latest[observed.name].map { tr("\(Words.age($0, at: site.now)) ago") }
      let backup =
        if !observed.isLocal { TableCell(tr("not covered"), .muted) } else if error != nil {
          TableCell(age.map { tr("failed; \($0)") } ?? tr("failed"), .critical)
        } else if let age { TableCell(age, .ok) } else {
          TableCell(tr("none"), observed.isIncluded ? .warning : .muted)
        }
      return VolumeRow(volume: volume, backup: backup, footnote: error ?? observed.uncovered ?? observed.path ?? "")
    }
  }

  static var list: ObjectList<VolumeRow> {
    ObjectList(
      [
        ListColumn(Column("name", tr("CLAIM"), min: 16, ideal: 28, flex: 1, truncate: .middle)) {
          TableCell($0.volume.status.title)
        },
        ListColumn(Column("node", tr("NODE"), min: 6, ideal: 12, drop: 1)) { TableCell($0.volume.status.node ?? "-") },
        ListColumn(
          Column("used", tr("USED"), min: 8, ideal: 9, align: .right),
          key: { .number(Double($0.volume.status.usedBytes ?? 0)) }
        ) { row in
          row.volume.status.isMissing == true
            ? TableCell(tr("no folder"), .warning) : TableCell(row.volume.status.usedBytes.map(Words.bytes) ?? "-")
        },
        ListColumn(Column("claimed", tr("CLAIMED"), min: 7, ideal: 7, align: .right, drop: 3)) {
          TableCell($0.volume.status.capacity, .muted)
        },
        ListColumn(Column("mode", tr("COPIED"), min: 7, ideal: 8, drop: 2)) {
          TableCell($0.volume.status.modeText, .muted)
        },
        ListColumn(Column("backup", tr("LAST BACKUP"), min: 11, ideal: 16)) { $0.backup },
      ], empty: tr("The cluster has no volume."), identity: \.volume.status.name)
  }

  /// Asks for one of its claim's backups, and opens the plan.
  func restore(_ site: SiteView) -> [Request] {
    let (name, cluster) = (volume.name, volume.spec.cluster)
    let backups = site.snapshot.backups(of: volume.status, in: cluster.uid)
    guard let newest = backups.first,
      let (title, confirm) = WorkflowActions.words(of: .restoreVolume, on: volume.status.title)
    else {
      return [.say(tr("\(volume.status.title) has no backup"), isProblem: true)]
    }
    let options = backups.map { backup in
      Option(
        backup.name, tr("\(Words.age(backup.spec.takenAt, at: site.now)) ago"),
        detail:
          "\(Words.bytes(backup.status.sizeBytes)), \(backup.spec.mode.rawValue), \(backup.targetWords.joined(separator: ", "))"
      )
    }
    let field = Field(
      "from", tr("Backup"), .choice(Choice(options, chosen: [newest.name])),
      help: tr("Its present data is kept beside it."))
    let screen = WorkflowScreen(title: title, form: Form([field])) { arguments in
      PlanScreen(
        .run(.restoreVolume, cluster: cluster.name, machine: name, arguments: arguments), title: title,
        confirm: confirm, tab: .clusters)
    }
    return [.open(screen)]
  }
}
