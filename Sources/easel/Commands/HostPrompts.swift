import EaselSite
import EaselModel

/// Asks on the terminal whether an unknown host key is correct.
struct TerminalKeyPrompt: HostKeyPrompt {
  var isInteractive: Bool { Terminal.canAsk }

  func confirms(_ keys: [String], of host: Host) -> Bool {
    let shown = keys.joined(separator: "\n  ")
    let before = host.spec.hostKey.map { "Another key was confirmed before:\n  \($0)\n" } ?? ""
    let answer = Terminal.ask(
      "\(host.name) presents this key, which is not known yet:\n  \(shown)\n\(before)Is it correct? [yes/no] ")
    return answer == "yes"
  }
}

func hostService(_ invocation: Invocation) -> LocalHostService {
  LocalHostService(SiteOpening.directory(invocation), prompt: TerminalKeyPrompt())
}

/// For a host whose sudo asks: installs the agent now, while somebody who knows the password is here. It is sent to sudo's standard
/// input and kept nowhere.
func installWithPassword(_ name: String, _ spec: Host.Spec, _ invocation: Invocation) throws {
  let typed: String?
  if invocation.has("sudo-password-stdin") {
    typed = readLine(strippingNewline: true)
  } else {
    guard Terminal.canAsk else {
      throw EaselError(
        .usage, .noTerminal, "there is no terminal to ask for the sudo password",
        advice: "give it on standard input with --sudo-password-stdin")
    }
    typed = Terminal.askSecret("sudo password on \(name): ")
  }
  guard let typed, !typed.isEmpty else {
    throw EaselError(.usage, .noPassword, "no sudo password was given for \(name)")
  }
  try hostService(invocation).installAgent(on: Host(candidate: name, spec: spec), sudoPassword: Secret(typed))
  Terminal.err(
    "From now on \(spec.user ?? "the login user") can run easel-agent, and nothing else, with sudo on \(name) without a password."
  )
}
