import CSys
import EaselAgentProtocol
import EaselHostPlan
import EaselProcess
import Glibc

/// Installs the agent as a systemd unit on its host, and uninstalls it. Run by the new binary itself, as root.
package struct Installation: Sendable {
  /// Put before every path; empty on a real host.
  package var prefix: String
  /// A login user who may run exactly the subcommands of `ForcedCommand` with sudo without a password; nil
  /// for no new user.
  package var authorizedUser: String?
  private let layout: InstallLayout

  package init(prefix: String = "", authorizedUser: String? = nil) {
    (self.prefix, self.authorizedUser) = (prefix, authorizedUser)
    layout = .ofAgent(root: prefix)
  }

  package static let unit = "/etc/systemd/system/easel-agent.service"
  /// The name sorts last: sudo uses the last matching rule (sudoers(5)).
  package static let sudoers = "/etc/sudoers.d/zz-easel-agent"

  /// The unit; that of the standard layout is in assets/easel-agent.service.
  package static func unitText(_ layout: InstallLayout) -> String {
    """
    [Unit]
    Description=Easel agent: runs plans on this host
    Documentation=file://\(layout.library)
    After=network.target local-fs.target
    StartLimitIntervalSec=0

    [Service]
    Type=exec
    # SELinux lets a service leave the domain of systemd only through a program of the system, which env is.
    ExecStart=/usr/bin/env \(layout.agent) runner
    SyslogIdentifier=easel-agent
    Restart=always
    RestartSec=1
    # SIGTERM goes only to the runner: it finishes the running step and continues with the next one after a restart.
    KillMode=mixed
    TimeoutStopSec=60
    StateDirectory=easel-agent
    StateDirectoryMode=0700
    RuntimeDirectory=easel-agent
    RuntimeDirectoryMode=0700
    UMask=0022

    [Install]
    WantedBy=multi-user.target

    """
  }

  /// The commands that the sudoers rule allows, with exactly these arguments, because sudo's wildcards would also match
  /// further options. File names arrive on standard input.
  package static func sudoersText(_ user: String, _ layout: InstallLayout) -> String {
    """
    # Written by easel-agent at an operator's request; `easel-agent uninstall` removes it.
    \(user) \(rule) \(ForcedCommand.allCases.map { "\(layout.agent) \($0.rawValue)" }.joined(separator: ", "))

    """
  }

  private static let rule = "ALL=(root) NOPASSWD:"

  /// The user in the rule of an older agent.
  private var authorizedBefore: String? {
    let lines = Files.text(prefix + Installation.sudoers)?.split(separator: "\n") ?? []
    return lines.first { $0.contains(" \(Installation.rule) ") }?.split(separator: " ").first.map(String.init)
  }

  /// Writes link, unit and, if requested, the sudoers rule; starts the runner, or restarts it between plans.
  /// Idempotent.
  package func install() async throws {
    guard layout != .image else { return say("the agent is part of this box's image") }
    try replaceLink()
    try write(Installation.unit, Installation.unitText(layout), 0o644)
    if let user = authorizedUser ?? authorizedBefore { try authorize(user) }
    guard hasSystemd else { return say("installed; this host has no systemd, so the runner was not started") }
    try await systemctl("daemon-reload")
    try await systemctl("enable", "--quiet", "easel-agent.service")
    // An older runner exits when no plan is running and restarts with this build; `start` does not affect a running
    // one.
    if await askToRestart() { say("the runner restarts when no plan is running") }
    try await systemctl("start", "easel-agent.service")
    say("installed \(AgentBuild.current)")
  }

  /// Stops the runner and deletes what `install` wrote; `purge` also deletes the state: owner, journals, content.
  package func uninstall(purge: Bool) async throws {
    guard layout != .image else { return say("the agent is part of this box's image") }
    if hasSystemd {
      try? await systemctl("disable", "--now", "easel-agent.service")
    }
    for path in [Installation.unit, Installation.sudoers, layout.agentLink, layout.agent] {
      if path == layout.agentLink, isProgramAtLink { continue }
      guard unlink(prefix + path) == 0 || csys_errno() == ENOENT else { throw SystemError("delete \(prefix + path)") }
    }
    _ = rmdir(prefix + Files.parent(of: layout.agent))
    if hasSystemd { try? await systemctl("daemon-reload") }
    if purge {
      _ = try RemoveTrees(protected: []).remove([prefix + StateFolder.installed.path, prefix + "/run/easel-agent"]) {
        _ in
      }
    }
    say("uninstalled")
  }

  private var hasSystemd: Bool { prefix.isEmpty && Files.status("/run/systemd/system")?.is_directory == true }

  private func say(_ line: String) { try? Files.write(1, Array(line.utf8) + [10], "standard output") }

  private func write(_ path: String, _ text: String, _ mode: UInt32) throws {
    let full = prefix + path
    try Files.makeDirectories(Files.parent(of: full))
    try Files.replace(full, mode: mode, bytes: Array(text.utf8))
  }

  /// Copies this program to its installation path, if it was started from another one.
  package func placeBinary() throws {
    if layout == .image { return }
    let place = prefix + layout.agent
    let own = Files.status("/proc/self/exe", followLinks: true)
    if let own, let there = Files.status(place), own.device == there.device, own.inode == there.inode { return }
    try Files.makeDirectories(Files.parent(of: place))
    try Files.replace(place, mode: 0o755, bytes: try Files.read("/proc/self/exe", limit: 1 << 28))
  }

  /// The program was installed there as described in assets/easel-engine.service, and the engine installs agents from
  /// it.
  private var isProgramAtLink: Bool { Files.status(prefix + layout.agentLink)?.is_file == true }

  private func replaceLink() throws {
    if isProgramAtLink { return }
    let link = prefix + layout.agentLink
    try Files.makeDirectories(Files.parent(of: link))
    let temporary = "\(link).\(Files.randomName())"
    guard symlink(layout.agent, temporary) == 0, csys_rename_durably(temporary, link) == 0 else {
      throw SystemError("create the link \(link)")
    }
  }

  private func authorize(_ user: String) throws {
    let allowed = user.utf8.allSatisfy { byte in
      (48...57).contains(byte) || (97...122).contains(byte) || (65...90).contains(byte) || "-_.".utf8.contains(byte)
    }
    guard allowed, !user.isEmpty, !user.hasPrefix("-"), user.utf8.count <= 64 else {
      throw StepFailure("BadUserName", "\(user) cannot be named in sudoers", retryable: false)
    }
    try write(Installation.sudoers, Installation.sudoersText(user, layout), 0o440)
  }

  private func askToRestart() async -> Bool {
    let socket = csys_unix_connect(AgentServer.installedSocket)
    guard socket >= 0 else { return false }
    let channel = ByteChannel(taking: socket, name: AgentServer.installedSocket)
    guard let call = try? RPC.request(1, .shutdownAfterPlan, Empty()) else { return false }
    do {
      try await channel.write(call + [10])
      return !(try await channel.read()).isEmpty
    } catch {
      return false
    }
  }

  private func systemctl(_ arguments: String...) async throws {
    let runner = CommandRunner(
      searchPath: AgentConfiguration(state: .installed).searchPath, marker: "install", secrets: [:],
      redactor: Redactor(), graceSeconds: 1)
    let command = Command(["systemctl"] + arguments)
    let outcome = try await runner.run(command, milliseconds: 60_000) { _ in }
    guard outcome.succeeded(command) else {
      throw StepFailure(
        "CommandFailed", "systemctl \(arguments.joined(separator: " ")): \(outcome.lastErrors.joined(separator: " | "))"
      )
    }
  }
}
