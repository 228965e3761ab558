import EaselModel
import Glibc

/// Reads a file of Kubernetes objects of any size, one document at a time. Like kubectl, it splits the file at lines with `---`,
/// and takes JSON objects one after another.
package struct DocumentStream {
  private let file: String
  private var buffer: [UInt8] = []
  /// The start of the first line in `buffer` that is not complete.
  private var scanned = 0
  /// The lines in the file of the start of `buffer`, and of `scanned`.
  private var firstLine = 1
  private var line = 1
  private var followsDirective = false

  package init(file: String) { self.file = file }

  /// Reads UTF-8 text that is in memory.
  package static func read(_ bytes: some Collection<UInt8>, file: String, _ body: (YAMLDocument) throws -> Void) throws
  {
    var stream = DocumentStream(file: file)
    var rest = bytes[...]
    while !rest.isEmpty {
      try stream.add(rest.prefix(1 << 16), body)
      rest = rest.dropFirst(1 << 16)
    }
    try stream.finish(body)
  }

  package mutating func add(_ bytes: some Collection<UInt8>, _ body: (YAMLDocument) throws -> Void) throws {
    buffer += bytes
    var start = 0
    while let end = endOfLine() {
      if scanned > start, !followsDirective, isSeparator(buffer[scanned...end]) {
        try emit(Array(buffer[start..<scanned]), body)
        (start, firstLine) = (scanned, line)
      }
      followsDirective = buffer[scanned] == UInt8(ascii: "%")
      (scanned, line) = (end + 1, line + 1)
    }
    buffer.removeFirst(start)
    scanned -= start
    if buffer.count > YAMLReader.mostBytes { throw tooLarge }
  }

  package mutating func finish(_ body: (YAMLDocument) throws -> Void) throws { try emit(buffer, body) }

  private func endOfLine() -> Int? {
    buffer.withUnsafeBytes { bytes in
      guard let base = bytes.baseAddress, let found = memchr(base + scanned, 10, bytes.count - scanned) else {
        return nil
      }
      return UnsafeRawPointer(found) - base
    }
  }

  private func isSeparator(_ line: ArraySlice<UInt8>) -> Bool {
    let start = line.startIndex
    return line.count > 3 && line[start] == 45 && line[start + 1] == 45 && line[start + 2] == 45
      && line[start + 3] <= 32
  }

  private var tooLarge: EaselError {
    EaselError(
      .usage, .tooLarge, "a document has more than \(YAMLReader.mostBytes >> 20) MiB",
      advice: "separate its objects with lines of ---", file: file, line: firstLine)
  }

  private func emit(_ bytes: [UInt8], _ body: (YAMLDocument) throws -> Void) throws {
    guard bytes.count <= YAMLReader.mostBytes else { throw tooLarge }
    let documents: [YAMLDocument]
    do { documents = try parse(bytes, at: firstLine) } catch {
      let objects = Self.jsonObjects(in: bytes)
      guard objects.count > 1 else { throw error }
      documents = try objects.flatMap { try parse(Array($0.bytes), at: firstLine + $0.line) }
    }
    try documents.forEach(body)
  }

  private func parse(_ bytes: [UInt8], at line: Int) throws -> [YAMLDocument] {
    try YAMLReader.documents(bytes: bytes, file: file, dialect: .kubernetes, firstLine: line)
  }

  /// Empty unless the text consists of JSON objects and white space.
  private static func jsonObjects(in bytes: [UInt8]) -> [(bytes: ArraySlice<UInt8>, line: Int)] {
    var objects: [(bytes: ArraySlice<UInt8>, line: Int)] = []
    var (depth, line, start, isInText, isEscaped) = (0, 0, (index: 0, line: 0), false, false)
    for (index, byte) in bytes.enumerated() {
      if byte == 10 { line += 1 }
      if isInText {
        isInText = isEscaped || byte != UInt8(ascii: "\"")
        isEscaped = !isEscaped && byte == UInt8(ascii: "\\")
      } else if byte == UInt8(ascii: "{") {
        if depth == 0 { start = (index, line) }
        depth += 1
      } else if depth == 0 {
        if byte > 32 { return [] }
      } else if byte == UInt8(ascii: "}") {
        depth -= 1
        if depth == 0 { objects.append((bytes[start.index...index], start.line)) }
      } else {
        isInText = byte == UInt8(ascii: "\"")
      }
    }
    return depth == 0 ? objects : []
  }
}
