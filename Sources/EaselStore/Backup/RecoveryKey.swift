import CSodium
import EaselModel

/// The secret from which the key pair for the copies of a site is derived. It is short enough to be typed at a box, in place of a passphrase.
package struct RecoveryKey {
  /// Crockford's base 32.
  private static let alphabet = Array("0123456789ABCDEFGHJKMNPQRSTVWXYZ")

  package let publicKey: BackupKey
  private var secretKey = [UInt8](repeating: 0, count: Int(crypto_box_secretkeybytes()))

  /// 160 random bits, in eight groups.
  package static func generate() throws -> Secret {
    try Keys.startSodium()
    return Secret(
      (0..<8).map { _ in String((0..<4).map { _ in alphabet[Int(randombytes_uniform(32))] }) }.joined(separator: "-"))
  }

  /// Ignores case, separators, and the difference between letters and digits that look alike.
  package init(_ typed: Secret) throws {
    try Keys.startSodium()
    let text = Array(
      String(
        typed.text.uppercased().map { $0 == "O" ? "0" : "IL".contains($0) ? "1" : $0 }.filter(Self.alphabet.contains)
      ).utf8)
    var (seed, bytes) = (secretKey, secretKey)
    crypto_generichash(&seed, seed.count, text, UInt64(text.count), nil, 0)
    crypto_box_seed_keypair(&bytes, &secretKey, seed)
    publicKey = BackupKey(bytes: bytes)
  }

  /// Nil if it was sealed for another key.
  func open(_ sealed: [UInt8]) -> [UInt8]? {
    var opened = [UInt8](repeating: 0, count: sealed.count - Int(crypto_box_sealbytes()))
    return crypto_box_seal_open(&opened, sealed, UInt64(sealed.count), publicKey.bytes, secretKey) == 0 ? opened : nil
  }
}
