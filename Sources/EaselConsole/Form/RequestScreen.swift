internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// A form whose input becomes one request. It closes with the reply as its message.
struct RequestScreen: FormScreen {
  let title: String
  let tab: RootTab
  var form: Form
  /// The fields that must not be empty.
  let required: [String]
  /// Blocks. It returns the reply, and sets the command that does the same first.
  let send: @Sendable (_ texts: [String: String], ConsoleEnvironment, _ command: inout String) throws -> String
  var isSending = false
  var problem: EaselError?

  var steps: FormSteps { .only(tr("continue")) }

  mutating func validate() {
    problem = nil
    for id in required { form.setError(nil, for: id) }
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if action == "form.clear" { return startOver() }
    guard action == "form.next", !isSending else { return [] }
    if let empty = required.first(where: { form.text(of: $0).trimmed.isEmpty }) {
      form.setError(tr("required"), for: empty)
      form.focus(on: empty)
      return []
    }
    isSending = true
    let texts = Dictionary(uniqueKeysWithValues: form.fields.map { ($0.id, $0.text.trimmed) }).filter { !$1.isEmpty }
    let paths = form.fields.filter { $0.path != nil }.compactMap { texts[$0.id] }
    let writes = form.fields.contains { $0.path != nil && $0.path != .input }
    return [
      .perform { [send] environment in
        var command = ""
        let result = Result {
          try environment.files.using(paths, writes: writes) { try send(texts, environment, &command) }
        }
        .map { $0.value + $0.note.prefixed(". ") }.mapError(EaselError.init(wrapping:))
        return .done(result, command: command)
      }
    ]
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    isSending = false
    switch reply {
    case .done(.success(let message), let command):
      return [.back, .say(message.isEmpty ? "$ \(command)" : message, isProblem: false)]
    case .done(.failure(let error), _) where error.commands != nil: return [.refuse(error)]
    case .done(.failure(let error), _): problem = error.addressed(to: surroundings.environment.program)
    default: break
    }
    return []
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    form.draw(
      below: 1, saying: isSending ? tr("submitting ...") : problem?.description ?? "", isProblem: problem != nil,
      most: 4, on: canvas)
  }
}
