import EaselModel

/// Whatever reads a backup keeps its result, so that nothing relies on a backup that is known to be damaged.
extension SiteStore {
  /// Runs a test of a backup's files, and records the damage that it finds.
  ///
  /// - Parameter isComplete: whether it tests all that a restore on a new host needs. Only such a test can clear a damage.
  func testing<Result>(_ backup: Backup, isComplete: Bool, _ test: () throws -> Result) throws -> Result {
    do {
      let result = try test()
      if isComplete, backup.status.damage != nil { try record(damage: nil, of: backup.uid) }
      return result
    } catch let error as EaselError where error.is(.backupDamaged) || isComplete && error.is(.backupIncomplete) {
      // A full disk must not hide the damage.
      if backup.status.damage != error.message { try? record(damage: error.message, of: backup.uid) }
      throw error
    }
  }

  private func record(damage: String?, of uid: UID) throws {
    try write(epoch: nil) { writer in
      guard var backup = try writer.object(Backup.self, uid: uid) else { return }
      backup.status.damage = damage
      try writer.put(backup, expecting: backup.metadata.resourceVersion)
      guard var cluster = try writer.objects(Cluster.self).first(where: backup.belongs) else { return }
      let own = try writer.objects(Backup.self).filter { $0.belongs(to: cluster) && !$0.lacksQuorum }
        .sorted { $0.spec.takenAt > $1.spec.takenAt }
      let good = own.first(where: \.isGood)
      cluster.status.backedUpAt = good?.spec.takenAt
      cluster.status.backedUpVersion = good?.spec.kubernetesVersion
      cluster.status.damagedBackup = own.first.flatMap { $0.isGood ? nil : $0.name }
      try writer.put(cluster, expecting: cluster.metadata.resourceVersion)
    }
  }
}
