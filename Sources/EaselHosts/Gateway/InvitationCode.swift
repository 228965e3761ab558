import EaselHostPlan
import EaselModel
import FoundationEssentials

/// What a person types on a box: `[USER@]ADDRESS[:PORT]/XXXX-XXXX-...`. Its 28 characters, in Crockford's base 32, are a secret of
/// 80 bits, and 60 bits of the digest of the site's host key.
package struct InvitationCode: Sendable, Hashable, CustomStringConvertible {
  package var user = "root"
  package var address: String
  package var port = Gateway.defaultPort
  /// Digits of 5 bits.
  var secret: [UInt8]
  var siteDigest: UInt64

  private static let alphabet = Array("0123456789ABCDEFGHJKMNPQRSTVWXYZ")

  init(user: String, address: String, port: Int, siteKey: String) {
    (self.user, self.address, self.port) = (user, address, port)
    secret = (0..<16).map { _ in UInt8.random(in: 0..<32) }
    siteDigest = UInt64(SHA256.hex(siteKey.utf8).prefix(15), radix: 16) ?? 0
  }

  /// Ignores case, spaces and dashes, and reads O as 0, I and L as 1.
  ///
  /// - Throws: `InvalidCode` (usage).
  package init(_ text: String) throws {
    func invalid(_ why: String) -> EaselError {
      EaselError(.usage, .invalidCode, why, advice: "type the whole code that easel host invite shows")
    }
    let halves = text.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
    guard halves.count == 2 else { throw invalid("the code starts with the site's address and a /") }
    var place = halves[0].filter { !$0.isWhitespace }
    if let sign = place.lastIndex(of: "@") {
      (user, place) = (String(place[..<sign]), String(place[sign...].dropFirst()))
    }
    if let sign = place.lastIndex(of: ":") {
      (port, place) = (Int(place[sign...].dropFirst()) ?? 0, String(place[..<sign]))
    }
    address = place
    guard Self.isWord(user), Self.isWord(address), (1...65_535).contains(port) else {
      throw invalid("the part before the / is not an address")
    }
    let digits = try halves[1].uppercased().filter { $0 != "-" && !$0.isWhitespace }.map { letter in
      let meant: Character = letter == "O" ? "0" : letter == "I" || letter == "L" ? "1" : letter
      guard let digit = Self.alphabet.firstIndex(of: meant) else { throw invalid("a code has no \"\(letter)\"") }
      return UInt8(digit)
    }
    guard digits.count == 28 else { throw invalid("the code has \(digits.count) characters after the /, not 28") }
    secret = Array(digits[..<16])
    siteDigest = digits[16...].reduce(0) { $0 << 5 | UInt64($1) }
  }

  /// Whether a user or an address is one word for ssh and for a shell.
  static func isWord(_ text: String) -> Bool {
    !text.isEmpty && !text.hasPrefix("-")
      && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "._-".contains($0)) }
  }

  package var description: String {
    let digits = secret + (0..<12).reversed().map { UInt8(siteDigest >> (5 * UInt64($0)) & 31) }
    let groups = stride(from: 0, to: 28, by: 4).map { String(digits[$0..<$0 + 4].map { Self.alphabet[Int($0)] }) }
    return (user == "root" ? "" : "\(user)@") + address + (port == Gateway.defaultPort ? "" : ":\(port)") + "/"
      + groups.joined(separator: "-")
  }

  package var key: Ed25519Key { Ed25519Key(from: secret, purpose: "invitation") }

  /// The file /etc/easel-join/site of a host.
  package var siteLine: String {
    let digest = String(siteDigest, radix: 16)
    return "\(user) \(address) \(port) \(String(repeating: "0", count: 15 - digest.count))\(digest)"
  }

  /// Makes any Linux join, as root. It has no single quotes, so that it can be put into them. A host that has joined
  /// keeps its files if the site refuses it.
  func script(siteKey: String) -> String {
    let options = "-oHostKeyAlias=easel-site -oUserKnownHostsFile=known_hosts -oIdentitiesOnly=yes -oBatchMode=yes"
    return [
      "umask 077", "mkdir -p /etc/easel-join/new", "cd /etc/easel-join/new", "echo \(siteLine) >site",
      "echo easel-site ssh-ed25519 \(siteKey) >known_hosts",
      "echo \(Data(key.privateFile.utf8).base64EncodedString()) | base64 -d >invitation",
      "ssh -nF /dev/null -i invitation \(options) -p \(port) \(user)@\(address) script >join", "mv * ..",
      "sh ../join install",
    ].joined(separator: "; ")
  }
}
