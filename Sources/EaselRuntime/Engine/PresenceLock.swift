import CSys
import EaselModel
import FoundationEssentials
import Glibc

/// Tells the leading engine who else is at the site. A shared lock on a file: the kernel releases it when its holder ends.
package final class PresenceLock: Sendable {
  package enum Holder {
    /// Somebody looks at the site, so an engine that was started for a change stays and observes hosts and clusters.
    case viewer
    /// The cluster is on a screen, so the engine polls it more often.
    case viewerOfCluster(UID)
    /// An engine that would not exit waits for the lease, so one that was started for a change need not stay.
    case standby
  }

  private let descriptor: Int32

  /// Nil where the state directory cannot be written to: then nobody can be told.
  package init?(_ holder: Holder, in directory: StateDirectory) {
    if case .viewerOfCluster = holder { mkdir(directory.path + Self.clusterFolder, 0o700) }
    descriptor = Self.open(holder, directory, O_RDWR | O_CREAT)
    guard descriptor >= 0 else { return nil }
    guard Self.share(descriptor) else {
      close(descriptor)
      return nil
    }
  }

  deinit { csys_close_locked(descriptor) }

  package static func isHeld(by holder: Holder, in directory: StateDirectory) -> Bool {
    let descriptor = open(holder, directory, O_RDWR)
    guard descriptor >= 0 else { return false }
    defer { csys_close_locked(descriptor) }
    return flock(descriptor, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK
  }

  /// The clusters that are on some screen.
  static func clusters(in directory: StateDirectory) -> Set<UID> {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: directory.path + clusterFolder)) ?? []
    return Set(names.map { UID($0) }.filter { isHeld(by: .viewerOfCluster($0), in: directory) })
  }

  private static let clusterFolder = "/viewed"

  /// `isHeld` locks the file for a moment. Its process may be suspended just then, so the wait is bounded.
  private static func share(_ descriptor: Int32) -> Bool {
    for _ in 0..<100 {
      if flock(descriptor, LOCK_SH | LOCK_NB) == 0 { return true }
      guard errno == EWOULDBLOCK else { return false }
      usleep(5000)
    }
    return false
  }

  private static func open(_ holder: Holder, _ directory: StateDirectory, _ flags: Int32) -> Int32 {
    let file =
      switch holder {
      case .viewer: "/watch.lock"
      case .viewerOfCluster(let cluster): "\(clusterFolder)/\(cluster)"
      case .standby: "/standby.lock"
      }
    return Glibc.open(directory.path + file, flags | O_CLOEXEC | O_NOFOLLOW, 0o600)
  }
}
