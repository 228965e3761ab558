import EaselFiles
import EaselModel

/// Which commits count as orders. Sites and headquarters use the same rule.
extension Git {
  static let signersFile = "allowed_signers"

  /// The first commit, whose list of signers all later ones are derived from.
  private func root(of commit: String) throws -> String {
    try run("rev-list", "--max-parents=0", "--first-parent", commit)
  }

  package func fleetID(at commit: String) throws -> String { String(try root(of: commit).prefix(20)) }

  /// Who has signed a commit, by the list in another one; nil unless it is a good signature of someone on that list.
  func signer(of commit: String, listedIn list: String) throws -> String? {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    var git = self
    git.config["gpg.ssh.allowedSignersFile"] = try folder.write(
      "signers", Array(signerLines(at: list).joined(separator: "\n").utf8) + [10])
    let result = (try? git.run("log", "-1", "--format=%G? %GS", commit)) ?? ""
    return result.hasPrefix("G ") ? String(result.dropFirst(2)) : nil
  }

  package func signerLines(at commit: String) throws -> [String] {
    let text = try read(["\(commit):\(Self.signersFile)"])[0].flatMap { TextEncoding.text($0) } ?? ""
    return text.split(whereSeparator: \.isNewline).map { String($0).trimmed }.filter {
      !$0.isEmpty && !$0.hasPrefix("#")
    }
  }

  /// Checks that a commit descends from the trusted one, and that someone has signed it who was allowed to by then.
  /// A change of the list counts only if someone on the list before it has signed it.
  ///
  /// - Parameter trusted: nil starts from the first commit.
  /// - Returns: the signer.
  /// - Throws: `BranchRewound` or `ForgedOrder`.
  @discardableResult
  package func verify(_ tip: String, after trusted: String?) throws -> String {
    var list = try trusted ?? root(of: tip)
    guard isAncestor(list, of: tip) else {
      throw EaselError(
        .refused, .branchRewound,
        "the branch was rewound or replaced: \(tip.prefix(10)) does not descend from \(list.prefix(10))")
    }
    let changes = try run(
      "rev-list", "--reverse", "--topo-order", "--ancestry-path", "\(list)..\(tip)", "--", Self.signersFile)
    for change in changes.split(separator: "\n").map(String.init) where change != tip && isAncestor(list, of: change) {
      if try signer(of: change, listedIn: list) != nil { list = change }
    }
    guard let signer = try signer(of: tip, listedIn: list) else {
      throw EaselError(
        .refused, .forgedOrder,
        "commit \(tip.prefix(10)) is forged or unsigned: nobody in \(Self.signersFile) has signed it")
    }
    return signer
  }
}
