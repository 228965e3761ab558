internal import CArchive
internal import EaselModel
internal import Glibc

/// Writes gzipped tar archives.
package enum TarWriter {
  /// `S_IFREG`, which libarchive defines as a macro with a cast.
  private static let regularFile: UInt32 = 0o100000

  /// The archive is readable only by its owner, and is not left half written.
  package static func write(_ files: [(path: String, text: String)], to path: String) throws {
    let partial = "\(path).\(getpid()).partial"
    let descriptor = open(partial, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
    func failure(_ why: String) -> EaselError {
      EaselError(.failed, .fileNotWritten, "writing \(path): \(why)", advice: "choose another file")
    }
    guard descriptor >= 0 else { throw failure(String(cString: strerror(errno))) }
    let archive = archive_write_new()
    defer {
      archive_write_free(archive)
      close(descriptor)
      unlink(partial)
    }
    func check(_ isDone: Bool) throws {
      if !isDone { throw failure(archive_error_string(archive).map { String(cString: $0) } ?? "it failed") }
    }
    try check(archive_write_add_filter_gzip(archive) == ARCHIVE_OK)
    try check(archive_write_set_format_pax_restricted(archive) == ARCHIVE_OK)
    try check(archive_write_open_fd(archive, descriptor) == ARCHIVE_OK)
    for file in files {
      let (entry, bytes) = (archive_entry_new(), Array(file.text.utf8))
      defer { archive_entry_free(entry) }
      archive_entry_set_pathname(entry, file.path)
      archive_entry_set_filetype(entry, regularFile)
      archive_entry_set_perm(entry, 0o644)
      archive_entry_set_size(entry, Int64(bytes.count))
      archive_entry_set_mtime(entry, time(nil), 0)
      try check(archive_write_header(archive, entry) >= ARCHIVE_WARN)
      try check(archive_write_data(archive, bytes, bytes.count) == bytes.count)
    }
    try check(archive_write_close(archive) == ARCHIVE_OK)
    guard rename(partial, path) == 0 else { throw failure(String(cString: strerror(errno))) }
  }
}
