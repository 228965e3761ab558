import EaselEngine
import EaselModel
import EaselProcess
import EaselSiteAPI

/// Waits after a backup with volumes until the site's copy is at its targets too.
struct CopyFollower {
  let site: SiteSession
  /// In milliseconds of the monotonic clock; nil waits without end.
  let deadline: Int64?

  /// - Parameter snapshot: one from the operation's end.
  /// - Returns: whether there was a copy to wait for.
  /// - Throws: if it has failed at a target, or is not there in time.
  func follow(after backup: Operation, in snapshot: SiteSnapshot) throws -> Bool {
    guard var progress = CopyProgress(after: backup, in: snapshot) else { return false }
    let missing = "the site's copy at its targets does not have this backup yet"
    let advice: Advice = "see: \(easel: "describe site")"
    var version: Int64?
    while progress == .pending {
      if Interrupts.pending { throw EaselError(.interrupted, .interrupted, missing, advice: advice) }
      if MonotonicClock.milliseconds() > deadline ?? .max {
        throw EaselError(.timedOut, .timedOut, missing, advice: advice)
      }
      pause(milliseconds: 50)
      // An engine that has ended has written its last result before.
      let isLeading = try site.send(GetEngine()).isLeading
      if case let latest = try site.send(Ping()), latest != version {
        (progress, version) = (CopyProgress(after: backup, in: try site.snapshot()) ?? .postponed, latest)
      }
      guard isLeading else { break }
    }
    if case .failed(let target, let error) = progress {
      throw EaselError(
        .failed, .targetFailed, "the backup is saved, but the copy of the site to \(target) has failed: \(error)",
        advice: "remove the cause; the site tries again every 15 minutes while its engine runs")
    }
    if progress != .copied { Terminal.err("warning: \(missing); see: easel describe site") }
    return progress == .copied
  }
}
