internal import CArchive
internal import EaselModel

/// Creates a gzipped tar archive in memory. It has no owners and only the given times, so the same files give the same bytes.
package final class TarBuilder {
  /// `S_IFREG`, which libarchive defines as a macro with a cast.
  static let regularFile: UInt32 = 0o100000

  private let archive = archive_write_new()
  private var output: [UInt8] = []

  package init(compressionLevel: Int = 4) throws {
    try check(archive_write_add_filter_gzip(archive))
    try check(archive_write_set_options(archive, "gzip:!timestamp,gzip:compression-level=\(compressionLevel)"))
    // Unlike pax, it stores names as bytes, whatever the locale.
    try check(archive_write_set_format_gnutar(archive))
    try check(archive_write_set_bytes_in_last_block(archive, 1))
    try check(
      archive_write_open(
        archive, Unmanaged.passUnretained(self).toOpaque(), nil,
        { _, context, bytes, count in
          guard let context else { return -1 }
          Unmanaged<TarBuilder>.fromOpaque(context).takeUnretainedValue().output += UnsafeRawBufferPointer(
            start: bytes, count: count)
          return count
        }, nil))
  }

  deinit {
    // An unfinished archive must not write to an object that is being freed.
    archive_write_fail(archive)
    archive_write_free(archive)
  }

  /// - Parameter modified: seconds since 1970.
  package func add(_ path: String, _ bytes: [UInt8], modified: Int = 0) throws {
    let entry = archive_entry_new()
    defer { archive_entry_free(entry) }
    archive_entry_set_pathname(entry, path)
    archive_entry_set_filetype(entry, Self.regularFile)
    archive_entry_set_perm(entry, 0o644)
    archive_entry_set_size(entry, Int64(bytes.count))
    archive_entry_set_mtime(entry, modified, 0)
    try check(archive_write_header(archive, entry))
    try check(archive_write_data(archive, bytes, bytes.count) == bytes.count ? ARCHIVE_OK : ARCHIVE_FATAL)
  }

  package func finish() throws -> [UInt8] {
    try check(archive_write_close(archive))
    return output
  }

  private func check(_ result: Int32) throws {
    guard result < ARCHIVE_WARN else { return }
    let reason = archive_error_string(archive).map { String(cString: $0) } ?? "it failed"
    throw EaselError(.failed, .fileNotWritten, "creating an archive: \(reason)")
  }
}
