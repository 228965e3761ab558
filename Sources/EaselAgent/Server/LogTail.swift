/// The last complete lines of an open log file.
struct LogTail {
  /// The maximum number of bytes read from the end of a file.
  static let maximumBytes: Int64 = 4 << 20

  var lines: [String]
  /// The offset after the last complete line. An incomplete line is returned when it is complete.
  var end: Int64

  /// - Parameter offset: where the last read ended; a file that is now shorter is read from its beginning.
  init(_ fd: Int32, _ path: String, from offset: Int64, size: Int64, count: Int) throws {
    let begin = offset >= 0 && offset <= size ? offset : 0
    let start = max(begin, size - Self.maximumBytes)
    var bytes = try Files.read(fd, path, from: start, to: size)
    let whole = bytes.lastIndex(of: 10).map { $0 + 1 } ?? 0
    bytes.removeSubrange(whole...)
    if start > begin, let first = bytes.firstIndex(of: 10) { bytes.removeSubrange(...first) }
    lines = Self.lines(bytes, count)
    end = start + Int64(whole)
  }

  static func lines(_ bytes: [UInt8], _ count: Int) -> [String] {
    bytes.split(separator: 10).suffix(count).map { OutputLines.text(Array($0), dropped: 0) }
  }
}
