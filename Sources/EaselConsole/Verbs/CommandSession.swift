package import EaselModel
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

/// What stands between a running command and its page: its output, its questions, and its end.
package final class CommandSession: Sendable {
  package enum End: Sendable {
    /// - Parameter note: when a stick can be pulled; empty without one.
    case finished(note: String)
    /// It has printed them.
    case foundProblems
    case failed(EaselError)
    case proposed(Proposal)
  }

  struct Question: Equatable {
    let number: Int
    let text: String
    let isSecret: Bool
  }

  struct State {
    /// All that is shown, and what of the command's output is meant for programs.
    var transcript = ""
    var output = ""
    var progress = ""
    var question: Question?
    var answers: [String] = []
    var isCancelled = false
    var end: End?
  }

  let state = Mutex(State())
  /// The file that gets the output.
  package let outputPath: String?
  package let isReadOnly: Bool

  init(outputPath: String?, isReadOnly: Bool) { (self.outputPath, self.isReadOnly) = (outputPath, isReadOnly) }

  package var output: String { state.withLock { $0.output } }
  package var isCancelled: Bool { state.withLock { $0.isCancelled } }

  package func write(_ text: String, isOutput: Bool) {
    state.withLock { state in
      if isOutput { state.output += text }
      if !isOutput || outputPath == nil { state.transcript += text }
    }
  }

  package func show(progress: String) { state.withLock { $0.progress = progress } }
  package func end(_ end: End) { state.withLock { $0.end = end } }

  /// Blocks until the user has answered; nil if they have left.
  package func ask(_ text: String, isSecret: Bool, pause: () -> Void) -> String? {
    let lines = text.split(separator: "\n").map(\.trimmed)
    let number = state.withLock { state in
      state.transcript += lines.dropLast().map { $0 + "\n" }.joined()
      state.question = Question(number: state.answers.count, text: lines.last ?? "", isSecret: isSecret)
      return state.answers.count
    }
    while state.withLock({ $0.question != nil && !$0.isCancelled }) { pause() }
    return state.withLock { $0.answers.dropFirst(number).first }
  }
}
