package import EaselSiteAPI

/// The process and the terminal in which the console runs.
package protocol ConsoleProcess: Sendable {
  /// Facts for the Settings page; read on the UI thread.
  var about: [AboutLine] { get }
  var hostName: String { get }
  /// Whether input comes from a terminal. Linear mode runs programs only then.
  var isInteractive: Bool { get }
  /// Runs a program on the terminal, in linear mode, and returns its exit status.
  func run(_ arguments: [String]) -> Int32
  /// Turns echo off for a secret in linear mode, or on again.
  func hideInput(_ isHidden: Bool)
  /// The command that opens the console of another site.
  func consoleCommand(for url: String) -> [String]
  /// The command that adds a host and asks for its sudo password on the terminal itself.
  func addHostCommand(for address: HostAddress) -> [String]
}

/// A fact about the program or the terminal.
package struct AboutLine: Sendable, Hashable {
  package var label: String
  package var value: String

  package init(_ label: String, _ value: String) { (self.label, self.value) = (label, value) }
}
