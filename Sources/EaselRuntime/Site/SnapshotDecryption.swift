import CLibcrypto
import CSodium
import EaselModel
import EaselYAML
import FoundationEssentials

/// Decrypts the current version of each encrypted object in a snapshot, as an API server would.
package struct SnapshotDecryption {
  private enum Outcome: Equatable {
    case notEncrypted, decrypted, external
    /// With the provider and the name of the key that it needs.
    case failed(String)
  }

  static let marker = Array("k8s:enc:".utf8)

  package private(set) var decrypted = 0
  /// Those whose keys only a key management service has.
  package private(set) var external = 0
  /// A clause for each key that is missing or wrong.
  private(set) var problems: [String] = []

  init() {}

  init(_ snapshot: SnapshotReader, keys: [EncryptionConfiguration.Key]) throws {
    var latest: [String: (revision: UInt64, outcome: Outcome)] = [:]
    try snapshot.forEachRevision { revision in
      guard revision.number >= latest[revision.key]?.revision ?? 0 else { return }
      latest[revision.key] = (revision.number, try Self.outcome(of: revision.value ?? [], at: revision.key, keys))
    }
    decrypted = latest.values.count { $0.outcome == .decrypted }
    external = latest.values.count { $0.outcome == .external }
    var failed: [String: Int] = [:]
    for case .failed(let name) in latest.values.map(\.outcome) { failed[name, default: 0] += 1 }
    problems = failed.sorted(by: <).prefix(5).map {
      "its keys do not decrypt what was written with \($0) (objects: \($1))"
    }
  }

  /// A value begins with `k8s:enc:PROVIDER:v1:KEY:`.
  private static func outcome(of value: ArraySlice<UInt8>, at path: String, _ keys: [EncryptionConfiguration.Key])
    throws -> Outcome
  {
    guard value.starts(with: marker) else { return .notEncrypted }
    let rest = value.dropFirst(marker.count)
    guard !rest.starts(with: "kms:".utf8) else { return .external }
    for key in keys {
      let prefix = "\(key.provider):v1:\(key.name):".utf8
      guard rest.starts(with: prefix) else { continue }
      if try decrypts(Array(rest.dropFirst(prefix.count)), at: path, with: key) { return .decrypted }
    }
    let name = rest.prefix(100).split(separator: UInt8(ascii: ":")).prefix(3).joined(separator: ":".utf8)
    return .failed(String(decoding: name.filter { (32..<127).contains($0) }, as: UTF8.self))
  }

  /// Each provider puts its nonce or IV first.
  private static func decrypts(_ bytes: [UInt8], at path: String, with key: EncryptionConfiguration.Key) throws -> Bool
  {
    let secret = Array(Data(base64Encoded: key.secret.filter { !$0.isNewline }) ?? Data())
    guard [16, 24, 32].contains(secret.count), bytes.count >= 32 else { return false }
    var plain = [UInt8](repeating: 0, count: bytes.count + 16)
    guard key.provider != "secretbox" else {
      let box = Array(bytes.dropFirst(24))
      return secret.count == 32 && sodium_init() >= 0
        && crypto_secretbox_open_easy(&plain, box, UInt64(box.count), bytes, secret) == 0
    }
    let isGCM = key.provider == "aesgcm"
    let body = Array(isGCM ? bytes.dropFirst(12).dropLast(16) : bytes.dropFirst(16))
    let tag: [UInt8]? = isGCM ? Array(bytes.suffix(16)) : nil
    let cipher = "AES-\(secret.count * 8)-\(isGCM ? "GCM" : "CBC")"
    var size: Int32 = 0
    if let problem = clibcrypto_decrypt(
      cipher, secret, bytes, body, Int32(clamping: body.count), tag, path, &plain, &size)
    {
      throw EaselError(.failed, .toolMissing, "decrypting a backup's Secrets: \(String(cString: problem))")
    }
    // CBC authenticates nothing, so the result must begin as protobuf, JSON or CBOR does.
    let beginnings: [[UInt8]] = [Array("k8s\0".utf8), Array("{\"".utf8), [0xd9, 0xd9, 0xf7]]
    return size >= 0 && beginnings.contains { plain.starts(with: $0) }
  }
}
