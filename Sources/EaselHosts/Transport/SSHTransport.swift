import EaselHostPlan
import EaselAgentProtocol
import EaselModel
import EaselProcess
import Glibc
import Synchronization

/// Runs the agent over the user's own ssh, with its configuration, agents, jump hosts and keys.
package struct SSHTransport: HostTransport {
  /// The agent's path on the host.
  package struct Agent: Sendable, Hashable {
    package var path = InstallLayout.standard.agent
    /// Used instead of `path` if the host has it.
    package var preferredPath: String?
    /// Added to `serve` and `receive`; for hosts without systemd.
    package var serveArguments: [String] = []
    package var receiveArguments: [String] = []

    package init() {}
  }

  package let target: SSHTarget
  package let settings: SSHSettings
  package let agent: Agent
  private let password: Secret?
  private let siteKey: SiteKeyUse
  package var host: String { target.host }
  package var hasLoginShell: Bool { true }

  /// - Parameter password: the sudo password, if needed; passed only to sudo's standard input.
  package init(_ target: SSHTarget, _ settings: SSHSettings, agent: Agent = Agent(), password: Secret? = nil) {
    self.target = target
    self.settings = settings
    self.agent = agent
    siteKey = SiteKeyUse(target.siteKey != nil)
    self.password = target.privilege == .sudoPassword ? password : nil
  }

  package func start(_ arguments: [String]) async throws -> HostProcess {
    let extra = arguments.first == "serve" ? agent.serveArguments : agent.receiveArguments
    func command(_ path: String) -> String { ShellWord.line(elevation + [path] + arguments + extra) }
    var target = target
    if !siteKey.isGood { target.siteKey = nil }
    var line = command(agent.path)
    // The forced command of the site's key knows the agent's path, and accepts no script.
    if let preferred = agent.preferredPath, target.siteKey == nil {
      line = ShellWord.line([
        "sh", "-c", "test -x \(ShellWord.quote(preferred)) && exec \(command(preferred)); exec \(line)",
      ])
    }
    let launch = try await settings.launch(target, line)
    return try await HostProcess(launch, host: host, first: password)
  }

  /// If the site's key is refused (someone removed it), try the user's own credentials.
  package func takeAnotherWay() -> Bool { siteKey.giveUp() }

  /// The prefix that runs a command as root. `-k` makes sudo always read the password.
  private var elevation: [String] {
    switch target.privilege {
    case .root: []
    case .sudo: ["sudo", "-n", "--"]
    case .sudoPassword: password == nil ? ["sudo", "-n", "--"] : ["sudo", "-k", "-S", "-p", "", "--"]
    }
  }

  /// Ends the shared connection, if there is one.
  package func disconnect() async {
    guard settings.controlFolder != nil else { return }
    var launch = ChildProcess.Launch(
      [settings.program, "-O", "exit"] + settings.options(target) + target.selection + ["--", target.destination])
    launch.environment = SSHSettings.environment()
    _ = await (try? ChildProcess(launch))?.wait()
  }
}

/// Whether a transport still tries the site's key.
private final class SiteKeyUse: Sendable {
  private let good: Atomic<Bool>

  init(_ good: Bool) { self.good = Atomic(good) }

  var isGood: Bool { good.load(ordering: .relaxed) }
  /// Stops using the key; returns whether it was in use until now.
  func giveUp() -> Bool { good.exchange(false, ordering: .relaxed) }
}
