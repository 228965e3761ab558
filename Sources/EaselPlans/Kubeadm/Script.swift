internal import EaselHostPlan

/// A constant shell script. Variable values are passed as positional parameters and never inserted into the text, so no
/// name or label can become a command. Used only if the output of one program determines the next.
struct Script: Sendable {
  var text: String

  init(_ text: String) { self.text = text }

  func command(_ arguments: [String] = [], changesHost: Bool = true) -> Command {
    Command(["/bin/sh", "-c", text, "easel"] + arguments, changesHost: changesHost)
  }

  func reading(_ arguments: [String] = []) -> Command { command(arguments, changesHost: false) }

  func check(_ arguments: [String] = []) -> StepCheck { .command(command(arguments).arguments) }

  /// The command of `$2...` prints exactly `$1`.
  static let prints = Script(#"want=$1; shift; test "$("$@")" = "$want""#)
  /// The command of `$1...` works and prints nothing.
  static let printsNothing = Script(#"out=$("$@") && test -z "$out""#)
  /// The command of `$1...` works and prints something.
  static let printsSomething = Script(#"out=$("$@") && test -n "$out""#)
}
