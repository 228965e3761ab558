import EaselContent
import EaselFiles
import EaselModel

/// The keys with which a clone signs, and the rules that keep its signers from locking themselves out.
extension Fleet {
  var ownKeys: [String] {
    [try? git.run("config", "--type=path", "user.signingkey")].compactMap(\.self)
      + ["ed25519", "ed25519_sk", "ecdsa", "ecdsa_sk", "rsa"].map { OperatorFile.absolute("~/.ssh/id_\($0)") }
  }

  /// The type and the key, for each form of git's `user.signingkey`.
  static func publicKey(_ setting: String) -> String? {
    let text = TextFile.read(setting + ".pub") ?? TextFile.read(setting) ?? String(setting.trimmingPrefix("key::"))
    let words = text.split(whereSeparator: \.isWhitespace)
    return words.count > 1 && words[1].hasPrefix("AAAA") ? "\(words[0]) \(words[1])" : nil
  }

  func createKey() throws -> String {
    let file = git.folder + "/.git/signing-key"
    try Program.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "easel", "-f", file])
    return file
  }

  /// Also lets this clone's own `git commit` sign, and its `git pull` verify.
  func configured(for signer: String, key: String) throws -> Git {
    if (try? git.run("config", "--local", "merge.verifySignatures")) == nil {
      var settings = [
        "gpg.format": "ssh", "user.signingkey": key, "commit.gpgSign": "true", "merge.verifySignatures": "true",
        "gpg.ssh.allowedSignersFile": SignerList.file,
      ]
      for name in ["user.name", "user.email"] where (try? git.run("config", name)) == nil { settings[name] = signer }
      for (name, value) in settings { try git.run("config", name, value) }
    }
    var signing = git
    signing.config["user.signingkey"] = key
    return signing
  }

  /// - Throws: `NotASigner`, or why the branch must not be signed: a signature vouches for all commits below it.
  func signingGit() throws -> Git { try signingGit(listedIn: verifiedHead()) }

  func signingGit(listedIn commit: String) throws -> Git {
    let entries = try git.signers(at: commit).entries
    for key in ownKeys {
      if let entry = entries.first(where: { $0.key == Self.publicKey(key) }) {
        return try configured(for: entry.name, key: key)
      }
    }
    throw EaselError(
      .refused, .notASigner, "none of your SSH keys is in the fleet's \(SignerList.file)",
      advice: "ask a signer to add it, or choose your key: git config user.signingkey FILE")
  }

  func verifiedHead() throws -> String {
    let (head, published) = (try head(), git.resolve(Self.published))
    do { if head != published { try git.verify(head, after: published) } } catch var error as EaselError {
      error.remedy =
        try error.is(.forgedOrder) ? adviceToSign(head, after: published) : "restore it: git merge \(Self.published)"
      throw error.wrapped("in this clone")
    }
    if let carried = git.resolve(Self.carried), !git.isAncestor(carried, of: head) {
      throw EaselError(
        .refused, .branchRewound, "this clone has dropped a commit that a stick carries",
        advice: "restore it: git merge \(Self.carried)")
    }
    return head
  }

  /// It sets the clone up, so that the advised command works.
  private func adviceToSign(_ head: String, after published: String?) throws -> Advice {
    guard let list = try git.listsInForce(before: head, after: published).first,
      (try? signingGit(listedIn: list)) != nil
    else { return "none of your SSH keys is listed; ask a signer to add it, or: git config user.signingkey FILE" }
    let isAtHost = git.resolve(Self.remoteBranch).map { git.isAncestor(head, of: $0) } ?? false
    return isAtHost
      ? "if it is wanted, such as a merged pull request: \(easel: "fleet sync --sign \(head.prefix(10))")"
      : "if it is yours: git commit --amend -S; otherwise remove it with git reset"
  }

  /// Refuses a list of signers with which nobody is known to be able to sign the next order.
  func checkSigners(at commit: String, changedSince base: String?) throws {
    let new = try git.signers(at: commit)
    let old = try base.map(git.signers)
    // A bad line that is already published does no more harm.
    let known = Set((old?.problems ?? []).map(\.message))
    if let problem = EaselError.all(new.problems.filter { !known.contains($0.message) }) { throw problem }
    let usable = Set(new.entries.filter { $0.canSign(at: .wallClock()) }.map(\.key))
    guard !usable.isEmpty else {
      throw EaselError(
        .refused, .invalidOrder, "without a signer, nobody could ever change it again", file: SignerList.file)
    }
    guard let old, usable.isDisjoint(with: old.entries.map(\.key) + ownKeys.compactMap(Self.publicKey)) else { return }
    throw EaselError(
      .refused, .invalidOrder, "it replaces all keys at once, so a mistake would lock everyone out",
      advice: "add the new key first, and sign the removal of the old one with it", file: SignerList.file)
  }
}
