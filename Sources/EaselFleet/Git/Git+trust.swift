import EaselFiles
import EaselModel

/// Which commits count as orders. The answer depends only on a commit and its ancestors, so every site and every clone agrees.
///
/// A commit counts if someone has signed it who is on the list of signers that is in force at its parents. Then its own list comes into
/// force. A commit that does not count changes nothing, until one that counts is on top of it. Where a merge joins two lists of which
/// neither follows from the other, its signer must be on both: otherwise a signer who was removed could return by a fork.
extension Git {
  /// The first commit, whose list of signers all later ones are derived from.
  private func root(of commit: String) throws -> String {
    try run("rev-list", "--max-parents=0", "--first-parent", commit)
  }

  package func fleetID(at commit: String) throws -> String { String(try root(of: commit).prefix(20)) }

  func signers(at commit: String) throws -> SignerList {
    SignerList(try read(["\(commit):\(SignerList.file)"])[0] ?? [])
  }

  /// Who has signed a commit, by the list in another one; nil unless it is a good signature of someone on that list.
  func signer(of commit: String, listedIn list: String) throws -> String? {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    var git = self
    let lines = try signers(at: list).entries.map { $0.line + "\n" }
    git.config["gpg.ssh.allowedSignersFile"] = try folder.write("signers", Array(lines.joined().utf8))
    // Neither this machine's settings nor its time zone, in which ssh-keygen reads `valid-before`, may change the answer.
    git.config["gpg.ssh.revocationFile"] = try folder.write("revoked", [])
    git.config["gpg.ssh.program"] = "ssh-keygen"
    git.environment["TZ"] = "UTC"
    let result = (try? git.run("log", "-1", "--format=%G? %GS", commit)) ?? ""
    return result.hasPrefix("G ") ? String(result.dropFirst(2)) : nil
  }

  /// Checks that a commit descends from the trusted one, and that it counts.
  ///
  /// - Parameter trusted: nil starts from the first commit.
  /// - Returns: the signer.
  /// - Throws: `BranchRewound` or `ForgedOrder`.
  @discardableResult
  package func verify(_ tip: String, after trusted: String?) throws -> String {
    let lists = try listsInForce(before: tip, after: trusted)
    guard let signer = try signer(of: tip, listedInAll: lists) else {
      throw EaselError(
        .refused, .forgedOrder,
        "commit \(tip.prefix(10)) is forged or unsigned: nobody in \(SignerList.file) has signed it")
    }
    return signer
  }

  private func signer(of commit: String, listedInAll lists: [String]) throws -> String? {
    let signers = try lists.map { try signer(of: commit, listedIn: $0) }
    return signers.contains(nil) ? nil : signers.first ?? nil
  }

  /// The commits whose lists decide about a commit.
  func listsInForce(before tip: String, after trusted: String?) throws -> [String] {
    guard let trusted else { return try listsInForce(before: tip, from: root(of: tip)) }
    guard isAncestor(trusted, of: tip) else {
      throw EaselError(
        .refused, .branchRewound,
        "the branch was rewound or replaced: \(tip.prefix(10)) does not descend from \(trusted.prefix(10))")
    }
    // The usual case needs no walk through the whole history.
    let new = try run("rev-list", "\(trusted)..\(tip)").split(separator: "\n").map(String.init)
    if try Set(listIDs(at: new + [trusted])).count == 1, try !signers(at: trusted).entries.isEmpty { return [trusted] }
    return try listsInForce(before: tip, from: root(of: trusted))
  }

  private func listsInForce(before tip: String, from root: String) throws -> [String] {
    let rows = try run("rev-list", "--reverse", "--topo-order", "--parents", tip).split(separator: "\n").map {
      $0.split(separator: " ").map(String.init)
    }
    let commits = rows.map { $0[0] }
    let ids = Dictionary(uniqueKeysWithValues: zip(commits, try listIDs(at: commits)))
    var inForce: [String: [String]] = [:]
    for row in rows {
      let commit = row[0]
      let inherited = Set(commit == root ? [root] : row.dropFirst().flatMap { inForce[$0] ?? [] })
      let lists = inherited.filter { old in !inherited.contains { $0 != old && isAncestor(old, of: $0) } }.sorted()
      if commit == rows.last?[0] { return lists }
      inForce[commit] = lists
      if lists.count == 1, ids[lists[0]] == ids[commit] { continue }
      // A list that nobody can use would end the fleet, so the one before it stays.
      if try !signers(at: commit).entries.isEmpty, try signer(of: commit, listedInAll: lists) != nil {
        inForce[commit] = [commit]
      }
    }
    return []
  }

  private func listIDs(at commits: [String]) throws -> [Substring] {
    let names = commits.map { "\($0):\(SignerList.file)\n" }.joined()
    return try run("cat-file", "--batch-check=%(objectname)", "--buffer", input: Array(names.utf8))
      .split(separator: "\n")
  }
}
