internal import CSodium
internal import EaselModel
internal import FoundationEssentials

/// Keys and signatures in minisign's format (jedisct1.github.io/minisign), compatible with minisign itself.
package enum Minisign {
  package struct PublicKey: Sendable, Hashable {
    var number: [UInt8]
    var key: [UInt8]

    /// The key id as minisign prints it, in hexadecimal.
    package var id: String { Minisign.name(of: number) }

    /// The key as text: `RW...`.
    package var text: String { Data(Array("Ed".utf8) + number + key).base64EncodedString() }

    /// Parses a key file, or the key's line.
    package init(_ text: String) throws {
      let line = text.split(whereSeparator: \.isNewline).last { !$0.trimmed.isEmpty }.map(\.trimmed) ?? ""
      let bytes = Data(base64Encoded: line).map(Array.init) ?? []
      guard bytes.count == 42, bytes.starts(with: "Ed".utf8) else {
        throw EaselError(
          .usage, .invalidKey, "this is not a public key of minisign or Easel",
          advice: "use the .pub file, or its line that starts with RW")
      }
      (number, key) = (Array(bytes[2..<10]), Array(bytes[10...]))
    }

    init(number: [UInt8], key: [UInt8]) { (self.number, self.key) = (number, key) }

    /// The file for `minisign -p`.
    package var file: String { "untrusted comment: minisign public key \(id)\n\(text)\n" }
  }

  /// The key id in a signature.
  static func signer(of signature: String) -> [UInt8]? {
    (try? Signature(signature))?.number
  }

  static func name(of number: [UInt8]) -> String {
    String(number.reversed().reduce(UInt64(0)) { $0 << 8 | UInt64($1) }, radix: 16).uppercased()
  }

  /// Checks a signature.
  ///
  /// - Returns: its trusted comment.
  /// - Throws: `SignatureInvalid`, with the reason.
  package static func verify(_ message: [UInt8], signature text: String, key: PublicKey) throws -> String {
    let signature = try Signature(text)
    guard signature.number == key.number else {
      throw invalid("it was made with a key other than \(key.id)")
    }
    let signed = signature.isHashed ? blake2b(message) : message
    guard crypto_sign_verify_detached(signature.bytes, signed, UInt64(signed.count), key.key) == 0 else {
      throw invalid("the file was changed after it was signed")
    }
    let all = signature.bytes + Array(signature.comment.utf8)
    guard crypto_sign_verify_detached(signature.global, all, UInt64(all.count), key.key) == 0 else {
      throw invalid("its trusted comment was changed")
    }
    return signature.comment
  }

  static func blake2b(_ message: [UInt8]) -> [UInt8] {
    var hash = [UInt8](repeating: 0, count: 64)
    _ = crypto_generichash(&hash, hash.count, message, UInt64(message.count), nil, 0)
    return hash
  }

  fileprivate static func invalid(_ why: String) -> EaselError {
    EaselError(
      .refused, .signatureInvalid, "checking the signature: \(why)",
      advice:
        "copy the content again from where it was signed, or trust the other key: \(easel: "content trust add FILE")")
  }

  /// The four lines of a signature file.
  private struct Signature {
    var number: [UInt8]
    /// Whether the signature covers a digest of the file instead of the file.
    var isHashed: Bool
    var bytes: [UInt8]
    var comment: String
    var global: [UInt8]

    init(_ text: String) throws {
      let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).map(String.init)
      let prefix = "trusted comment: "
      guard lines.count >= 4, let head = Data(base64Encoded: lines[1]).map(Array.init), head.count == 74,
        head[0] == UInt8(ascii: "E"), [UInt8(ascii: "D"), UInt8(ascii: "d")].contains(head[1]),
        lines[2].hasPrefix(prefix), let global = Data(base64Encoded: lines[3]).map(Array.init), global.count == 64
      else { throw invalid("it is not in minisign's format") }
      isHashed = head[1] == UInt8(ascii: "D")
      (number, bytes) = (Array(head[2..<10]), Array(head[10...]))
      (comment, self.global) = (String(lines[2].dropFirst(prefix.count)), global)
    }
  }
}
