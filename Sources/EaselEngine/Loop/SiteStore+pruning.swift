package import EaselModel

extension SiteStore {
  /// Deletes some operations that ended long ago, with their tasks; if there are none, old backups.
  ///
  /// - Parameter removeFiles: gets the names of the tasks and backups before they are deleted.
  /// - Returns: whether there may be more.
  package func pruneHistory(
    of site: Site, epoch: Int64, at now: Timestamp, removeFiles: (_ tasks: [String], _ backups: [String]) -> Void
  ) throws -> Bool {
    // An operator who submits something meanwhile waits for the transaction.
    let operations = try read { try $0.outdated(site.spec.history, at: now, count: 20) }
    let backups =
      operations.isEmpty ? Backup.outdated(try read { try $0.objects(Backup.self) }, site.spec.history, at: now) : []
    // While its cluster exists, the task that saves a volume deletes them together with their data.
    let orphans = try read { reader in
      try reader.objects(VolumeBackup.self).filter { backup in
        try backup.spec.takenAt < site.spec.history.start(at: now)
          && reader.record(.cluster, uid: backup.spec.cluster.uid) == nil
      }
    }
    guard !operations.isEmpty || !backups.isEmpty || !orphans.isEmpty else { return false }
    let tasks = operations.flatMap(\.tasks)
    removeFiles(tasks.map(\.name), backups.map(\.name))
    try write(epoch: epoch) { writer in
      for operation in operations { try writer.delete(.operation, uid: operation.uid) }
      for task in tasks {
        try writer.delete(.task, uid: task.uid)
        try writer.deleteObservations(of: task.uid)
      }
      for backup in orphans { try writer.delete(.volumeBackup, uid: backup.uid) }
      for backup in backups { try writer.delete(.backup, uid: backup.uid) }
    }
    return !operations.isEmpty
  }
}
