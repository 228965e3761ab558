package import EaselModel

/// Creates a key pair for the copies of a site, and stores neither half.
package struct CreateBackupKey: SiteRequest {
  package static let kind = RequestKind<CreatedBackupKey>.read(.administrator)

  package init() {}
}

package struct CreatedBackupKey: Codable, Sendable {
  package var publicKey: BackupKey
  package var recoveryKey: SentSecret

  package init(publicKey: BackupKey, recoveryKey: SentSecret) {
    (self.publicKey, self.recoveryKey) = (publicKey, recoveryKey)
  }
}

package struct TestNotifications: CommandRequest {
  package static let kind = RequestKind<String>.change(.operator, audit: "test-notifications")
  package static let command = RequestCommand(
    path: ["site", "test-notify"], summary: "Send a test notice to each receiver of alerts", arguments: [])
}

/// Restores snapshots into a scratch etcd on the site's machine, and counts their objects.
package struct VerifyBackups: SiteRequest {
  package static let kind = RequestKind<[VerifiedBackup]>.read(.operator)
  /// Nil for the newest of each cluster.
  package var backup: String?
  /// A backup or a copy of a site, whose snapshots are verified instead of the site's own.
  package var file: String?
  package var passphrase: SentSecret?
  /// A content folder with etcd; nil for the site's.
  package var content: String?

  package init(backup: String?) { self.backup = backup }

  package var usesLocalFiles: Bool { file != nil || content != nil }
}

package struct VerifiedBackup: Codable, Sendable {
  package var kind = "VerifiedBackup"
  package var backup: String
  package var objects: Int
  /// By the first part of their keys below /registry: a resource, or an API group.
  package var resources: [String: Int]
  /// How many objects the backup's own keys have decrypted; nil from a site before 1.0.0.
  package var decrypted: Int?
  /// How many could not be read, because a key management service has their keys.
  package var externallyEncrypted: Int?

  package init(backup: String, resources: [String: Int]) {
    (self.backup, objects, self.resources) = (backup, resources.values.reduce(0, +), resources)
  }
}
