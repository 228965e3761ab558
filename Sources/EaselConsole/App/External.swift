internal import EaselModel
internal import EaselTerminal

/// Sends text to the pager, the editor or a file.
enum External {
  /// Asks where to, and writes a new file there.
  static func save(_ text: String, named name: String) -> [Request] {
    [
      .open(
        FilePicker(.newFile(name.replacing("/", with: "-")), title: tr("Save")) {
          [.write(text.hasSuffix("\n") ? text : text + "\n", to: $0)]
        })
    ]
  }

  /// The program that a command runs, also if it does so through the shell.
  static func program(of command: [String]) -> String? {
    command.count > 2 && command[1] == "-c" && command[0] == "/bin/sh"
      ? CommandCall.split(command[2]).first : command.first
  }

  /// The message if a program cannot run.
  static func needsTerminal(_ program: String) -> String { tr("\(program) needs a terminal") }

  static func show(_ text: String, named name: String, _ surroundings: Surroundings) -> [Request] {
    let environment = surroundings.environment
    guard environment.hasTerminal else { return [.say(needsTerminal("$PAGER"), isProblem: true)] }
    guard !environment.pager.isEmpty else {
      return [.say(tr("$PAGER is not set"), isProblem: true)]
    }

    switch Result(
      doing: tr("writing a file for the pager"), { try environment.files.temporaryFile(named: name, text: text) })
    {
    case .failure(let error): return [.say(error.message, isProblem: true)]
    case .success(let path):
      return [
        .effect(
          .runProgram(environment.pager + [path]) { status in
            status == 0
              ? nil : .note(tr("\(program(of: environment.pager) ?? "") exited with status \(status)"), isProblem: true)
          })
      ]
    }
  }
}

extension External {
  /// The terminal does not say whether it has taken the text.
  static func copy(_ text: String) -> [Request] {
    [
      .effect(.copy(text)),
      .say(tr("sent to the terminal's clipboard; if nothing arrives there, use :save"), isProblem: false),
    ]
  }
}
