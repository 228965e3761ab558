/// Where copies of the site go.
package struct BackupTarget: TextCodable, Sendable, Hashable {
  package enum Location: Sendable, Hashable {
    case folder(String)
    case stick(label: String)
    /// `hostKey` is a fingerprint, for a server that is in no known_hosts file.
    case ssh(user: String?, host: String, port: Int?, path: String, hostKey: String?)
    case controlPlanes
    /// `REMOTE:PATH`.
    case rclone(String)
  }

  package static let expectedText =
    "an absolute folder, stick:LABEL, ssh://USER@HOST/FOLDER, control-planes or rclone:REMOTE:FOLDER"

  package static let mayContainSecret = true

  package let location: Location
  package let description: String

  package init?(_ text: String) {
    guard !text.unicodeScalars.contains(where: \.drivesTerminals), let location = Self.parse(text) else { return nil }
    (self.location, description) = (location, text)
  }

  /// The same for all spellings of a folder, except those through a link or `..`.
  var normalizedLocation: Location {
    guard case .folder(let path) = location else { return location }
    return .folder("/" + path.split(separator: "/").filter { $0 != "." }.joined(separator: "/"))
  }

  private static func parse(_ text: String) -> Location? {
    let rest = String(text.drop { $0 != ":" }.dropFirst())
    if text.hasPrefix("/") { return .folder(text) }
    if text == "control-planes" { return .controlPlanes }
    if text.hasPrefix("stick:"), !rest.isEmpty { return .stick(label: rest) }
    // rclone also takes options in place of a name. They could hold a password, which viewers would see.
    if text.hasPrefix("rclone:"), rest.wholeMatch(of: #/\w[\w.+@ -]*:.*/#) != nil { return .rclone(rest) }
    guard
      let match = text.wholeMatch(
        of: #/ssh://(?:(\w[\w.-]*)@)?(\w[\w.-]*)(?::([0-9]{1,5}))?(/[^#]*)(?:#(SHA256:[A-Za-z0-9+/]{43}))?/#),
      case let port = match.3.flatMap({ Int($0) }), (1...65_535).contains(port ?? 22)
    else { return nil }
    return .ssh(
      user: match.1.map(String.init), host: String(match.2), port: port, path: String(match.4),
      hostKey: match.5.map(String.init))
  }
}

/// The public key to which copies of a site are encrypted: X25519, in hexadecimal.
package struct BackupKey: TextCodable, Sendable, Hashable {
  package static let expectedText = "a public key of 72 hexadecimal digits, copied exactly from another site"
  /// The recovery key is easily mistaken for it.
  package static let mayContainSecret = true

  package let bytes: [UInt8]

  package init(bytes: [UInt8]) { self.bytes = bytes }

  package init?(_ text: String) {
    let digits = text.compactMap(\.hexDigitValue)
    guard digits.count == 72 else { return nil }
    bytes = (0..<32).map { UInt8(digits[2 * $0] << 4 | digits[2 * $0 + 1]) }
    guard description == text else { return nil }
  }

  /// It ends in a checksum: nobody could read what was encrypted to a mistyped key.
  package var description: String {
    let digits = bytes.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
    return digits + UID("").derived(digits).text.suffix(8)
  }
}
