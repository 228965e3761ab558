import CSys
import EaselEngine
import EaselModel
import EaselProcess
import EaselStore
import FoundationEssentials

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
    if hasMore { return true }
    due = clock + Self.interval
    try removeUnusedRepositories(store, at: now, in: directory)
    return false
  }

  /// Those on the site's own disk that no backup refers to any longer. One that restic has locked within a day may be getting its first.
  private func removeUnusedRepositories(_ store: any SiteStore, at now: Timestamp, in directory: StateDirectory) throws
  {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: directory.volumes)) ?? []
    guard !names.isEmpty else { return }
    let backups = try store.read { try $0.objects(VolumeBackup.self) }
    let used = try backups.filter { $0.status.targets.contains(VolumeBackup.siteTarget) }.map {
      try RepositoryKey(of: $0.spec.cluster, backupKey: $0.status.key, state: directory.path).name
    }
    for name in Set(names).subtracting(used) {
      var status = csys_status()
      let path = "\(directory.volumes)/\(name)"
      guard csys_status_of(path + "/locks", false, &status) == 0, now.milliseconds - status.modified_ms > 86_400_000
      else {
        continue
      }
      onOwnThread { try? FileManager.default.removeItem(atPath: path) }
    }
  }
}
