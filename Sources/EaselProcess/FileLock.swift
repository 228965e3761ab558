import CSys
import Glibc
import Synchronization

/// An exclusive lock on a file or a folder, until `release` or until its last reference is gone.
///
/// It unlocks before it closes. A lock that is only closed lives on in a child process that is being started, and refuses the next holder.
package final class FileLock: Sendable {
  /// The open file. It is closed with the lock.
  package let descriptor: Int32
  private let isHeld = Atomic(true)

  private init(_ descriptor: Int32) { self.descriptor = descriptor }

  /// Waits until no other holder has the lock.
  ///
  /// - Parameter descriptor: the result of opening `path`. The lock owns it from now on.
  /// - Throws: `SystemError`, also if the file was not opened.
  package static func acquire(_ descriptor: Int32, path: String) throws -> FileLock {
    try lock(descriptor, path: path, waits: true)
  }

  /// Like `acquire`, but nil while another holder has the lock.
  package static func tryAcquire(_ descriptor: Int32, path: String) throws -> FileLock? {
    do {
      return try lock(descriptor, path: path, waits: false)
    } catch let error as SystemError where error.number == EWOULDBLOCK {
      return nil
    }
  }

  private static func lock(_ descriptor: Int32, path: String, waits: Bool) throws -> FileLock {
    guard descriptor >= 0 else { throw SystemError("open \(path)") }
    guard csys_lock_file(descriptor, true, waits) == 0 else {
      let error = SystemError("lock \(path)")
      _ = close(descriptor)
      throw error
    }
    return FileLock(descriptor)
  }

  package func release() {
    if isHeld.exchange(false, ordering: .acquiringAndReleasing) { csys_close_locked(descriptor) }
  }

  deinit { release() }
}
