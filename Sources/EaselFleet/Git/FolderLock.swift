import EaselFiles
import EaselModel
import EaselProcess
import Glibc

/// Lets one process at a time use a folder's caches, until its last reference is gone.
package final class FolderLock: Sendable {
  private let lock: FileLock

  /// - Throws: `FleetBusy` after the timeout.
  package init(in folder: String, timeoutSeconds: Int = 120) throws {
    try makeFolder(folder)
    for remaining in (0...timeoutSeconds * 10).reversed() {
      if let locked = try TextFile.lock(folder + "/sync.lock") {
        lock = locked
        return
      }
      if remaining > 0 { usleep(100_000) }
    }
    throw EaselError(.conflict, .fleetBusy, "another sync is still running", advice: "try again when it has ended")
  }
}
