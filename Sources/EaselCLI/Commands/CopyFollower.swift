import EaselEngine
import EaselModel
import EaselProcess
import EaselSiteAPI

/// Waits after a backup with volumes until the site's copy is at its targets too. Only that copy tells another site about the backup,
/// so a stick must not be pulled before.
struct CopyFollower {
  let site: SiteSession

  /// - Returns: whether there was a copy to wait for.
  /// - Throws: if it has failed at a target.
  func follow(after backup: Operation) throws -> Bool {
    let first = try site.snapshot()
    guard backup.spec.verb == .backupCluster, let end = backup.status.finishedAt, first.site.spec.simulation == nil,
      first.site.spec.includesVolumes, first.site.spec.backupTargets != nil,
      first.clusters.first(backup.spec.target.uid)?.volumes.contains(where: \.isIncluded) == true
    else { return false }
    while true {
      let isLeading = try site.send(GetEngine()).isLeading
      let snapshot = try site.snapshot()
      let targets = (snapshot.site.spec.backupTargets ?? []).map(\.description)
      let copies = snapshot.site.status.copies ?? [:]
      for target in targets {
        guard let copy = copies[target], let error = copy.error, copy.attemptedAt >= end else { continue }
        throw EaselError(
          .failed, .targetFailed, "the backup is saved, but the copy of the site to \(target) has failed: \(error)",
          advice: "remove the cause; the site tries again every 15 minutes while its engine runs")
      }
      if targets.allSatisfy({ copies[$0]?.copiedAt ?? .zero >= end }) { return true }
      guard isLeading, snapshot.site.restoredFrom == nil, !snapshot.operations.contains(where: \.status.phase.isMoving),
        !Interrupts.pending
      else {
        Terminal.err("warning: the site's copy at its targets does not have this backup yet; see: easel describe site")
        return false
      }
      pause(milliseconds: 100)
    }
  }
}
