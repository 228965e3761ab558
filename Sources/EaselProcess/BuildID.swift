import CSys

/// The digest of this program that the linker has stored in it.
package enum BuildID {
  /// The first eight hexadecimal digits; `unknown` in a program without one.
  package static let current: String = {
    var bytes = [UInt8](repeating: 0, count: 4)
    guard csys_build_id(&bytes, bytes.count) == bytes.count else { return "unknown" }
    return bytes.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
  }()
}
