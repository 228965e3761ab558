import CSys
import EaselHostPlan
import EaselModel
import EaselProcess
import FoundationEssentials
import Glibc

/// An unconfirmed host key.
package struct HostKey: Codable, Sendable, Hashable {
  /// `ssh-ed25519` and the like.
  package var type: String
  /// `SHA256:...`, as ssh-keygen shows it.
  package var fingerprint: String
  /// The line for known_hosts.
  package var line: String

  /// Parses a line of known_hosts; nil for comments and invalid lines.
  package init?(knownHostsLine line: String) {
    let fields = line.split(separator: " ")
    guard fields.count >= 3, !line.hasPrefix("#"), !line.hasPrefix("@"),
      let key = Data(base64Encoded: String(fields[2]))
    else { return nil }
    type = String(fields[1])
    let digest = Data(SHA256.digest(key)).base64EncodedString()
    fingerprint = "SHA256:" + digest.prefix { $0 != "=" }
    self.line = line
  }
}

/// Fetches an unknown host key with the user's own ssh, so that jump hosts and proxies work. Does not log in and does
/// not trust the key.
package struct HostKeyScan: Sendable {
  package var settings: SSHSettings

  package init(_ settings: SSHSettings) { self.settings = settings }

  /// The keys that the host presents; at least one.
  package func scan(_ target: SSHTarget) async throws -> [HostKey] {
    try target.check()
    let folder = try TemporaryFolder()
    defer { folder.remove() }
    let file = "\(folder.path)/known_hosts"
    let options = [
      "BatchMode=yes", "PreferredAuthentications=none", "StrictHostKeyChecking=accept-new",
      "UserKnownHostsFile=\"\(file)\"", "GlobalKnownHostsFile=/dev/null", "HashKnownHosts=no", "UpdateHostKeys=no",
      "CheckHostIP=no", "ControlMaster=no", "ControlPath=none", "ConnectTimeout=\(settings.connectSeconds)",
      "ClearAllForwardings=yes", "PermitLocalCommand=no",
    ]
    var launch = ChildProcess.Launch(
      [settings.program, "-T"] + options.flatMap { ["-o", $0] } + target.selection + ["--", target.destination, "true"])
    launch.environment = SSHSettings.environment()
    let process = try await HostProcess(launch, host: target.host)
    let end = await process.finish(graceSeconds: Double(settings.connectSeconds) + 10)
    let keys = LocalFile.text(file).split(separator: "\n").compactMap { HostKey(knownHostsLine: String($0)) }
    guard keys.isEmpty else { return keys }
    throw HostFailure.classify(end.status, end.said).error(target.host, HostFailure.summary(end.said))
  }

  /// Stores confirmed keys in the site's known_hosts, replacing older keys of the same host and type.
  package func trust(_ keys: [HostKey]) throws {
    let new = keys.map { key in (key, key.line.split(separator: " ").prefix(2)) }
    try change { lines in
      lines.removeAll { line in new.contains { line.split(separator: " ").prefix(2) == $0.1 } }
      lines += keys.map(\.line)
    }
  }

  /// Edits the site's file under a lock, because several hosts can be added at the same time.
  private func change(_ edit: (inout [String]) -> Void) throws {
    let path = settings.knownHosts + ".lock"
    let lock = try FileLock.acquire(open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0o600), path: path)
    defer { lock.release() }
    var lines = LocalFile.text(settings.knownHosts).split(separator: "\n").map(String.init)
    edit(&lines)
    try LocalFile.replace(settings.knownHosts, lines.isEmpty ? "" : lines.joined(separator: "\n") + "\n")
  }
}
