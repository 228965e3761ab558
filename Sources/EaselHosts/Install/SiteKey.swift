import EaselHostPlan
import CSys
import EaselModel
import EaselProcess
import FoundationEssentials
import Glibc

/// The site's ssh key pair. The private key is in the state directory, readable only by its owner; on hosts the public
/// key can only start the agent. Created when it is first needed.
package struct SiteKey: Sendable, Hashable {
  /// The file of the private key.
  package let file: String
  /// `ssh-ed25519` and the key, without a comment.
  package let publicHalf: String
  /// `SHA256:...`, as ssh-keygen shows it.
  package let fingerprint: String

  package static func file(in state: String) -> String { "\(state)/site_key" }

  /// Returns the key of a state directory, and creates it if necessary.
  ///
  /// - Throws: `SSHMissing` without ssh-keygen; `SiteKeyOpen` (refused) if others can read the private key.
  package static func ensure(in state: String) async throws -> SiteKey {
    let file = file(in: state)
    if access(file, F_OK) != 0 { try await make(file) }
    return try await read(file)
  }

  /// Returns the key of a state directory; nil if there is none.
  package static func existing(in state: String) async throws -> SiteKey? {
    access(file(in: state), F_OK) == 0 ? try await read(file(in: state)) : nil
  }

  private static func read(_ file: String) async throws -> SiteKey {
    var status = csys_status()
    guard csys_status_of(file, false, &status) == 0, !status.is_directory, status.uid == geteuid(),
      status.mode & 0o077 == 0
    else {
      throw EaselError(
        .refused, .siteKeyOpen, "the site's key \(file) is accessible to other users",
        advice:
          "remove it if others may have read it, and install a new one on each host: \(easel: "host key install HOST")")
    }
    let said = try await keygen(["-y", "-P", "", "-f", file])
    let words = said.split(separator: "\n").first?.split(separator: " ").map(String.init) ?? []
    guard words.count >= 2, let key = HostKey(knownHostsLine: "site \(words[0]) \(words[1])") else {
      throw EaselError(.failed, .siteKeyUnreadable, "reading the site's key \(file): ssh-keygen printed no key")
    }
    return SiteKey(file: file, publicHalf: "\(words[0]) \(words[1])", fingerprint: key.fingerprint)
  }

  /// If two processes create the key at the same time, the first one wins.
  private static func make(_ file: String) async throws {
    let folder = try TemporaryFolder(in: String(file.dropLast("/site_key".count)))
    defer { folder.remove() }
    _ = try await keygen(["-q", "-t", "ed25519", "-N", "", "-C", "easel", "-f", "\(folder.path)/key"])
    guard link("\(folder.path)/key", file) == 0 || csys_errno() == EEXIST else {
      throw EaselError(.failed, .fileNotWritten, SystemError("write \(file)").description)
    }
  }

  private static func keygen(_ arguments: [String]) async throws -> String {
    var launch = ChildProcess.Launch(["ssh-keygen"] + arguments)
    launch.environment = SSHSettings.environment()
    let process = try await HostProcess(launch, host: "this machine")
    process.input.close()
    var said: [UInt8] = []
    while let bytes = try? await process.output.read(), !bytes.isEmpty { said = (said + bytes).suffix(16_384) }
    let (status, complaints) = await process.finish(graceSeconds: 20)
    guard status == .exited(0) else {
      throw EaselError(
        .failed, .siteKeyFailed, "ssh-keygen \(arguments.first ?? "") failed: \(HostFailure.summary(complaints))")
    }
    return String(decoding: said, as: UTF8.self)
  }
}

/// Adds a site's key to the login user's authorized_keys on a host, restricted to the agent, and removes it. Uses the
/// user's own login.
package struct SiteKeyInstaller: Sendable {
  package var target: SSHTarget
  package var settings: SSHSettings
  package var key: SiteKey
  /// The command that the key is restricted to.
  package var command: String
  /// The path of the file, for the remote shell.
  package var authorizedKeys = "$HOME/.ssh/authorized_keys"

  package init(_ target: SSHTarget, _ settings: SSHSettings, key: SiteKey, layout: InstallLayout = .standard) {
    command = "\(layout.agent) forced-command"
    self.target = target
    self.target.siteKey = nil
    (self.settings, self.key) = (settings, key)
  }

  /// `restrict` turns off forwarding, terminals and ~/.ssh/rc (sshd(8)).
  var line: String { "restrict,command=\"\(command)\" \(key.publicHalf) easel" }

  /// Installs the key, and verifies that sshd accepts it and allows nothing but the agent.
  ///
  /// - Throws: `SiteKeyRefused` if sshd does not accept it; the key is removed again.
  package func install() async throws {
    try await edit(adding: line)
    do { try await verify() } catch {
      try? await remove()
      throw error
    }
  }

  package func remove() async throws { try await edit(adding: nil) }

  /// Rewrites the file atomically without this key, and adds a new line for it if given.
  private func edit(adding line: String?) async throws {
    let blob = key.publicHalf.split(separator: " ").last.map(String.init) ?? ""
    let add = line.map { "printf '%s\\n' \(ShellWord.quote($0)) >> \"$t\"" } ?? ":"
    let script = """
      set -e; umask 077
      f="\(authorizedKeys)"; mkdir -p "$(dirname "$f")"; f=$(readlink -f "$f" || echo "$f")
      t=$(mktemp "$f.XXXXXX"); trap 'rm -f "$t"' EXIT
      if [ -e "$f" ]; then
        grep -vF -- \(ShellWord.quote(blob)) "$f" > "$t" || [ $? = 1 ]
        chmod --reference="$f" "$t" 2>/dev/null || chmod 600 "$t"
      fi
      \(add)
      sync "$t" 2>/dev/null || :
      mv -f "$t" "$f"
      """
    let (status, said, _) = try await run(ShellWord.line(["sh", "-c", script]), target)
    guard status == .exited(0) else {
      throw HostFailure.classify(status, said).error(target.host, HostFailure.summary(said))
    }
  }

  /// With only the site's key, any other command must be refused by the agent: this proves that the key is accepted and
  /// restricted.
  private func verify() async throws {
    var alone = target
    alone.siteKey = key.file
    let (status, said, printed) = try await run("echo untied", alone)
    if status == .exited(77), said.contains("this key may start") { return }
    let why =
      printed.contains("untied")
      ? "another key is accepted first, or the line does not restrict this one" : HostFailure.summary(said)
    throw EaselError(
      .failed, .siteKeyRefused, "\(target.host) does not accept the site's key as installed: \(why)",
      advice:
        "check AuthorizedKeysFile and PubkeyAuthentication in its sshd_config, and that no FIPS mode forbids Ed25519; the key was removed again"
    )
  }

  private func run(_ command: String, _ target: SSHTarget) async throws -> (ExitStatus, said: String, printed: String) {
    var settings = settings
    settings.controlFolder = nil
    let process = try await HostProcess(settings.launch(target, command), host: target.host)
    process.input.close()
    var printed: [UInt8] = []
    while let bytes = try? await process.output.read(), !bytes.isEmpty { printed = (printed + bytes).suffix(16_384) }
    let (status, said) = await process.finish(graceSeconds: 30)
    return (status, said, String(decoding: printed, as: UTF8.self))
  }
}
