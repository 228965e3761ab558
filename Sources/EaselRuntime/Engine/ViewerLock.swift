import CSys
import EaselModel
import FoundationEssentials
import Glibc
import Synchronization

/// Says that somebody looks at a site, so that an engine that was started for a change stays and goes on observing hosts and
/// clusters. A shared lock on a file: the kernel gives it back when its holder ends, however that comes.
package final class ViewerLock: Sendable {
  private let descriptor: Int32

  /// Nil where the state directory cannot be written to: then nobody can be told.
  ///
  /// - Parameter cluster: one that is on the screen, which the engine then polls more often.
  package init?(_ directory: StateDirectory, cluster: UID? = nil) {
    if cluster != nil { mkdir(directory.path + Self.clusterFolder, 0o700) }
    descriptor = Self.open(directory, cluster, O_RDWR | O_CREAT)
    guard descriptor >= 0 else { return nil }
    guard flock(descriptor, LOCK_SH | (cluster == nil ? LOCK_NB : 0)) == 0 else {
      close(descriptor)
      return nil
    }
  }

  deinit { csys_close_locked(descriptor) }

  /// Whether somebody looks at the site now.
  package static func isHeld(_ directory: StateDirectory, cluster: UID? = nil) -> Bool {
    let descriptor = open(directory, cluster, O_RDWR)
    guard descriptor >= 0 else { return false }
    defer { csys_close_locked(descriptor) }
    return flock(descriptor, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK
  }

  /// The clusters that are on some screen.
  static func clusters(in directory: StateDirectory) -> Set<UID> {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: directory.path + clusterFolder)) ?? []
    return Set(names.map { UID($0) }.filter { isHeld(directory, cluster: $0) })
  }

  private static let clusterFolder = "/viewed"

  private static func open(_ directory: StateDirectory, _ cluster: UID?, _ flags: Int32) -> Int32 {
    Glibc.open(
      directory.path + (cluster.map { "\(clusterFolder)/\($0)" } ?? "/watch.lock"), flags | O_CLOEXEC | O_NOFOLLOW,
      0o600)
  }
}
