import EaselContent
import EaselFiles
import EaselModel
import EaselProcess
import FoundationEssentials

/// A repository, through the `git` program. All calls block.
package struct Git: Sendable {
  package let folder: String
  /// Passed in the environment, where other users cannot read a login.
  package var config = ["core.fsync": "committed"]
  package var sshCommand: String?
  /// Added to that of this process.
  var environment: [String: String] = [:]
  /// Whether git and ssh may ask for a passphrase on the terminal.
  package var isInteractive = false

  /// Only SSH signatures count: git would also accept every key in the user's GnuPG keyring.
  private static let fixedConfig = [
    "gpg.format": "ssh", "gpg.openpgp.program": "false", "gpg.x509.program": "false", "gc.autoDetach": "false",
    "maintenance.autoDetach": "false", "log.showSignature": "false", "log.follow": "false",
    "http.lowSpeedLimit": "1", "http.lowSpeedTime": "60",
  ]

  package init(_ folder: String) { self.folder = folder }

  /// A bare repository that holds only copies, with the same settings. The caller must be its only user.
  package func cache(at path: String) throws -> Git {
    var git = Git(path)
    (git.config, git.sshCommand, git.isInteractive) = (config, sshCommand, isInteractive)
    git.config["safe.bareRepository"] = "all"
    // Each report makes the one before it garbage, which git would keep for two weeks.
    git.config["gc.pruneExpire"] = "1.hour.ago"
    guard !TextFile.exists(path + "/objects") else { return git }
    try makeFolder(path)
    try git.run("init", "--quiet", "--bare", "--template=", "--object-format=sha1", "--initial-branch=main")
    return git
  }

  /// Starts a cache over if work on it fails because a power cut has damaged it or has left a lock.
  package func repairing<Value>(_ work: () throws -> Value) throws -> Value {
    do { return try work() } catch {
      guard "\(error)".contains(".lock") || (try? run("--git-dir=.", "fsck", "--connectivity-only")) == nil else {
        throw error
      }
      try FileManager.default.removeItem(atPath: folder)
      _ = try cache(at: folder)
      return try work()
    }
  }

  @discardableResult
  package func run(_ arguments: String..., input: [UInt8]? = nil) throws -> String {
    String(decoding: try output(arguments, input: input), as: UTF8.self).trimmed
  }

  func output(_ arguments: [String], input: [UInt8]? = nil) throws -> [UInt8] {
    guard findProgram("git") != nil else {
      throw EaselError(
        .failed, .toolMissing, "a fleet needs git, which is not installed", advice: "install git 2.34 or later")
    }
    var environment = ProcessEnvironment.current()
    // A hook that runs Easel has these.
    for name in ["GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_OBJECT_DIRECTORY"] { environment[name] = nil }
    environment.merge(self.environment) { $1 }
    var count = environment["GIT_CONFIG_COUNT"].flatMap { Int($0) } ?? 0
    for (key, value) in config.merging(Self.fixedConfig, uniquingKeysWith: { $1 }) {
      (environment["GIT_CONFIG_KEY_\(count)"], environment["GIT_CONFIG_VALUE_\(count)"]) = (key, value)
      count += 1
    }
    environment.merge([
      "GIT_CONFIG_COUNT": "\(count)", "LC_ALL": "C", "GIT_NO_REPLACE_OBJECTS": "1", "GIT_LITERAL_PATHSPECS": "1",
      "GIT_ALLOW_PROTOCOL": "ssh:https:http:file", "GIT_TERMINAL_PROMPT": isInteractive ? "1" : "0",
      "GIT_CEILING_DIRECTORIES": folder + "/..",
    ]) { $1 }
    if let sshCommand { environment["GIT_SSH_COMMAND"] = sshCommand }
    var launch = ChildProcess.Launch(["git", "-C", folder] + arguments)
    (launch.environment, launch.sharesTerminal, launch.newSession) = (environment, isInteractive, !isInteractive)
    return try Program.output(of: launch, input: input, timeoutSeconds: isInteractive ? nil : 1800)
  }

  /// The commit of a ref; nil if there is none.
  package func resolve(_ name: String) -> String? { try? run("rev-parse", "--quiet", "--verify", name + "^{commit}") }

  package func isAncestor(_ old: String, of new: String) -> Bool {
    old == new || (try? run("merge-base", "--is-ancestor", old, new)) != nil
  }

  /// The contents of objects, by id or as `COMMIT:PATH`; nil for one that does not exist.
  func read(_ names: [String]) throws -> [[UInt8]?] {
    guard !names.isEmpty else { return [] }
    var rest = try output(
      ["cat-file", "--batch", "--buffer"], input: Array((names.joined(separator: "\n") + "\n").utf8))[...]
    return names.map { _ in
      let header = rest.prefix { $0 != 10 }
      rest = rest.dropFirst(header.count + 1)
      guard let size = Int(String(decoding: header.split(separator: 32).last ?? [], as: UTF8.self)) else { return nil }
      defer { rest = rest.dropFirst(size + 1) }
      return Array(rest.prefix(size))
    }
  }

  /// Nil for a file that does not exist there.
  func texts(_ paths: [String], at commit: String) throws -> [String?] {
    try read(paths.map { "\(commit):\($0)" }).map { $0.map { TextEncoding.text($0) ?? "" } }
  }

  func changedPaths(from old: String, to new: String) throws -> [String] {
    try output(["diff-tree", "-r", "-z", "--name-only", "--no-renames", old, new]).split(separator: 0).map {
      String(decoding: $0, as: UTF8.self)
    }
  }

  struct TreeEntry {
    let path: String, id: String
    let isFolder: Bool, isLink: Bool
  }

  func tree(_ arguments: [String]) throws -> [TreeEntry] {
    try output(["ls-tree", "-z"] + arguments).split(separator: 0).map { line in
      let head = line.prefix { $0 != 9 }
      return TreeEntry(
        path: String(decoding: line.dropFirst(head.count + 1), as: UTF8.self),
        id: String(decoding: head.suffix(40), as: UTF8.self),
        isFolder: head.starts(with: "04".utf8), isLink: head.starts(with: "12".utf8))
    }
  }
}
