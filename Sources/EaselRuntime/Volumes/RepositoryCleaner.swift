import EaselModel
import EaselPlans

/// Compares a cluster's repositories with the site's records: it marks the backups that a target lacks, and deletes the outdated ones.
struct RepositoryCleaner {
  let context: VolumeContext
  let restic: Restic
  let cluster: ObjectReference

  /// - Parameter result: has a backup that is not in the store yet. It gets those that are deleted, and what the targets have lost.
  func clean(_ targets: [VolumeTarget], _ result: inout SaveVolumeResult) async throws {
    let (stored, ofEtcd, present) = try context.run.store.read { reader in
      (
        try reader.objects(VolumeBackup.self).filter { $0.spec.cluster.uid == cluster.uid },
        try reader.objects(Backup.self).map(\.name), try reader.object(Cluster.self, uid: cluster.uid)?.volumes ?? []
      )
    }
    guard !stored.isEmpty, !targets.isEmpty else { return }
    let new = result.backup
    let all = stored + [new].compactMap(\.self)
    let outdated = VolumeBackup.outdated(
      all, linked: Set(ofEtcd), volumes: Set(present.map(\.name)), context.site.spec.history, at: .wallClock()
    ).filter { $0.uid != new?.uid }
    let names = Set(outdated.map(\.name))
    let kept = Set(all.map(\.name)).subtracting(names)

    var listings: [(target: VolumeTarget, snapshots: [JSON])] = []
    for target in targets {
      listings.append((target, try await restic.run(["snapshots"], at: target, writes: false).result.array ?? []))
    }
    // An interrupted run may have deleted outdated ones. Each recovery key has a repository of its own.
    let expected = stored.filter { kept.contains($0.name) && $0.status.key == context.site.spec.backupKey }
    let found = Dictionary(
      listings.map { ($0.target.name, Set($0.snapshots.flatMap(Self.tags))) }, uniquingKeysWith: { $0.union($1) })
    result.damage = try markMissing(among: expected, found: found) ?? result.damage

    guard !outdated.isEmpty else { return }
    for (target, snapshots) in listings {
      let ids = Self.unwanted(among: snapshots, outdated: names, kept: kept)
      guard !ids.isEmpty else { continue }
      try await restic.run(["forget"] + ids, at: target)
      do { try await deleteUnusedData(at: target, repacks: true) } catch {
        try await deleteUnusedData(at: target, repacks: false)
      }
    }
    result.deleted = outdated.map(\.uid)
  }

  /// - Returns: what the targets have lost since the last comparison; nil for nothing.
  private func markMissing(among backups: [VolumeBackup], found: [String: Set<String>]) throws -> String? {
    let losses = try context.run.store.write(epoch: nil) { writer in
      var counts: [String: Int] = [:]
      for uid in backups.map(\.uid) {
        guard var backup = try writer.object(VolumeBackup.self, uid: uid) else { continue }
        let before = backup.status
        for target in backup.compare(with: found) { counts[target, default: 0] += 1 }
        if backup.status != before { try writer.put(backup, expecting: nil) }
      }
      return counts
    }
    let sentences = losses.map { "\($0) lacks \($1) of the backups that were copied there" }
    return sentences.isEmpty ? nil : sentences.sorted().joined(separator: "; ")
  }

  private static func tags(of snapshot: JSON) -> [String] { (snapshot.tags.array ?? []).compactMap(\.string) }

  /// - Parameter repacks: false needs no free space, and leaves files of which a part is still used.
  func deleteUnusedData(at target: VolumeTarget, repacks: Bool) async throws {
    try await restic.run(["prune"] + (repacks ? [] : ["--max-repack-size", "0"]), at: target)
  }

  /// The IDs of the snapshots to forget. A site that was restored from an older copy does not know the newest ones, so an unknown
  /// snapshot stays until it is older than all that are kept. Those of other programs and people always stay.
  static func unwanted(among snapshots: [JSON], outdated: Set<String>, kept: Set<String>) -> [String] {
    let oldest = kept.min() ?? ""
    return snapshots.filter { snapshot in
      tags(of: snapshot).contains { tag in
        let isOurs = tag.prefixMatch(of: #/[0-9]{8}T[0-9]{6}Z-/#) != nil
        return tag == VolumeSaver.unfinishedTag || outdated.contains(tag) || isOurs && tag < oldest
      }
    }.compactMap(\.id.string).filter { $0.allSatisfy(\.isHexDigit) }
  }
}
