import CSodium
import EaselModel

/// The name and the password of the repository in which restic keeps the volumes of one cluster.
///
/// The site must be able to write there, and the recovery key to read, although the site knows only the public half of that key. So the
/// password is the X25519 secret that two key pairs share: the recovery key's, and one that the site derives for the cluster. The public
/// half of the latter is in the repository's name. docs/reference/volumes.md computes the password with `openssl`.
package struct RepositoryKey: Sendable {
  /// `CLUSTER.PUBLIC-KEY`.
  package let name: String
  package let password: Secret

  /// - Parameter backupKey: nil for a site without one, whose repository only the site itself can open.
  package init(of cluster: ObjectReference, backupKey: BackupKey?, state: String) throws {
    try Keys.startSodium()
    let seal = try Keys(directory: StoreFolder(state, create: false)).seal()
    let purpose = Array("volumes \(cluster.uid) \(backupKey?.description ?? "")".utf8)
    var secretKey = [UInt8](repeating: 0, count: 32)
    var publicKey = secretKey
    var shared = secretKey
    crypto_generichash(&secretKey, secretKey.count, purpose, UInt64(purpose.count), seal, seal.count)
    crypto_scalarmult_base(&publicKey, secretKey)
    guard crypto_scalarmult(&shared, secretKey, backupKey?.bytes ?? publicKey) == 0 else {
      throw EaselError(.failed, .keyMissing, "the site's key for its copies is not a valid public key")
    }
    name = "\(cluster.name).\(Self.hex(publicKey))"
    password = Secret(Self.hex(shared))
  }

  private static func hex(_ bytes: [UInt8]) -> String {
    bytes.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
  }
}
