internal import CArchive
internal import EaselModel

/// Reads the regular files of a gzipped tar archive, in order and without holding them in memory.
package struct TarReader {
  /// Valid during the call that receives it.
  package struct Entry {
    package let path: String
    package let size: Int
    fileprivate let reader: TarReader

    package func read(_ sink: (UnsafeRawBufferPointer) throws -> Void) throws {
      let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 1 << 16, alignment: 16)
      defer { buffer.deallocate() }
      while case let count = archive_read_data(reader.archive, buffer.baseAddress, buffer.count), count != 0 {
        guard count > 0 else { throw reader.failure }
        try sink(UnsafeRawBufferPointer(rebasing: buffer[..<count]))
      }
    }

    package func bytes() throws -> [UInt8] {
      var bytes: [UInt8] = []
      try read { bytes += $0 }
      return bytes
    }
  }

  /// The sum of the files' sizes: what stops an archive that unpacks to far more than it has.
  package static let maxBytes = 256 << 20

  private let archive = archive_read_new()
  private let name: String
  private let limit: Int

  private init(name: String, limit: Int = maxBytes) { (self.name, self.limit) = (name, limit) }

  package static func read(_ bytes: [UInt8], named name: String, _ body: (Entry) throws -> Void) throws {
    try bytes.withUnsafeBytes { bytes in
      try TarReader(name: name).read({ archive_read_open_memory($0, bytes.baseAddress, bytes.count) }, body)
    }
  }

  package static func read(file: String, named name: String, limit: Int = maxBytes, _ body: (Entry) throws -> Void)
    throws
  {
    try TarReader(name: name, limit: limit).read({ archive_read_open_filename($0, file, 1 << 16) }, body)
  }

  /// The bytes of one gzipped file.
  package static func decompress(_ bytes: [UInt8], named name: String) throws -> [UInt8] {
    var result: [UInt8] = []
    let reader = TarReader(name: name)
    archive_read_support_format_raw(reader.archive)
    try bytes.withUnsafeBytes { bytes in
      try reader.read({ archive_read_open_memory($0, bytes.baseAddress, bytes.count) }) { entry in
        try entry.read { block in
          guard block.count <= maxBytes - result.count else { throw reader.tooLarge }
          result += block
        }
      }
    }
    return result
  }

  private func read(_ open: (OpaquePointer?) -> Int32, _ body: (Entry) throws -> Void) throws {
    defer { archive_read_free(archive) }
    archive_read_support_filter_gzip(archive)
    archive_read_support_format_tar(archive)
    guard open(archive) == ARCHIVE_OK else { throw failure }
    var (header, total) = (OpaquePointer?.none, 0)
    while case let result = archive_read_next_header(archive, &header), result != ARCHIVE_EOF {
      guard result >= ARCHIVE_WARN else { throw failure }
      guard archive_entry_filetype(header) == TarBuilder.regularFile else { continue }
      let size = Int(clamping: archive_entry_size(header))
      guard size <= limit - total else { throw tooLarge }
      total += size
      let path = (archive_entry_pathname(header) ?? archive_entry_pathname_utf8(header)).map { String(cString: $0) }
      try body(Entry(path: path ?? "", size: size, reader: self))
    }
  }

  private var tooLarge: EaselError {
    EaselError(.usage, .tooLarge, "\(name) unpacks to more than \(limit >> 20) MiB")
  }

  private var failure: EaselError {
    let reason = archive_error_string(archive).map { String(cString: $0) } ?? "it cannot be read"
    return EaselError(.usage, .archiveInvalid, "\(name) is damaged, or no gzipped tar archive: \(reason)")
  }
}
