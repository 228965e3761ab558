import CSys
import EaselModel
import EaselProcess
import FoundationEssentials
import Glibc

extension Files {
  static func linkTarget(_ path: String) -> String? {
    var buffer = [CChar](repeating: 0, count: 4096)
    let length = readlink(path, &buffer, buffer.count)
    return length < 0 ? nil : String(decoding: buffer.prefix(length).map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }

  /// Copies a file of any size, atomically.
  static func copy(_ source: String, to target: String, mode: UInt32) throws {
    let input = csys_open_read(source, true)
    guard input >= 0 else { throw SystemError("open \(source)") }
    defer { _ = close(input) }
    try replace(target, mode: mode) { output, path throws(SystemError) in
      while case let piece = try readPiece(input, source, 1 << 20), !piece.isEmpty { try write(output, piece, path) }
    }
  }

  /// Writes JSON that only root can read.
  static func save(_ value: some Encodable, to path: String) throws {
    let encoder = JSONEncoder()
    encoder.outputFormatting = .sortedKeys
    try replace(path, mode: 0o600, bytes: Array(try encoder.encode(value)))
  }

  /// Nil if the file is missing or malformed.
  static func load<Value: Decodable>(_ path: String) -> Value? {
    (try? read(path)).flatMap { try? Value(json: $0) }
  }
}
