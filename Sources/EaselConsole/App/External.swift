internal import EaselModel
internal import EaselTerminal

/// Sends text to the pager, the editor or a file.
enum External {
  /// Writes a new file in the working directory.
  static func save(_ text: String, named name: String, _ surroundings: Surroundings) -> [Request] {
    let environment = surroundings.environment
    return [
      .effect(
        .perform {
          await environment.onThread {
            switch Result(
              doing: tr("saving \(name)"), { try environment.files.saveLog(text + "\n", named: name) })
            {
            case .success(let path): .note(tr("saved to \(path)"), isProblem: false)
            case .failure(let error): .note(error.message + error.advice.prefixed("; "), isProblem: true)
            }
          }
        })
    ]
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
            status == 0 ? nil : .note(tr("\(environment.pager[0]) exited with status \(status)"), isProblem: true)
          })
      ]
    }
  }
}
