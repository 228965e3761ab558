import CSys
import EaselAppliance
import EaselContent
import EaselModel
import Glibc

/// Lets one process at a time use a folder's caches, until its last reference is gone.
package final class FolderLock: Sendable {
  private let descriptor: Int32

  /// - Throws: `FleetBusy` after the timeout.
  package init(in folder: String, timeoutSeconds: Int = 120) throws {
    try makeFolder(folder)
    for remaining in (0...timeoutSeconds * 10).reversed() {
      if let locked = try TextFile.lock(folder + "/sync.lock") {
        descriptor = locked
        return
      }
      if remaining > 0 { usleep(100_000) }
    }
    throw EaselError(.conflict, .fleetBusy, "another sync is still running", advice: "try again when it has ended")
  }

  deinit { csys_close_locked(descriptor) }
}
