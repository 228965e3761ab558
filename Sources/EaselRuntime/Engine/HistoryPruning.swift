import EaselEngine
import EaselModel
import EaselProcess

/// Removes operations that ended long ago, with their tasks and logs, and old backups, while the engine has nothing else to do.
struct HistoryPruning {
  private static let interval: Int64 = 60_000

  private var due: Int64 = 0

  /// - Returns: whether something was removed, so that there may be more.
  mutating func prune(
    _ store: any SiteStore, of site: Site, epoch: Int64, at now: Timestamp, in directory: StateDirectory
  ) throws -> Bool {
    let clock = MonotonicClock.milliseconds()
    guard clock >= due else { return false }
    let hasMore = try store.pruneHistory(of: site, epoch: epoch, at: now) { tasks, backups in
      TaskLogs(directory).remove(tasks: tasks)
      backups.forEach(BackupFolder(directory: directory).remove)
    }
    if !hasMore { due = clock + Self.interval }
    return hasMore
  }
}
