import EaselModel
import EaselProcess

/// Removes operations that ended long ago, with their tasks and logs, and old backups, while the engine has nothing else to do.
struct HistoryPruning {
  private static let interval: Int64 = 60_000
  /// Operations in one transaction: an operator who submits something meanwhile waits for it.
  private static let batch = 20

  private var due: Int64 = 0

  /// - Returns: whether something was removed, so that there may be more.
  mutating func prune(
    _ store: any SiteStore, of site: Site, epoch: Int64, at now: Timestamp, in directory: StateDirectory
  ) throws -> Bool {
    let clock = MonotonicClock.milliseconds()
    guard clock >= due else { return false }
    let outdated = try store.read { try $0.outdated(site.spec.history, at: now, count: Self.batch) }
    guard !outdated.isEmpty else {
      try pruneBackups(store, of: site, epoch: epoch, at: now, BackupFolder(directory: directory))
      due = clock + Self.interval
      return false
    }
    try store.write(epoch: epoch) { writer in
      for operation in outdated {
        try writer.delete(.operation, uid: operation.uid)
        for task in operation.tasks {
          try writer.delete(.task, uid: task.uid)
          try writer.deleteObservations(of: task.uid)
        }
      }
    }
    let logs = TaskLogs(directory)
    logs.remove(tasks: outdated.flatMap(\.tasks).map(\.name))
    return true
  }

  private func pruneBackups(
    _ store: any SiteStore, of site: Site, epoch: Int64, at now: Timestamp, _ folder: BackupFolder
  ) throws {
    let known = try store.read { try $0.objects(Backup.self) }
    let outdated = Backup.outdated(known, site.spec.history, at: now)
    guard !outdated.isEmpty else { return }
    for backup in outdated { folder.remove(backup.name) }
    try store.write(epoch: epoch) { writer in
      for backup in outdated { try writer.delete(.backup, uid: backup.uid) }
    }
  }
}
