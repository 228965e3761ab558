import EaselHostPlan
import CSys
import EaselProcess
import FoundationEssentials
import Glibc
import Testing

@testable import EaselAgent

@Suite(.timeLimit(.minutes(15))) struct InstallationTests {
  let folder = TestFolder()

  /// Runs the agent as the engine's unit has it: read-only but for its own folder, systemd being there. `systemd-run` is a program that
  /// notes its arguments and ends with status 9.
  private func inUnit(_ words: [String], environment: String = "") async throws -> EaselProcess.ExitStatus {
    mkdir(folder("bin"), 0o755)
    folder.write("bin/systemd-run", "#!/bin/sh\necho \"$*\" >> \(folder("asked"))\nexit 9\n", mode: 0o755)
    let script = """
      for path in /usr /etc /var; do mount --bind $path $path && mount -o remount,bind,ro $path || exit 1; done
      mount -t tmpfs none /run && mkdir -p /run/systemd/system || exit 1
      PATH=\(folder("bin")):$PATH \(environment) exec "$@"
      """
    return try await ChildProcess(
      ChildProcess.Launch(["unshare", "--mount", "sh", "-c", script, "sh", Built.agent] + words)
    ).wait()
  }

  @Test(
    "where the engine's unit lets nothing be written, the service manager sets the agent up outside",
    .enabled(if: SmallDisk.isPermitted, "mounting needs root and CAP_SYS_ADMIN"),
    arguments: [["install-unit", "--place"], ["uninstall", "--purge"], ["receive", "-"], ["send", "-"]])
  func sandbox(words: [String]) async throws {
    #expect(try await inUnit(words) == .exited(9))
    let asked = try #require(folder.read("asked"))
    #expect(asked.contains("--wait --pipe") && asked.hasSuffix(" \(Built.agent) \(words.joined(separator: " "))\n"))
    // Outside it is done, or fails, but is not handed on again.
    #expect(try await inUnit(words, environment: "EASEL_AGENT_OUTSIDE=1") != .exited(9))
    #expect(folder.read("asked") == asked)
  }

  @Test func `the program that the engine installs agents from stays when this machine's agent comes and goes`()
    async throws
  {
    let installation = Installation(prefix: folder("root"))
    try await installation.install()
    #expect(Files.status(folder("root") + InstallLayout.standard.agentLink)?.is_link == true)
    try await installation.uninstall(purge: false)
    #expect(Files.status(folder("root") + InstallLayout.standard.agentLink) == nil)
    folder.write("root" + InstallLayout.standard.agentLink, "program", mode: 0o755)
    try await installation.install()
    try await installation.uninstall(purge: false)
    #expect(folder.read("root" + InstallLayout.standard.agentLink) == "program")
  }

  @Test func `an older agent's rule for sudo is brought up to date, and none is made where there was none`()
    async throws
  {
    let rule = folder("root") + Installation.sudoers
    try await Installation(prefix: folder("root")).install()
    #expect(Files.status(rule) == nil)
    try Files.makeDirectories(Files.parent(of: rule))
    let old =
      "# A comment.\nalice ALL=(root) NOPASSWD: \(InstallLayout.standard.agent) serve, \(InstallLayout.standard.agent) receive -\n"
    try Files.replace(rule, mode: 0o440, bytes: Array(old.utf8))
    try await Installation(prefix: folder("root")).install()
    #expect(Files.text(rule)! + "\n" == Installation.sudoersText("alice", .standard))
  }
}
