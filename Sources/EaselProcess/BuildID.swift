import CSys

/// The digest of this program that the linker has stored in it.
package enum BuildID {
  /// The first eight hexadecimal digits; `unknown` in a program without one.
  package static let current: String = {
    var bytes = [UInt8](repeating: 0, count: 4)
    guard csys_build_id(&bytes, bytes.count) == bytes.count else { return "unknown" }
    return digits(bytes)
  }()

  /// The same of a program that cannot run here; nil if it has none. Linkers put the note among the first bytes.
  package static func of(program: some Sequence<UInt8>) -> String? {
    let start = Array(program.prefix(1 << 16))
    // The note's type and its owner, which the digest follows.
    let mark: [UInt8] = [3, 0, 0, 0] + "GNU".utf8 + [0]
    return stride(from: 0, to: start.count - mark.count - 4, by: 4).first { start[$0...].starts(with: mark) }
      .map { digits(Array(start[($0 + mark.count)...].prefix(4))) }
  }

  private static func digits(_ bytes: [UInt8]) -> String {
    bytes.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
  }
}
