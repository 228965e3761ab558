import EaselContent
import EaselFiles
import EaselHosts
import EaselModel
import EaselProcess
import EaselYAML
import FoundationEssentials
import Glibc

/// A clone of a fleet's repository, at headquarters. Only what is committed counts. All calls block.
package struct Fleet: Sendable {
  /// The last commit that this clone has verified and has seen at the git host.
  static let published = "refs/easel/published"
  /// The last commit that it has written to a stick. Sites may have it even if the git host does not.
  static let carried = "refs/easel/carried"
  static let remoteBranch = "refs/remotes/origin/main"

  package var git: Git
  /// Reports and caches.
  var cache: String { git.folder + "/.git/easel" }
  package var contentFolder: String { git.folder + "/content" }

  package static func isOne(_ path: String) -> Bool {
    TextFile.exists("\(path)/\(FleetSettings.file)") && TextFile.exists(path + "/.git/HEAD")
  }

  package init(_ path: String, isInteractive: Bool = false) throws {
    git = Git(OperatorFile.normalized(path))
    git.isInteractive = isInteractive
    guard Self.isOne(git.folder) else {
      throw EaselError(
        .notFound, .noFleet, "\(git.folder) is no clone of a fleet",
        advice: "use git clone --branch main, or create one: easel fleet init DIR")
    }
    try requireHistory()
  }

  /// - Parameter key: the file of the first signer's key; nil for the user's own, or for a new one if there is none.
  package init(
    creating path: String, _ settings: FleetSettings, signer: String, key: String?, remote: String?,
    isInteractive: Bool = false
  ) throws {
    git = Git(OperatorFile.normalized(path))
    git.isInteractive = isInteractive
    guard (try? FileManager.default.contentsOfDirectory(atPath: git.folder))?.isEmpty != false else {
      throw EaselError(.conflict, .directoryNotEmpty, "\(git.folder) is not empty", advice: "choose a new folder")
    }
    guard !signer.isEmpty, signer.allSatisfy({ $0.isLetter || $0.isNumber || "@.-_+".contains($0) }) else {
      throw EaselError(
        .usage, .invalidName, "\"\(signer)\" cannot name a signer", advice: "use a user name or a mail address")
    }
    try makeFolder(git.folder)
    do {
      try git.run("init", "--quiet", "--initial-branch=main", "--object-format=sha1")
      if let remote {
        try git.run("remote", "add", "origin", remote)
        try git.run("config", "branch.main.remote", "origin")
        try git.run("config", "branch.main.merge", "refs/heads/main")
      }
      let file =
        try key ?? (settings.simulated == true ? nil : ownKeys.first { Self.publicKey($0) != nil }) ?? createKey()
      guard let publicKey = Self.publicKey(file) else {
        throw EaselError(
          .usage, .invalidKey, "found no public SSH key in \(file) or \(file).pub",
          advice: "create a key with ssh-keygen")
      }
      try git.run("config", "user.signingkey", file)
      let files = [
        FleetSettings.file: try ManifestWriter.yaml(value: settings),
        SignerList.file: "# Who may sign orders: a name, then the line of a public SSH key.\n\(signer) \(publicKey)\n",
        ".gitignore": "/content/*\n!/content/content.json\n", "sites/.keep": "", "groups/all/.keep": "",
        "profiles/.keep": "",
      ]
      // The random text gives each fleet an id of its own.
      try commit(
        files, "Create the fleet \(settings.name)\n\n\(UUID().uuidString)", after: nil,
        signing: configured(for: signer, key: file))
    } catch {
      try? FileManager.default.removeItem(atPath: git.folder + "/.git")
      throw error
    }
  }

  package var remote: String? {
    (try? git.run("config", "remote.origin.url")).map {
      RemoteAddress($0).isLocal && $0.hasPrefix(".") ? "\(git.folder)/\($0)" : $0
    }
  }

  /// The repository that the fleet is moving away from. It still gets orders, and its reports are read.
  var previousRemote: String? { try? git.run("config", "remote.previous.url") }

  func head() throws -> String {
    guard let head = git.resolve("refs/heads/main") else {
      throw EaselError(.notFound, .noFleet, "this clone has no branch main", advice: "create it: git switch main")
    }
    return head
  }

  /// A shallow clone lacks the first commit, which is the fleet's identity.
  func requireHistory() throws {
    guard TextFile.exists(git.folder + "/.git/shallow") else { return }
    do { try git.run("fetch", "--quiet", "--unshallow", "origin") } catch {
      throw EaselError(
        .refused, .fleetConflict, "this is a shallow clone, and its history could not be fetched: \(error)",
        advice: "run git fetch --unshallow, or clone without --depth")
    }
  }

  /// Signs a commit with these files, or without those that are nil. A failure leaves the folder as it was.
  func commit(_ files: [String: String?], _ message: String) throws {
    if !files.isEmpty { try commit(files, message, after: head(), signing: signingGit()) }
  }

  /// Replaces the commits after a published one by a single commit, which also has these files.
  func replaceCommits(after base: String, with files: [String: String?], _ message: String) throws {
    try requireMain()
    guard let id = try signed(files, message, from: head(), after: base, signing: signingGit()) else { return }
    try git.verify(id, after: base)
    try git.run("reset", "--quiet", "--keep", id)
  }

  private func commit(_ files: [String: String?], _ message: String, after parent: String?, signing: Git) throws {
    guard let id = try signed(files, message, from: parent, after: parent, signing: signing) else { return }
    // Its new text comes from the folder.
    if files[OrderContent.indexPath] != nil { try git.run("add", OrderContent.indexPath) }
    try merge(id, "--ff-only", by: git)
  }

  /// A checked commit on no branch; nil if it would change nothing.
  ///
  /// - Parameter source: the commit that has the other files.
  private func signed(
    _ files: [String: String?], _ message: String, from source: String?, after parent: String?, signing: Git
  )
    throws -> String?
  {
    var script = "commit refs/easel/draft\ncommitter easel <> 0 +0000\ndata 0\n" + (source.map { "from \($0)\n" } ?? "")
    for (path, text) in files.sorted(by: { $0.key < $1.key }) {
      let quoted =
        "\"\(path.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"").replacing("\n", with: "\\n"))\""
      script += text.map { "M 100644 inline \(quoted)\ndata \($0.utf8.count)\n\($0)\n" } ?? "D \(quoted)\n"
    }
    try git.run("fast-import", "--quiet", "--force", input: Array(script.utf8))
    let tree = try git.run("rev-parse", "refs/easel/draft^{tree}")
    try git.run("update-ref", "-d", "refs/easel/draft")
    guard try tree != parent.map({ try git.run("rev-parse", $0 + "^{tree}") }) else { return nil }
    let id: String
    do {
      id =
        String(
          decoding: try signing.output(
            ["commit-tree", "-S", "-m", message, tree] + (parent.map { ["-p", $0] } ?? [])), as: UTF8.self
        ).trimmed
    } catch {
      throw EaselError(
        .failed, .notASigner, "signing the order: \(error)",
        advice: "the console and timers need a key in ssh-agent, or one without a passphrase")
    }
    try checkOrders(at: id, changedSince: parent)
    return id
  }

  private func requireMain() throws {
    guard (try? git.run("symbolic-ref", "HEAD")) == "refs/heads/main", !TextFile.exists(git.folder + "/.git/MERGE_HEAD")
    else {
      throw EaselError(
        .conflict, .fleetConflict, "this clone is on another branch, or in a merge",
        advice: "finish that, then: git switch main")
    }
  }

  func merge(_ commit: String, _ option: String, by git: Git) throws {
    try requireMain()
    do {
      try git.run("merge", "--quiet", "--no-edit", "--no-verify-signatures", "--no-autostash", "--ff", option, commit)
    } catch {
      _ = try? git.run("merge", "--abort")
      throw EaselError(
        .conflict, .fleetConflict, "changes in this clone are in the way: \("\(error)".oneLine(400))",
        advice: "commit or undo them; resolve a conflict with: git merge origin/main")
    }
  }

  /// Reads the orders that have changed, so that a mistyped file is found here and not at the sites.
  func checkOrders(at commit: String, changedSince base: String?) throws {
    _ = try (FleetSettings(at: commit, in: git, isStrict: true), Rollout.read(at: commit, in: git))
    _ = try GroupValues(at: commit, in: git)
    if let base { try requireUnstaged(at: commit, changedSince: base) }
    try checkSigners(at: commit, changedSince: base)
    for file in try git.tree(["-r", commit, "--", "groups"]) + git.tree([commit, "--", "sites/"])
    where Order.isDefinition(file) && !file.path.hasPrefix("groups/all/")
      && !file.path.split(separator: "/").dropLast().contains(where: { $0.contains("=") })
    {
      throw EaselError(
        .usage, .invalidOrder, "no site would read it",
        advice: "move it into groups/all, groups/KEY=VALUE or sites/NAME", file: file.path)
    }
    for order in try Order.read(of: sitesWithNewOrders(at: commit, since: base), at: commit, in: git, isStrict: true) {
      _ = try order.manifests()
    }
  }

  /// Those whose own folder has changed, or that of one of their groups.
  func sitesWithNewOrders(at commit: String, since base: String?) throws -> [String] {
    let (old, new) = (try base.map(folders) ?? [:], try folders(at: commit))
    let names = new.keys.filter { $0.hasPrefix("sites/") }.map { String($0.dropFirst(6)) }.sorted()
    guard old["groups"] != new["groups"] else { return names.filter { old["sites/\($0)"] != new["sites/\($0)"] } }
    return zip(names, try git.read(names.map { "\(new["sites/\($0)"] ?? ""):member.yaml" })).filter { name, bytes in
      let labels = bytes.flatMap { try? Member(bytes: $0, of: name).labels }
      return Member.folders(of: name, labels: labels ?? [:]).contains { old[$0] != new[$0] }
    }.map(\.0)
  }

  /// The ids of the folders of sites and groups.
  func folders(at commit: String) throws -> [String: String] {
    let entries = try git.tree(["-d", commit, "--", "sites/"]) + git.tree(["-d", "-r", commit, "--", "groups"])
    return Dictionary(entries.map { ($0.path, $0.id) }) { first, _ in first }
  }
}
