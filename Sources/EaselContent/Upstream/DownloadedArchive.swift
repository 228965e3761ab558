internal import CArchive
internal import EaselFiles
internal import EaselHostPlan
internal import EaselModel

/// A verified gzipped tar archive, or a single file that bzip2 has compressed.
struct DownloadedArchive {
  var path: String
  var isSingleFile = false

  /// Extracts a file by name, from any folder.
  func extract(_ name: String, to target: PartialFile) throws -> (sha256: String, size: Int64) {
    let archive = archive_read_new()
    defer { archive_read_free(archive) }
    func broken(_ why: String) -> EaselError {
      EaselError(
        .failed, .archiveInvalid, "extracting \(name) from \(path): \(why)", advice: "remove the file and pull again")
    }
    func words() -> String { archive_error_string(archive).map { String(cString: $0) } ?? "it cannot be read" }
    if isSingleFile {
      archive_read_support_filter_bzip2(archive)
      archive_read_support_format_raw(archive)
    } else {
      archive_read_support_filter_gzip(archive)
      archive_read_support_format_tar(archive)
    }
    guard archive_read_open_filename(archive, path, 1 << 16) == ARCHIVE_OK else { throw broken(words()) }
    var entry: OpaquePointer?
    while true {
      let result = archive_read_next_header(archive, &entry)
      if result == ARCHIVE_EOF { throw broken("it is not in the archive") }
      guard result >= ARCHIVE_WARN else { throw broken(words()) }
      if isSingleFile { break }
      let member = archive_entry_pathname(entry).map { String(cString: $0) } ?? ""
      if member.split(separator: "/").last ?? "" == name, archive_entry_size(entry) > 0 { break }
    }
    let file = try OpenFile(target.path)
    try file.truncate(to: 0)
    var hash = SHA256()
    var size: Int64 = 0
    let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 1 << 18, alignment: 16)
    defer { buffer.deallocate() }
    while true {
      let count = archive_read_data(archive, buffer.baseAddress, buffer.count)
      guard count >= 0 else { throw broken(words()) }
      if count == 0 { break }
      let bytes = UnsafeRawBufferPointer(rebasing: buffer[..<count])
      try file.write(bytes, at: size)
      hash.update(bytes)
      size += Int64(count)
    }
    try file.sync()
    return (hash.finishHex(), size)
  }
}
