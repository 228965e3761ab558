import CSys
import EaselAgentProtocol
import EaselHostPlan
import EaselModel
import EaselProcess
import FoundationEssentials
import Glibc

/// Installs, upgrades and uninstalls the agent over ssh.
///
/// The binary is copied to a temporary file of the login user, verified by SHA-256, and moved into place by root; then
/// the new binary runs `install-unit`. An older runner restarts only between plans. Repeating it changes nothing.
package struct AgentInstaller: Sendable {
  package struct Result: Sendable, Hashable {
    /// Whether the binary was replaced.
    package var copied: Bool
    /// The output of `install-unit`.
    package var said: String
  }

  package var target: SSHTarget
  package var settings: SSHSettings
  /// The agent for this machine's architecture.
  package var binary: String
  /// The sudo password, entered by the user. It is passed to sudo's standard input and never stored.
  package var password: Secret?
  /// Allows the login user to run exactly the subcommands that a site starts with sudo without a password.
  /// Only with the user's consent; otherwise a host whose sudo asks for a password is usable only while the user enters
  /// it.
  package var authorizeLoginUser = false
  /// Put before every path on the host; empty on a real one.
  package var prefix = ""

  package init(_ target: SSHTarget, _ settings: SSHSettings, binary: String, password: Secret? = nil) {
    (self.target, self.settings, self.binary, self.password) = (target, settings, binary, password)
  }

  private func path(_ layout: InstallLayout) -> String { ShellWord.quote(prefix + layout.agent) }

  /// Shell text for root that sets `$agent` to where the agent is, or else can be written.
  private var locate: String {
    """
    agent=\(path(.standard))
    for directory in \(ShellWord.line([prefix + "/usr", prefix + InstallLayout.standard.rawValue])); do
      if [ ! -e "$agent" ] && [ -d "$directory" ] && [ ! -w "$directory" ]; then agent=\(path(.readOnlyUsr)); fi
    done
    if [ -e \(path(.readOnlyUsr)) ]; then agent=\(path(.readOnlyUsr)); fi
    """
  }

  /// Installs or upgrades.
  ///
  /// - Throws: `WrongArchitecture`, `SudoPasswordNeeded`, `SudoPasswordWrong`, `DiskFull`, ... before anything of the host is changed.
  package func install() async throws -> Result {
    let facts = try await probe()
    let bytes = try program(for: facts)
    let digest = SHA256.hex(bytes)
    if facts.digest == digest {
      return Result(copied: false, said: try await asRoot(setUp(user: facts.user), "set up the agent"))
    }
    let temporary = try await upload(bytes, digest)
    let script = """
      set -e
      trap 'rm -f \(ShellWord.quote(temporary))' EXIT
      mkdir -p "${agent%/*}"
      cat \(ShellWord.quote(temporary)) > "$agent.new"
      chmod 0755 "$agent.new"
      echo "\(digest)  $agent.new" | sha256sum -c - > /dev/null
      mv -f "$agent.new" "$agent"
      \(setUp(user: facts.user))
      """
    return Result(copied: true, said: try await asRoot(script, "install the agent"))
  }

  /// Runs the agent as root without installing it, from a directory that is deleted afterwards. /tmp may not allow programs.
  ///
  /// - Returns: its output.
  package func runOnce(_ words: [String]) async throws -> String {
    let bytes = try program(for: await probe())
    let digest = SHA256.hex(bytes)
    // Before the upload, which only root's script deletes.
    _ = try await asRoot("true", "read the cluster")
    let temporary = ShellWord.quote(try await upload(bytes, digest))
    let script = """
      trap 'rm -rf \(temporary) $work' EXIT
      work=$(mktemp -d /usr/local/.easel.XXXXXXXX 2>/dev/null || mktemp -d /opt/.easel.XXXXXXXX) &&
        cat \(temporary) > "$work/agent" && chmod 0700 "$work/agent" &&
        echo "\(digest)  $work/agent" | sha256sum -c - > /dev/null && "$work/agent" \(ShellWord.line(words))
      """
    return try await asRoot(script, "read the cluster", outputLimit: 16 << 20)
  }

  /// Checks that the agent could be installed, on the host that has an address.
  package func requireRoot(at address: String) async throws {
    _ = try program(for: await probe())
    let listed = try await asRoot(
      "PATH=$PATH:/usr/sbin:/sbin; ip -o -4 address show || hostname -I", "install the agent")
    guard listed.split(whereSeparator: { " /\n".contains($0) }).contains(address[...]) else {
      throw EaselError(
        .refused, .notAMember, "\(target.destination) is another host: it does not have the address \(address)")
    }
  }

  private func program(for facts: Facts) throws -> Data {
    let path = try AgentBinary.path(for: facts.machine, bits: facts.bits, on: target.host, own: binary)
    return try Data(contentsOf: URL(filePath: path))
  }

  /// Uninstalls the agent; `purge` also removes its owner record, journals and content.
  package func dismiss(purge: Bool) async throws {
    let words = ["uninstall"] + (purge ? ["--purge"] : []) + (prefix.isEmpty ? [] : ["--prefix", prefix])
    _ = try await asRoot(#"test ! -e "$agent" || "$agent" "# + ShellWord.line(words), "remove the agent")
  }

  // MARK: Steps

  private func setUp(user: String) -> String {
    var words = ["install-unit"]
    if authorizeLoginUser && target.privilege != .root { words += ["--authorize", user] }
    if !prefix.isEmpty { words += ["--prefix", prefix] }
    return #""$agent" "# + ShellWord.line(words)
  }

  package struct Facts: Sendable {
    package let machine: String
    /// Of its programs: `32` or `64`; empty if that is unknown.
    package let bits: String
    package let user: String
    /// Its own one by which its sshd was reached, which jump hosts and translated addresses do not hide.
    package let address: String
    /// Of the installed agent; empty without one.
    package let digest: String
    package let layout: InstallLayout
  }

  /// Reads facts about the host, without root.
  package func probe() async throws -> Facts {
    let script = """
      echo machine=$(uname -m); echo bits=$(getconf LONG_BIT 2>/dev/null); echo user=$(id -un); \(Self.printAddress); \
      echo digest=$(sha256sum \(path(.standard)) \(path(.readOnlyUsr)) 2>/dev/null | tail -n 1 | cut -c1-64); \
      if [ -e \(path(.readOnlyUsr)) ]; then echo prefix=\(InstallLayout.readOnlyUsr.rawValue); fi
      """
    let said = try await run(script, input: [])
    var values: [String: String] = [:]
    for line in said.split(separator: "\n") {
      let parts = line.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
      if parts.count == 2 { values[parts[0]] = parts[1] }
    }
    guard let machine = values["machine"], !machine.isEmpty else {
      throw HostFailure.agentError.error(target.host, "its shell did not respond: \(said.prefix(200))")
    }
    return Facts(
      machine: machine, bits: values["bits"] ?? "", user: values["user"] ?? "", address: values["address"] ?? "",
      digest: values["digest"] ?? "", layout: InstallLayout(prefix: values["prefix"]))
  }

  /// Nodes need IPv4: after a login over IPv6, that of the same interface, or the host's first.
  static let printAddress = #"""
    PATH=$PATH:/usr/sbin:/sbin; reached=$(echo $SSH_CONNECTION | cut -d ' ' -f 3); other=; \#
    case $reached in *:*) link=$(ip -o -6 address show to "${reached%\%*}" 2>/dev/null | awk '{print $2; exit}'); \#
    other=$({ ip -o -4 address show dev "$link" | awk '{print $4}'; hostname -I | tr ' ' '\n'; } 2>/dev/null | grep -m 1 '^[0-9]*\.' | cut -d / -f 1) ;; esac; \#
    echo address=${other:-$reached}
    """#

  /// Returns the path of the copy on the host.
  private func upload(_ bytes: Data, _ digest: String) async throws -> String {
    let script = """
      umask 077; f=$(mktemp /tmp/easel-agent.XXXXXXXX) && cat > "$f" && \
      if [ "$(sha256sum "$f" | cut -c1-64)" = \(digest) ]; then echo "$f"; else rm -f "$f"; echo differs; fi
      """
    let said = try await run(script, input: Array(bytes)).split(separator: "\n").map(String.init)
    guard let path = said.first, path.hasPrefix("/tmp/easel-agent.") else {
      throw HostFailure.agentError.error(target.host, "the agent's binary was damaged in transfer")
    }
    return path
  }

  /// Runs a script as root, with `$agent` set. It must not read standard input, which contains the password.
  private func asRoot(_ script: String, _ doing: String, outputLimit: Int = 65_536) async throws -> String {
    let shell = ShellWord.line(["sh", "-c", locate + "\n" + script])
    switch target.privilege {
    case .root: return try await run("\(shell) < /dev/null", input: [], outputLimit: outputLimit)
    case .sudo: return try await run("sudo -n -- \(shell) < /dev/null", input: [], outputLimit: outputLimit)
    case .sudoPassword:
      guard let password else { throw HostFailure.sudoPasswordNeeded.error(target.host, "to \(doing)") }
      return try await run(
        "sudo -k -S -p '' -- \(shell)", input: password.withBytes { $0 } + [10], outputLimit: outputLimit)
    }
  }

  /// Printed on both streams before a script, to separate its output from that of the login shell.
  private static let marker = "easel-script-begins"

  private func afterMarker(_ text: String) -> String {
    text.utf8.firstRange(of: "\(Self.marker)\n".utf8).map {
      String(decoding: text.utf8[$0.upperBound...], as: UTF8.self)
    } ?? text
  }

  private func run(_ command: String, input: [UInt8], outputLimit: Int = 65_536) async throws -> String {
    let marked = "echo \(Self.marker); echo \(Self.marker) >&2; \(command)"
    let process = try await HostProcess(settings.launch(target, marked), host: target.host)
    let writer = Task.detached {
      // If the script stops reading, the reason is in its last message.
      try? await process.input.write(input)
      process.input.close()
    }
    var said: [UInt8] = []
    while let bytes = try? await process.output.read(), !bytes.isEmpty {
      said += bytes
      said.removeFirst(max(0, said.count - outputLimit))
    }
    let (status, messages) = await process.finish(graceSeconds: 60)
    let (output, complaints) = (afterMarker(String(decoding: said, as: UTF8.self)), afterMarker(messages))
    writer.cancel()
    guard status == .exited(0) else {
      let why = HostFailure.classify(status, complaints + output)
      let summary = HostFailure.summary(complaints.isEmpty ? output : complaints)
      // The script itself failed, not ssh or sudo.
      let real = why == .connectionLost || (why == .agentMissing && status != .exited(127)) ? .agentError : why
      throw real.error(target.host, "\(summary) (\(status))")
    }
    return output
  }
}
