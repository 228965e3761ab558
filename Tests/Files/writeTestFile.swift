import Glibc

/// Writes a file that can be executed at once.
///
/// A process that another test is starting inherits the descriptor until its exec, and the file cannot run meanwhile (ETXTBSY).
/// The lock goes with the descriptor, so the second one is granted when the last copy is closed.
package func writeTestFile(_ path: String, _ text: String, mode: UInt32) {
  let writer = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
  precondition(writer >= 0 && flock(writer, LOCK_EX) == 0, "cannot create \(path)")
  precondition(write(writer, text, text.utf8.count) == text.utf8.count, "cannot write \(path)")
  close(writer)
  let reader = open(path, O_RDONLY | O_CLOEXEC)
  while flock(reader, LOCK_SH) != 0 && errno == EINTR {}
  close(reader)
  chmod(path, mode)
}
