import CSys
import EaselAgentProtocol
import EaselConsole
import EaselProcess
import EaselSiteAPI
import Glibc

/// This process and its terminal, for the console.
struct TerminalProcess: ConsoleProcess {
  let statePath: String
  let siteArguments: [String]
  let configFolder: String
  let report = TerminalReport()

  var hostName: String { ThisMachine.hostName() }
  var isInteractive: Bool { Terminal.inputIsTerminal }

  var about: [AboutLine] {
    [
      AboutLine("Easel", Build.current.description), AboutLine("State", statePath),
      AboutLine("Settings file", "\(configFolder)/console"), AboutLine("Key file", "\(configFolder)/keys"),
    ] + report.lines
  }

  func hideInput(_ isHidden: Bool) { if isInteractive { Terminal.hideTyping(isHidden) } }

  func run(_ arguments: [String]) -> Int32 {
    var pointers: [UnsafeMutablePointer<CChar>?] = arguments.map { strdup($0) }
    defer { for pointer in pointers { free(pointer) } }
    pointers.append(nil)
    return csys_tty_run_child(0, &pointers)
  }

  func consoleCommand(for url: String) -> [String] { [ThisMachine.program(), "--site", url] }

  /// Its output stays on the terminal until Enter.
  func addHostCommand(for address: HostAddress) -> [String] {
    var command = [ThisMachine.program()] + siteArguments + ["host", "add", address.name]
    command += (address.address.isEmpty ? [] : ["--address", address.address]) + ["--ask-sudo-password"]
    if let user = address.user { command += ["--user", user] }
    if let port = address.port { command += ["--port", "\(port)"] }
    let script = "\"$@\"; status=$?; printf '\\nPress Enter to return to the console. '; read -r line; exit $status"
    return ["sh", "-c", script, "sh"] + command
  }
}
