package import EaselModel

/// How far the site's copy is after a backup with volumes. Only that copy tells another site about the backup, so a stick must not be
/// pulled before it is there.
package enum CopyProgress: Sendable, Equatable {
  case pending
  /// It waits for an operation's end, or for the confirmation of a restored site.
  case postponed
  case failed(target: String, error: String)
  case copied

  /// Nil if the operation is no such backup, or has not succeeded.
  package init?(after backup: Operation, in snapshot: SiteSnapshot) {
    let site = snapshot.site
    guard backup.spec.verb == .backupCluster, backup.status.phase == .succeeded, let end = backup.status.finishedAt,
      let targets = site.spec.backupTargets?.map(\.description), site.spec.simulation == nil,
      snapshot.clusters.first(backup.spec.target.uid)?.volumesToSave(at: site).isEmpty == false
    else { return nil }
    let missing = targets.filter { site.status.copies?[$0]?.copiedAt ?? .zero < end }
    for target in missing {
      guard let copy = site.status.copies?[target], let error = copy.error, copy.attemptedAt >= end else { continue }
      self = .failed(target: target, error: error)
      return
    }
    let isPostponed = site.restoredFrom != nil || snapshot.operations.contains(where: \.status.phase.isMoving)
    self = missing.isEmpty ? .copied : isPostponed ? .postponed : .pending
  }
}
