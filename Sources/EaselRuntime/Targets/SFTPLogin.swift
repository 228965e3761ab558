import EaselHosts
import EaselModel
import EaselProcess

/// How the site logs in to the server of a target `ssh://`.
package struct SFTPLogin: Sendable {
  /// For `ssh` and `sftp`, with the destination at their end.
  package let arguments: [String]
  /// As the server takes it.
  package let folder: String

  /// Blocks.
  ///
  /// - Parameter hostKey: the fingerprint that the server must have; nil relies on the known_hosts files.
  package init(_ target: SSHTarget, folder: String, hostKey: String?, state: String) throws {
    let settings = SSHSettings(knownHosts: SSHSettings.knownHosts(inState: state), controlFolder: nil)
    if let hostKey {
      let keys = try blocking { try await HostKeyScan(settings).scan(target) }
      guard let key = keys.first(where: { $0.fingerprint == hostKey }) else {
        throw EaselError(
          .refused, .hostKeyDiffers, "\(target.host) presents the key \(keys[0].fingerprint), not \(hostKey)")
      }
      try HostKeyScan(settings).trust([key])
    }
    let key = try blocking { try await SiteKey.ensure(in: state) }
    // With a key on its command line, ssh no longer tries the user's default ones.
    let identities = [key.file, "~/.ssh/id_ed25519", "~/.ssh/id_ecdsa", "~/.ssh/id_rsa"].flatMap {
      ["-o", "IdentityFile=\"\($0)\""]
    }
    let login = [target.port.map { "Port=\($0)" }, target.user.map { "User=\($0)" }].compactMap(\.self).flatMap {
      ["-o", $0]
    }
    arguments = settings.options(target) + identities + login + ["--", target.destination]
    self.folder = folder.hasPrefix("/~") ? "." + folder.dropFirst(2) : folder
  }
}
