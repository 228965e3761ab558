internal import EaselModel
internal import EaselTerminal
internal import Synchronization

/// The way from a complete form to the result.
extension CommandScreen {
  var commandText: String {
    var shown = call
    for parameter in call.command.parameters {
      shown.values[parameter.name] = call.values[parameter.name]?.map(parameter.hidingSecrets)
    }
    return (["easel"] + shown.words.map(\.shellWord) + (outputPath.map { [">", $0.shellWord] } ?? [])).joined(
      separator: " ")
  }

  mutating func submit(_ surroundings: Surroundings) -> [Request] {
    problem = nil
    guard let complete = input.read() else { return [.say(tr("fix the marked field first"), isProblem: true)] }
    if input.isUnchanged(complete) { return [.say(tr("no value has changed"), isProblem: false)] }
    call = complete
    let changes = input.changes(in: call)
    guard needsReview, !changes.isEmpty else { return start(surroundings) }
    let intro = changes.settings.isEmpty ? tr("With these values:") : tr("This will change:")
    let outro = [[], [Span(tr("Nothing has changed yet."), .muted)]]
    page = .review(ReviewPage(lines: top + [[Span(intro, .heading)]] + changes.lines() + outro, confirm: tr("Apply")))
    return []
  }

  mutating func start(_ surroundings: Surroundings) -> [Request] {
    guard let runner = surroundings.environment.commandLine else { return [] }
    let session = CommandSession(
      outputPath: outputPath, isReadOnly: surroundings.isReadOnly, replaced: input.replacedValues(in: call))
    self.session = session
    state = CommandSession.State()
    confirmedLength = 0
    // It may wait for an answer, so the console must not wait for its end.
    surroundings.environment.blocking { [words = call.words] in runner.run(words, in: session) }
    return follow()
  }

  mutating func answer(_ text: String) -> [Request] {
    session?.answer(text)
    problem = nil
    return follow()
  }

  private mutating func follow() -> [Request] {
    guard let session else { return [] }
    page = .running
    let wait = Request.perform { environment in
      environment.commandLine?.wait(for: session)
      return .commandProgressed
    }
    return [.effect(.startTimer("tick", after: .milliseconds(500))), wait]
  }

  mutating func poll(_ surroundings: Surroundings) -> [Request] {
    guard let session else { return [] }
    state = session.state.withLock { $0 }
    func lines(asking text: String) -> [[Span]] {
      top
        + [input.changes(in: call).lines(), printed, [[Span(text, .warning)]]]
        .filter { !$0.isEmpty }.flatMap { $0 + [[]] }
    }
    switch state.question {
    case .text(let label, let isSecret)?:
      page = .question(Form([Field("answer", label, .text(TextField(isSecret: isSecret)))]))
    case .confirmation(let text)?: page = .review(ReviewPage(lines: lines(asking: text)))
    case .yesOrNo(let text)?:
      page = .review(ReviewPage(lines: lines(asking: text), cancel: tr("No"), confirm: tr("Yes")))
    case .recoveryKey(let key)?: page = .recoveryKey(RecoveryKeyPage(key: key))
    case nil: break
    }
    guard let end = state.end else { return [] }
    self.session = nil
    page = .form
    return requests(after: end, surroundings)
  }

  private mutating func requests(after end: CommandSession.End, _ surroundings: Surroundings) -> [Request] {
    let settings = input.changes(in: call).settings
    switch end {
    case .finished(let note):
      let log = Request.perform { [commandText] _ in .done(.success(tr("done")), command: commandText) }
      guard onSuccess.isEmpty else { return [log] + onSuccess }
      if surroundings.environment.fleet != nil, call.command.path == ["fleet", "rollout"] {
        return [log, .back, .effect(.perform { .openTab(0) }), .say("$ " + commandText, isProblem: false)]
      }
      let hasWritten =
        outputPath != nil
        || call.command.parameters.contains { $0.path != nil && call.values[$0.name]?.isEmpty == false }
      if call.command.effect == .reads, !hasWritten { return [log, .replace(list ?? result([]))] }
      let now = settings.isEmpty ? [] : [[Span(tr("From now on:"))]] + settings.lines(withOld: false) + [[]]
      return [
        log, .replace(result([[Span(tr("Done.") + note.prefixed(" "), .ok)], []] + now)),
        .say("$ " + commandText, isProblem: false),
      ]
    case .outdated(let current):
      input.replaceCurrentValues(by: current)
      let warning = tr("someone else has changed a value meanwhile, so nothing was applied; compare it with yours")
      return [.say(warning, isProblem: true)] + submit(surroundings)
    case .foundProblems: return [.replace(result([[Span(tr("It found problems."), .critical)], []]))]
    case .failed(let error): return requests(after: error, surroundings)
    case .proposed(let proposal):
      let preface = [printed, settings.lines()].filter { !$0.isEmpty }.flatMap { $0 + [[]] }
      let plan = PlanScreen(
        proposal.changes, title: tr("Plan"), confirm: tr("Continue"), tab: tab, typedName: proposal.typedName,
        preface: preface)
      return [hasForm ? .open(plan) : .replace(plan)]
    }
  }

  private mutating func requests(after failure: EaselError, _ surroundings: Surroundings) -> [Request] {
    let error = failure.addressed(to: surroundings.environment.program)
    if error.is(.notConfirmed) { return (hasForm ? [] : [.back]) + [.say(input.words(for: error), isProblem: false)] }
    if input.mark(error) { return [] }
    problem = input.words(for: error)
    if !state.answers.isEmpty, error.is(.wrongPassphrase) || error.is(.passphrasesDiffer) || error.is(.noPassphrase) {
      return start(surroundings)
    }
    let verdict = [[Span(tr("That failed: \(problem ?? "")"), .critical)], []]
    guard failure.category != .usage, !Refusal(failure, surroundings).remedies.isEmpty else {
      return hasForm ? [] : [.replace(result(verdict))]
    }
    if !hasForm { page = .review(ReviewPage(lines: head + verdict, confirm: tr("Try again"))) }
    return [.refuse(failure)]
  }

  private var output: SavedOutput {
    SavedOutput(
      fileName: call.command.path.joined(separator: "-") + ".txt", output: outputPath == nil ? state.output : "",
      transcript: state.transcript)
  }

  private func result(_ verdict: [[Span]]) -> any ConsoleScreen {
    ResultScreen(title: title, tab: tab, page: top + verdict + printed, output: output)
  }

  /// Nil unless a table is all that the command has printed.
  private var list: (any ConsoleScreen)? {
    guard let table = state.table, table.text + "\n" == state.transcript else { return nil }
    return ResultListScreen(title: title, tab: tab, headings: table.headings, rows: table.rows, output: output)
  }
}
