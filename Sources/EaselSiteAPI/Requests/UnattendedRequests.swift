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
