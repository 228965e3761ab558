/// Reads the text form of certificates (RFC 7468).
package enum PEM {
  /// The base64 of each certificate; text between them is ignored. Nil if there is none, one is damaged, or the text has a block of
  /// another kind, such as a key.
  package static func certificates(in text: String) -> [String]? {
    var found: [String] = []
    var open: String?
    for line in text.split(whereSeparator: \.isNewline).map(\.trimmed) {
      if line == "-----BEGIN CERTIFICATE-----", open == nil {
        open = ""
      } else if line == "-----END CERTIFICATE-----", let body = open, isCertificate(body) {
        found.append(body)
        open = nil
      } else if line.contains("-----BEGIN") || line.contains("-----END") {
        return nil
      } else {
        open? += line
      }
    }
    return open == nil && !found.isEmpty ? found : nil
  }

  /// The certificates alone, in lines of 64 characters.
  package static func text(of certificates: [String]) -> String {
    certificates.map { body in
      let lines = stride(from: 0, to: body.count, by: 64).map { "\(body.dropFirst($0).prefix(64))\n" }
      return "-----BEGIN CERTIFICATE-----\n\(lines.joined())-----END CERTIFICATE-----\n"
    }.joined()
  }

  private static let alphabet = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8)

  /// Base64 of a DER sequence whose header has the right length, so that a lost line is noticed.
  private static func isCertificate(_ body: String) -> Bool {
    let padding = body.utf8.reversed().prefix { $0 == UInt8(ascii: "=") }.count
    let digits = body.utf8.dropLast(padding).compactMap(alphabet.firstIndex)
    guard padding <= 2, digits.count + padding == body.utf8.count, body.utf8.count % 4 == 0, digits.count >= 8 else {
      return false
    }
    let header = digits.prefix(6).reduce(0) { $0 << 6 | $1 } >> 4
    let size = digits.count * 6 / 8
    return header >> 16 == 0x3082 && header & 0xffff == size - 4
      || header >> 16 == 0x3081 && header >> 8 & 0xff == size - 3
  }
}
