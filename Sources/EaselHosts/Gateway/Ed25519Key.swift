import CSodium
import EaselHostPlan
import FoundationEssentials

/// An SSH key that follows from a secret, which ssh-keygen cannot make.
package struct Ed25519Key: Sendable {
  private(set) var publicBytes = [UInt8](repeating: 0, count: 32)
  private(set) var secretBytes = [UInt8](repeating: 0, count: 64)

  /// - Parameter purpose: separates the keys of one secret.
  package init(from secret: [UInt8], purpose: String) {
    _ = sodium_init()
    _ = crypto_sign_seed_keypair(&publicBytes, &secretBytes, SHA256.digest(Array("easel \(purpose)\n".utf8) + secret))
  }

  /// As the second field of authorized_keys has it.
  package var publicKey: String { Data(blob).base64EncodedString() }

  /// The unencrypted format of OpenSSH's PROTOCOL.key.
  package var privateFile: String {
    var section = [0, 0, 0, 0, 0, 0, 0, 0] + blob + Self.string(secretBytes) + Self.string([])
    var padding: UInt8 = 1
    while section.count % 8 != 0 {
      section.append(padding)
      padding += 1
    }
    let none = Self.string(Array("none".utf8))
    let parts: [[UInt8]] = [
      Array("openssh-key-v1\0".utf8), none, none, Self.string([]), [0, 0, 0, 1], Self.string(blob),
      Self.string(section),
    ]
    let text = Data(parts.joined()).base64EncodedString(options: [.lineLength64Characters, .endLineWithLineFeed])
    return "-----BEGIN OPENSSH PRIVATE KEY-----\n\(text)\n-----END OPENSSH PRIVATE KEY-----\n"
  }

  var blob: [UInt8] { Self.string(Array("ssh-ed25519".utf8)) + Self.string(publicBytes) }

  static func string(_ bytes: [UInt8]) -> [UInt8] {
    [24, 16, 8, 0].map { UInt8(truncatingIfNeeded: bytes.count >> $0) } + bytes
  }
}
