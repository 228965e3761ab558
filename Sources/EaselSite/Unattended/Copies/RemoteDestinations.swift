import EaselContent
import EaselFiles
import EaselHosts
import EaselModel
import EaselProcess
import EaselRuntime

/// A folder of a server, by `sftp`, which also works for accounts without a shell.
struct SFTPDestination: CopyDestination {
  let login: SFTPLogin

  @discardableResult
  private func run(_ lines: [String], timeoutSeconds: Double = 120) throws -> String {
    do {
      return try Program.run(
        ["sftp", "-b", "-"] + login.arguments,
        input: (["cd \(Self.quote(login.folder))"] + lines).map { "@\($0)\n" }.joined(),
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
