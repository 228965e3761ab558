internal import CSys
internal import EaselModel
package import EaselProcess
internal import Glibc

/// Small text files of this machine.
package enum TextFile {
  /// Nil if it cannot be read. Files of /proc and /sys have no size, so it reads to the end.
  package static func read(_ path: String) -> String? {
    (try? InputFile.read(path)).map { String(decoding: $0, as: UTF8.self) }
  }

  /// Creates its folder too.
  package static func write(_ text: String, to path: String, mode: UInt32 = 0o644) throws {
    try makeFolder(String(path[..<(path.lastIndex(of: "/") ?? path.startIndex)]))
    try writeDurably(Array(text.utf8), to: path, mode: mode)
    _ = chmod(path, mode)
  }

  package static func exists(_ path: String) -> Bool { access(path, F_OK) == 0 }

  /// Creates and locks a file. Nil while another process has it.
  package static func lock(_ path: String) throws -> FileLock? {
    do {
      return try FileLock.tryAcquire(csys_open_append(path, 0o600), path: path)
    } catch {
      throw EaselError(.failed, .fileNotWritten, "\(error)")
    }
  }
}
