package import EaselAgentProtocol
package import EaselModel
internal import Glibc
internal import Synchronization

/// The first frame of `easel serve`.
package struct Greeting: Codable, Sendable {
  /// Raised only for a change that the other side cannot ignore. New requests and fields need none.
  package var version = 1
  /// The oldest version that this side still speaks.
  package var oldestVersion = 1
  package var build = Build.current
  package var hasSite: Bool

  package init(hasSite: Bool) { self.hasSite = hasSite }
}

/// The first frame of a client.
package struct Hello: Codable, Sendable {
  package var build: Build?
  package var options: SessionOptions
}

/// One line between a client and `easel serve`: a number, a word and JSON, separated by blanks. See docs/internals/site-api.md.
package struct Frame: Sendable {
  /// The request that it belongs to; 0 for none.
  package var id: Int
  package var word: String
  package var body: ArraySlice<UInt8>
  /// The line was longer than the limit, and its body was dropped.
  package var isOversized = false

  package func decode<T: Decodable>(_ type: T.Type) throws -> T {
    try body.withUnsafeBytes { try JSONReader(texts: 256).decode(type, from: $0) }
  }
}

/// Frames on a pair of descriptors, which it does not own. All calls block. Any thread can write; one reads.
package final class FrameChannel: Sendable {
  private let input: Int32
  private let output: Mutex<Int32>
  private let buffer = Mutex<[UInt8]>([])

  package init(input: Int32, output: Int32) {
    self.input = input
    self.output = Mutex(output)
  }

  /// - Returns: false if the other side is gone.
  @discardableResult
  package func write(_ id: Int, _ word: String, _ body: some Encodable, onNewLine: Bool = false) throws -> Bool {
    let bytes = Array("\(onNewLine ? "\n" : "")\(id) \(word) ".utf8) + (try JSONWriter.encode(body)) + [10]
    return output.withLock { Self.write(bytes[...], to: $0) }
  }

  package static func write(_ bytes: ArraySlice<UInt8>, to descriptor: Int32) -> Bool {
    var rest = bytes
    while !rest.isEmpty {
      let count = rest.withUnsafeBytes { Glibc.write(descriptor, $0.baseAddress, $0.count) }
      if count > 0 { rest = rest.dropFirst(count) } else if errno != EINTR { return false }
    }
    return true
  }

  /// Writes nothing from now on, so that the owner can close the descriptor.
  package func endOutput() { output.withLock { $0 = -1 } }

  /// The next line; nil at the end of the input. One that is no frame has the id 0 and an empty word.
  ///
  /// - Parameter limit: bytes. No more than this is kept in memory.
  package func read(limit: Int) -> Frame? {
    buffer.withLock { rest in
      var (line, isOversized) = ([UInt8](), false)
      while true {
        let end = rest.firstIndex(of: 10)
        if !isOversized { line += rest[..<(end ?? rest.count)] }
        if line.count > limit { (line, isOversized) = (Array(line.prefix(100)), true) }
        if let end {
          rest.removeSubrange(...end)
          break
        }
        rest = [UInt8](repeating: 0, count: 65_536)
        var count = 0
        repeat { count = Glibc.read(input, &rest, rest.count) } while count < 0 && errno == EINTR
        rest.removeLast(rest.count - max(0, count))
        if count <= 0 { return nil }
      }
      let parts = line.split(separator: 32, maxSplits: 2)
      guard parts.count == 3, let id = Int(String(decoding: parts[0].prefix(21), as: UTF8.self)) else {
        return Frame(id: 0, word: "", body: line[...], isOversized: isOversized)
      }
      return Frame(
        id: id, word: String(decoding: parts[1].prefix(64), as: UTF8.self), body: parts[2], isOversized: isOversized)
    }
  }
}

extension JSON {
  /// The path of a field with a value that `known` lacks: what a release has dropped when it decoded and encoded this.
  package func fieldMissing(from known: JSON) -> String? {
    if let array { return zip(array, known.array ?? []).lazy.compactMap { $0.fieldMissing(from: $1) }.first }
    for (name, value) in (object ?? [:]).sorted(by: { $0.key < $1.key })
    where ![.null, false, "", [], [:]].contains(value) {
      if known[name] == .null { return name }
      if let path = value.fieldMissing(from: known[name]) { return "\(name).\(path)" }
    }
    return nil
  }
}
