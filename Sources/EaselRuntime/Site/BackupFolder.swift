import EaselAgentProtocol
import EaselHostPlan
import EaselHosts
import EaselModel
import EaselStore
import FoundationEssentials
import Glibc

/// Where the backups of clusters lie once they have left their hosts: a folder for each, its files sealed with the site's key.
package struct BackupFolder: Sendable {
  /// Below the state directory.
  static let name = "backups"
  static let files = ["etcd.db", "pki.tar"]

  let directory: StateDirectory

  package init(directory: StateDirectory) { self.directory = directory }

  var folder: String { "\(directory.path)/\(Self.name)" }

  /// Brings a backup here from the host that made it.
  ///
  /// - Returns: its size in bytes.
  func take(_ name: String, from client: AgentClient, fence: Fence) async throws -> Int64 {
    try await take(name) { file, path in _ = try await FilePull(client, fence: fence).pull("\(name)/\(file)", to: path)
    }
  }

  /// - Parameter fetch: writes one of its files to a path.
  func take(_ name: String, _ fetch: (_ file: String, _ path: String) async throws -> Void) async throws -> Int64 {
    mkdir(folder, 0o700)
    mkdir("\(folder)/\(name)", 0o700)
    var size: Int64 = 0
    for file in Self.files {
      let path = "\(folder)/\(name)/\(file)"
      try await fetch(file, path)
      var status = stat()
      if stat(path, &status) == 0 { size += Int64(status.st_size) }
      try SealedCopy.seal(path, in: directory.path)
    }
    return size
  }

  func remove(_ name: String) { try? FileManager.default.removeItem(atPath: "\(folder)/\(name)") }
}
