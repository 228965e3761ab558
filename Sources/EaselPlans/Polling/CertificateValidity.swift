package import EaselModel
internal import FoundationEssentials

/// The validity of an X.509 certificate (RFC 5280, section 4.1). Nothing else is read or verified, which spares the program
/// OpenSSL's X.509 code.
package struct CertificateValidity: Equatable {
  package let notBefore: Timestamp
  package let notAfter: Timestamp

  /// - Parameter text: base64 of DER, or of PEM as in a kubeconfig.
  package init?(base64 text: Substring) {
    guard var bytes = Data(base64Encoded: String(text)).map(Array.init) else { return nil }
    if bytes.starts(with: "-----".utf8) {
      let lines = String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isNewline)
      bytes = Data(base64Encoded: lines.dropFirst().prefix { !$0.hasPrefix("-----") }.joined()).map(Array.init) ?? []
    }
    self.init(der: bytes)
  }

  init?(der: [UInt8]) {
    var rest = der[...]
    guard var certificate = Self.element(&rest)?.body, var fields = Self.element(&certificate)?.body else { return nil }
    // The optional version, then serial number, signature algorithm and issuer.
    for _ in 0..<(fields.first == 0xa0 ? 4 : 3) { _ = Self.element(&fields) }
    guard var validity = Self.element(&fields)?.body, let start = Self.time(&validity), let end = Self.time(&validity)
    else { return nil }
    (notBefore, notAfter) = (start, end)
  }

  /// Removes one element from the front; everything if it is invalid.
  static func element(_ bytes: inout ArraySlice<UInt8>) -> (tag: UInt8, body: ArraySlice<UInt8>)? {
    var rest = bytes
    bytes = []
    guard let tag = rest.popFirst(), let first = rest.popFirst() else { return nil }
    var length = Int(first)
    if first >= 0x80 {
      let count = Int(first & 0x7f)
      guard (1...3).contains(count) else { return nil }
      length = rest.prefix(count).reduce(0) { $0 << 8 | Int($1) }
      rest = rest.dropFirst(count)
    }
    guard length <= rest.count else { return nil }
    bytes = rest.dropFirst(length)
    return (tag, rest.prefix(length))
  }

  /// A UTCTime has two digits for the years 1950 to 2049; a GeneralizedTime has four.
  private static func time(_ bytes: inout ArraySlice<UInt8>) -> Timestamp? {
    guard let (tag, body) = element(&bytes), let first = body.first else { return nil }
    let digits = (tag == 0x17 ? Array((first >= UInt8(ascii: "5") ? "19" : "20").utf8) : []) + body
    guard digits.count == 15 else { return nil }
    func part(_ range: Range<Int>) -> String { String(decoding: digits[range], as: UTF8.self) }
    return Timestamp("\(part(0..<4))-\(part(4..<6))-\(part(6..<8))T\(part(8..<10)):\(part(10..<12)):\(part(12..<15))")
  }
}
