import EaselAppliance
import EaselHosts
import EaselModel
import EaselProcess
import EaselRuntime

/// A folder of a server, by `sftp`, which also works for accounts without a shell.
struct SFTPDestination: CopyDestination {
  private let command: [String]
  private let folder: String

  /// - Parameter hostKey: the fingerprint that the server must have; nil relies on the known_hosts files.
  init(_ target: SSHTarget, folder: String, hostKey: String?, state: String) throws {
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
    command = ["sftp", "-b", "-"] + settings.options(target) + identities + login + ["--", target.destination]
    self.folder = folder.hasPrefix("/~") ? "." + folder.dropFirst(2) : folder
  }

  @discardableResult
  private func run(_ lines: [String], timeoutSeconds: Double = 120) throws -> String {
    do {
      return try Program.run(
        command, input: (["cd \(Self.quote(folder))"] + lines).map { "@\($0)\n" }.joined(),
        timeoutSeconds: timeoutSeconds)
    } catch var error as EaselError {
      if error.message.contains("Host key verification failed") {
        error.remedy = "append the fingerprint of its key to the target, as #SHA256:..."
      }
      if error.message.contains("Permission denied (") {
        error.remedy = "authorize the site's key there: \(easel: "host key show")"
      }
      throw error
    }
  }

  /// Outside of quotes, a backslash makes any character literal.
  private static func quote(_ path: String) -> String {
    path.unicodeScalars.map { " \\\"'#".unicodeScalars.contains($0) ? "\\\($0)" : String($0) }.joined()
  }

  func list() throws -> [String] { try run(["ls -1"]).split(separator: "\n").map(String.init) }

  func upload(_ copy: OutgoingCopy) throws {
    try run(
      ["put -f \(Self.quote(copy.path)) \(copy.partialName)", "rename \(copy.partialName) \(copy.name)"],
      timeoutSeconds: copy.timeoutSeconds)
  }

  func digest(of copy: OutgoingCopy) throws -> String {
    try run(["get \(copy.name) \(Self.quote(copy.readBackPath))"], timeoutSeconds: copy.timeoutSeconds)
    return try OutgoingCopy.digest(ofFile: copy.readBackPath)
  }

  func remove(_ name: String) throws { try run(["rm \(name)"]) }
}

/// A remote of the rclone configuration of the engine's user.
struct RcloneDestination: CopyDestination {
  let remote: String

  private func path(_ name: String) -> String {
    remote + (remote.hasSuffix(":") || remote.hasSuffix("/") ? "" : "/") + name
  }

  @discardableResult
  private func run(_ arguments: String..., timeoutSeconds: Double = 300) throws -> String {
    guard findProgram("rclone") != nil else {
      throw EaselError(.failed, .toolMissing, "rclone is not installed on the site's machine")
    }
    return try Program.run(["rclone", "--quiet", "--ask-password=false"] + arguments, timeoutSeconds: timeoutSeconds)
  }

  /// rclone creates a missing folder with the first file.
  func list() throws -> [String] {
    do { return try run("lsf", "--files-only", remote).split(separator: "\n").map(String.init) } catch let error
      as EaselError where error.message.hasSuffix("directory not found")
    { return [] }
  }

  func upload(_ copy: OutgoingCopy) throws {
    try run("copyto", copy.path, path(copy.partialName), timeoutSeconds: copy.timeoutSeconds)
    try run("moveto", path(copy.partialName), path(copy.name), timeoutSeconds: copy.timeoutSeconds)
  }

  func digest(of copy: OutgoingCopy) throws -> String {
    try run("copyto", "--ignore-times", path(copy.name), copy.readBackPath, timeoutSeconds: copy.timeoutSeconds)
    return try OutgoingCopy.digest(ofFile: copy.readBackPath)
  }

  func remove(_ name: String) throws { try run("deletefile", path(name)) }
}
