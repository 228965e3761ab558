package import EaselModel
internal import EaselTerminal
internal import Synchronization

/// The changes that a command would submit. The console shows their plan instead.
package struct Proposal: Error {
  let changes: ChangeSet
  let typedName: String?

  package init(_ intents: [Intent], secrets: [String: [String: Secret]], typedName: String?) {
    var changes = ChangeSet(intents)
    changes.secrets = secrets
    (self.changes, self.typedName) = (changes, typedName)
  }
}

/// The old values of the settings that a command replaces, as its form knew them.
package struct ReplacedValues: Sendable {
  package let command: Command
  package let subject: String?
  /// By the names of the parameters.
  package let values: [String: [String]]
}

/// What stands between a running command and its page: its output, its questions, and its end.
package final class CommandSession: Sendable {
  package enum End: Sendable {
    /// - Parameter note: when a stick can be pulled; empty without one.
    case finished(note: String)
    /// It has printed them.
    case foundProblems
    case failed(EaselError)
    case proposed(Proposal)
    /// It has not run, because a value that it would replace has changed.
    case outdated(current: [String: [String]])
  }

  package enum Question: Sendable {
    case text(String, isSecret: Bool)
    /// The answer to these is `yes` or `no`. Declining a confirmation ends the command.
    case yesOrNo(String), confirmation(String), recoveryKey(Secret)
  }

  struct State {
    /// All that is shown, and what of the command's output is meant for programs.
    var transcript = ""
    var output = ""
    var progress = ""
    /// The headings and rows of the last table in the output, and its text there.
    var table: (headings: [String], rows: [[String]], text: String)?
    /// The last part of the transcript that has styles of its own, by its bytes.
    var styled: (range: Range<Int>, lines: [[Span]])?
    var question: Question?
    var answers: [String] = []
    var isCancelled = false
    var end: End?
  }

  let state = Mutex(State())
  /// The file that gets the output.
  package let outputPath: String?
  package let isReadOnly: Bool
  /// The command must not run if one of these has changed.
  package let replaced: ReplacedValues?

  init(outputPath: String?, isReadOnly: Bool, replaced: ReplacedValues? = nil) {
    self.outputPath = outputPath
    self.isReadOnly = isReadOnly
    self.replaced = replaced
  }

  package var output: String { state.withLock { $0.output } }
  package var isCancelled: Bool { state.withLock { $0.isCancelled } }

  package func write(_ text: String, isOutput: Bool) {
    state.withLock { state in
      if isOutput { state.output += text }
      if !isOutput || outputPath == nil { state.transcript += text }
    }
  }

  func write(_ text: String, shownAs lines: [[Span]]) {
    let start = state.withLock { $0.transcript.utf8.count }
    write(text.escapingControls + "\n", isOutput: true)
    state.withLock { $0.styled = (start..<$0.transcript.utf8.count, lines) }
  }

  /// Whether it has ended, or waits for an answer.
  package var needsUser: Bool { state.withLock { $0.question != nil || $0.end != nil } }

  func cancel() { state.withLock { $0.isCancelled = true } }

  func answer(_ text: String) {
    state.withLock { state in
      state.question = nil
      state.answers.append(text)
    }
  }

  package func noteTable(headings: [String], rows: [[String]], text: String) {
    state.withLock { $0.table = (headings, rows, text) }
  }

  package func show(progress: String) { state.withLock { $0.progress = progress } }
  package func end(_ end: End) { state.withLock { $0.end = end } }

  /// Blocks until the user has answered; nil if they have left.
  package func ask(_ question: Question, pause: () -> Void) -> String? {
    let number = state.withLock { state in
      state.question = question
      return state.answers.count
    }
    while state.withLock({ $0.question != nil && !$0.isCancelled }) { pause() }
    return state.withLock { $0.answers.dropFirst(number).first }
  }
}
