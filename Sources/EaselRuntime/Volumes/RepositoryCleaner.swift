import EaselModel

/// Deletes the backups of a cluster's volumes that are outdated, and then their data.
struct RepositoryCleaner {
  let context: VolumeContext
  let restic: Restic
  let cluster: ObjectReference

  /// - Parameter new: a backup that is not in the store yet.
  /// - Returns: the backups whose snapshots are gone.
  func deleteOutdated(besides new: VolumeBackup?, at targets: [VolumeTarget]) async throws -> [UID]? {
    let (stored, ofEtcd, present) = try context.run.store.read { reader in
      (
        try reader.objects(VolumeBackup.self).filter { $0.spec.cluster.uid == cluster.uid },
        try reader.objects(Backup.self).map(\.name), try reader.object(Cluster.self, uid: cluster.uid)?.volumes ?? []
      )
    }
    let all = stored + [new].compactMap(\.self)
    let outdated = VolumeBackup.outdated(
      all, linked: Set(ofEtcd), volumes: Set(present.map(\.name)), context.site.spec.history, at: .wallClock()
    ).filter { $0.uid != new?.uid }
    guard !outdated.isEmpty, !targets.isEmpty else { return nil }
    let names = Set(outdated.map(\.name))
    let kept = Set(all.map(\.name)).subtracting(names)
    for target in targets {
      let snapshots = try await restic.run(["snapshots"], at: target, writes: false).result.array ?? []
      let ids = Self.unwanted(among: snapshots, outdated: names, kept: kept)
      guard !ids.isEmpty else { continue }
      try await restic.run(["forget"] + ids, at: target)
      do { try await deleteUnusedData(at: target, repacks: true) } catch {
        try await deleteUnusedData(at: target, repacks: false)
      }
    }
    return outdated.map(\.uid)
  }

  /// - Parameter repacks: false needs no free space, and leaves files of which a part is still used.
  func deleteUnusedData(at target: VolumeTarget, repacks: Bool) async throws {
    try await restic.run(["prune"] + (repacks ? [] : ["--max-repack-size", "0"]), at: target)
  }

  /// The IDs of the snapshots to forget. A site that was restored from an older copy does not know the newest ones, so an unknown
  /// snapshot stays until it is older than all that are kept. Those of other programs and people always stay.
  static func unwanted(among snapshots: [JSON], outdated: Set<String>, kept: Set<String>) -> [String] {
    let oldest = kept.min() ?? ""
    return snapshots.filter { snapshot in
      (snapshot.tags.array ?? []).compactMap(\.string).contains { tag in
        let isOurs = tag.prefixMatch(of: #/[0-9]{8}T[0-9]{6}Z-/#) != nil
        return tag == VolumeSaver.unfinishedTag || outdated.contains(tag) || isOurs && tag < oldest
      }
    }.compactMap(\.id.string).filter { $0.allSatisfy(\.isHexDigit) }
  }
}
