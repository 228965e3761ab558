import CSodium
import FoundationEssentials

/// Git's SSH signatures (OpenSSH's PROTOCOL.sshsig) and libsodium's sealed boxes. A process for each of 10,000 reports would take minutes.
extension Ed25519Key {
  private static func field(_ text: String) -> [UInt8] { string(Array(text.utf8)) }
  private static let parameters = field("git") + field("") + field("sha512")

  private static func signedData(_ message: [UInt8]) -> [UInt8] {
    var hash = [UInt8](repeating: 0, count: 64)
    crypto_hash_sha512(&hash, message, UInt64(message.count))
    return Array("SSHSIG".utf8) + parameters + string(hash)
  }

  private static func envelope(_ signature: [UInt8], by key: [UInt8]) -> [UInt8] {
    let parts = [
      Array("SSHSIG".utf8), [0, 0, 0, 1], string(field("ssh-ed25519") + string(key)), parameters,
      string(field("ssh-ed25519") + string(signature)),
    ]
    return Array(parts.joined())
  }

  private static func bytes(of publicKey: String) -> [UInt8]? {
    guard sodium_init() >= 0, let blob = Data(base64Encoded: publicKey), case let key = Array(blob.suffix(32)) else {
      return nil
    }
    return Array(blob) == field("ssh-ed25519") + string(key) ? key : nil
  }

  /// What `ssh-keygen -Y sign -n git` writes between its first and its last line.
  package func signature(of message: [UInt8]) -> String {
    var signature = [UInt8](repeating: 0, count: 64)
    let data = Self.signedData(message)
    crypto_sign_detached(&signature, nil, data, UInt64(data.count), secretBytes)
    return Data(Self.envelope(signature, by: publicBytes)).base64EncodedString()
  }

  package static func isSignature(_ text: String, of message: [UInt8], by publicKey: String) -> Bool {
    guard let key = bytes(of: publicKey), let blob = Data(base64Encoded: text) else { return false }
    let (signature, data) = (Array(blob.suffix(64)), signedData(message))
    return Array(blob) == envelope(signature, by: key)
      && crypto_sign_verify_detached(signature, data, UInt64(data.count), key) == 0
  }

  /// In base64; nil if that is no Ed25519 key.
  package static func seal(_ value: [UInt8], for publicKey: String) -> String? {
    var (curve, sealed) = (
      [UInt8](repeating: 0, count: 32), [UInt8](repeating: 0, count: value.count + crypto_box_sealbytes())
    )
    guard let key = bytes(of: publicKey), crypto_sign_ed25519_pk_to_curve25519(&curve, key) == 0,
      crypto_box_seal(&sealed, value, UInt64(value.count), curve) == 0
    else { return nil }
    return Data(sealed).base64EncodedString()
  }

  /// Nil if it was sealed for another key.
  package func open(_ text: String) -> [UInt8]? {
    guard let sealed = Data(base64Encoded: text).map(Array.init), sealed.count >= crypto_box_sealbytes() else {
      return nil
    }
    var (curve, secret, value) = (publicBytes, publicBytes, Array(sealed.dropFirst(crypto_box_sealbytes())))
    guard crypto_sign_ed25519_pk_to_curve25519(&curve, publicBytes) == 0,
      crypto_sign_ed25519_sk_to_curve25519(&secret, secretBytes) == 0
    else { return nil }
    return crypto_box_seal_open(&value, sealed, UInt64(sealed.count), curve, secret) == 0 ? value : nil
  }
}
