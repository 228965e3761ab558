import CSys
import EaselContent
import EaselFiles
import EaselHostPlan
import EaselModel
import EaselProcess
import Glibc
import Synchronization

/// The tree of build tools in the forge's cache. While a value exists, no other process uses the cache.
final class ForgeTools: Sendable {
  static let defaultMirror = "http://deb.debian.org/debian"

  let cache: String
  private let tree: String
  private let script: String
  private let lock: FileLock
  private let log: Int32

  /// Sets the tree up if it is missing.
  init(cache: String, mirror: String, progress: @escaping @Sendable (String) -> Void) throws {
    guard geteuid() == 0, Pull.ownArchitecture == "amd64" else {
      throw EaselError(
        .refused, .needsRoot, "the forge runs as root, on x86-64", advice: "repeat the command with sudo")
    }
    // The image's files must be readable whatever the user's mask is.
    umask(0o022)
    try makeFolder(cache)
    _ = chmod(cache, 0o700)
    guard let lock = try TextFile.lock(cache + "/lock") else {
      throw EaselError(
        .conflict, .forgeBusy, "another build uses \(cache)", advice: "wait until it has ended, or give --cache DIR")
    }
    let text = ApplianceAssets.text("forge/tools.sh")
    (self.cache, self.lock, script) = (cache, lock, cache + "/tools.sh")
    tree = "\(cache)/tools-\(SHA256.hex(text.utf8).prefix(12))"
    _ = unlink(cache + "/build.log")
    log = csys_open_append(cache + "/build.log", 0o600)
    try TextFile.write(text, to: script)
    guard !TextFile.exists(tree) else { return }
    guard findProgram("mmdebstrap") != nil else {
      throw EaselError(
        .failed, .toolMissing, "setting up the build tools needs mmdebstrap", advice: "install the package mmdebstrap")
    }
    progress("Setting up the build tools from \(mirror), once")
    try logged(["bash", script, "setup", tree, mirror]) { _ in }
  }

  deinit { _ = close(log) }

  /// Runs a command with `work` at /forge and `keys` at /keys.
  @discardableResult
  func run(_ command: [String], work: String, keys: String, onLine: @escaping @Sendable (String) -> Void = { _ in })
    throws -> String
  {
    try logged(["bash", script, "run", tree, work, keys] + command, onLine: onLine)
  }

  @discardableResult
  private func logged(_ command: [String], onLine: @escaping @Sendable (String) -> Void) throws -> String {
    // apt names the cause long before mkosi gives up.
    let causes = Mutex<[String]>([])
    do {
      return try Program.run(command) { [log] line in
        _ = write(log, line + "\n", line.utf8.count + 1)
        if line.hasPrefix("E: ") { causes.withLock { $0.append(String(line.dropFirst(3))) } }
        onLine(line)
      }
    } catch let error as EaselError {
      let cause = causes.withLock { $0.prefix(4).joined(separator: "; ") }
      throw EaselError(
        .failed, .buildFailed, cause.isEmpty ? error.message : cause, advice: "the whole log is \(cache)/build.log")
    }
  }
}
