import CSys
import EaselModel
import Glibc

/// The kernel's word on whether a leader lives: who leads under an epoch has locked the byte of that number in the state directory's
/// `engine.lock`, and the kernel frees it with the process, however that ends.
///
/// One byte for each epoch: a leader that was suspended and overtaken keeps its own, and nobody takes that for the new one's.
final class EngineLock: Sendable {
  // fcntl(2)'s F_OFD_GETLK and F_OFD_SETLK, which Swift's module of the C library lacks: the same number on every Linux.
  private static let (ask, take): (Int32, Int32) = (36, 37)

  private let descriptor: Int32

  /// Nil while another process has it.
  init?(_ directory: StateDirectory, epoch: Int64) throws {
    descriptor = open(Self.path(directory), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0o600)
    guard descriptor >= 0 else {
      // A site in memory has no directory, and nobody else who could lead it.
      if errno == ENOENT { return }
      throw EaselError(
        .failed, errno == ENOSPC || errno == EDQUOT ? .diskFull : .engineLockFailed,
        "creating \(Self.path(directory)): \(String(cString: strerror(errno)))",
        advice: "free some space, or check the permissions of the state directory")
    }
    var lock = Self.byte(epoch)
    guard fcntl(descriptor, Self.take, &lock) == 0 else {
      close(descriptor)
      return nil
    }
  }

  deinit { if descriptor >= 0 { csys_close_locked(descriptor) } }

  /// Whether the process that leads under an epoch lives.
  static func isHeld(_ directory: StateDirectory, epoch: Int64) -> Bool {
    let file = open(path(directory), O_RDONLY | O_CLOEXEC | O_NOFOLLOW)
    guard file >= 0 else { return errno != ENOENT }
    defer { close(file) }
    var lock = byte(epoch)
    // Where it cannot be known the lease's end decides.
    return fcntl(file, ask, &lock) != 0 || lock.l_type != Int16(F_UNLCK)
  }

  private static func path(_ directory: StateDirectory) -> String { directory.path + "/engine.lock" }

  private static func byte(_ number: Int64) -> flock {
    var lock = flock()
    lock.l_type = Int16(F_WRLCK)
    lock.l_whence = Int16(SEEK_SET)
    (lock.l_start, lock.l_len) = (Int(number), 1)
    return lock
  }
}
