internal import EaselModel
internal import EaselTerminal
internal import Synchronization

/// Any verb of the command line: its form, then its questions and its output. A change goes on to the console's own plan.
struct CommandScreen: ConsoleScreen {
  let title: String
  var tab: RootTab { .settings }
  private var call: CommandCall
  private var form: Form
  private let outputPath: String?
  /// What follows a success, in the place of the output.
  var onSuccess: [Request] = []
  /// Nil while the form is shown.
  private var session: CommandSession?
  private var state = CommandSession.State()
  private var answer = Form([])
  private var problem: EaselError?
  private var pager = PagerState(wraps: true)
  private var page: [[Span]] = []

  /// - Parameter asked: the parameters of the form; without any, the command starts at once. Nil for all.
  init(
    _ call: CommandCall, title: String? = nil, asked: Set<String>? = nil, outputPath: String? = nil, _ site: SiteView?
  ) {
    (self.call, self.outputPath, self.title) = (call, outputPath, title ?? "easel \(call.command.name)")
    form = Form(
      call.command.parameters.filter { asked?.contains($0.name) ?? true }.map {
        Self.field($0, call.values[$0.name] ?? [], site)
      })
  }

  private static func field(_ parameter: Command.Parameter, _ values: [String], _ site: SiteView?) -> Field {
    let (name, help) = (
      parameter.name, parameter.help + "." + (parameter.repeats ? " " + tr("Separate several with blanks.") : "")
    )
    if parameter.form == .flag {
      return Field(name, name, .flag(!values.isEmpty), help: help, keys: tr("Space toggles it."))
    }
    if !parameter.choices.isEmpty {
      let options =
        (parameter.isRequired || parameter.repeats ? [] : [Option("", tr("not set"))])
        + parameter.choices.map { Option($0, $0) }
      let chosen = values.isEmpty && !parameter.repeats ? [options[0].id] : values
      return Field(
        name, name, .choice(Choice(options, chosen: Set(chosen), allowsSeveral: parameter.repeats)),
        help: parameter.help + ".")
    }
    let text = (parameter.repeats ? values.map(\.shellWord) : values).joined(separator: " ")
    var field = Field(
      name, name, .text(TextField(text, limit: 4096)), help: help, placeholder: parameter.placeholder,
      path: parameter.path)
    if let kind = parameter.objects, let site {
      field.suggestions = Suggestions(
        site.snapshot.objects.objects(of: kind).prefix(200).map { Option($0.name, $0.name) }, for: text)
    }
    return field
  }

  private var hasForm: Bool { session == nil && !form.fields.isEmpty }
  private var isAsking: Bool { state.question != nil }
  var keyMap: KeyMap { isTyping ? FormKeys.keys : Self.keys }
  var isTyping: Bool { hasForm || isAsking }
  var plainForm: Form? { hasForm ? form : isAsking ? answer : nil }
  var plainIntro: String? { hasForm ? problem?.description ?? call.command.summary : isAsking ? state.transcript : nil }
  var flowStep: String? { state.question.map { tr("question \($0.number + 1)") } }
  var steps: FormSteps { .only(tr("continue")) }
  var isFlow: Bool { state.end == nil }
  var wantsTicks: Bool { session != nil && state.end == nil }

  static let keys = KeyMap(
    "output",
    [
      Binding(
        "output.save", [.character(">")], tr("Save the output to a folder or a stick"), hint: tr("save"),
        group: tr("Output")),
      Binding("page.pager", [.character("p")], tr("Open the output in $PAGER"), group: tr("Output")),
    ])

  func offers(_ action: ActionID) -> Bool { action != "output.save" || !state.output.isEmpty && outputPath == nil }

  mutating func begin(_ surroundings: Surroundings) -> [Request] {
    guard let session else { return form.fields.isEmpty ? start(surroundings) : [] }
    guard state.end == nil else { return [] }
    let before = state.question
    state = session.state.withLock { $0 }
    if let question = state.question, question != before {
      answer = Form([
        Field("answer", tr("Answer"), .text(TextField(limit: 4096, isSecret: question.isSecret)), help: question.text)
      ])
      if question.isSecret { answer.fields[0].label = String(question.text.trimmingSuffix(":")) }
    }
    compose(surroundings)
    return state.end.map { end($0, surroundings) } ?? []
  }

  private mutating func start(_ surroundings: Surroundings) -> [Request] {
    guard let runner = surroundings.environment.commandLine else { return [] }
    let (session, words) = (CommandSession(outputPath: outputPath, isReadOnly: surroundings.isReadOnly), call.words)
    (self.session, state, problem) = (session, CommandSession.State(), nil)
    compose(surroundings)
    // It may wait for an answer, so the console must not wait for it.
    surroundings.environment.blocking { runner.run(words, in: session) }
    return [.effect(.startTimer("tick", after: .milliseconds(100)))]
  }

  private var text: String {
    (["easel"] + call.words.map(\.shellWord) + (outputPath.map { [">", $0.shellWord] } ?? [])).joined(separator: " ")
  }

  private mutating func end(_ end: CommandSession.End, _ surroundings: Surroundings) -> [Request] {
    let text = text
    switch end {
    case .finished: return [.perform { _ in .done(.success(tr("done")), command: text) }] + onSuccess
    case .foundProblems: return []
    case .failed(let error):
      if !form.fields.isEmpty {
        (session, state, problem) = (nil, CommandSession.State(), error.addressed(to: surroundings.environment.program))
      }
      return []
    case .proposed(let proposal):
      let preface = state.transcript.split(separator: "\n", omittingEmptySubsequences: false).drop(while: \.isEmpty).map
      { [Span(String($0))] }
      let plan = PlanScreen(
        proposal.changes, title: tr("Plan"), confirm: tr("Continue"), tab: tab, typedName: proposal.typedName,
        preface: preface)
      (session, state) = (nil, CommandSession.State())
      return [form.fields.isEmpty ? .replace(plan) : .open(plan)]
    }
  }

  private mutating func compose(_ surroundings: Surroundings) {
    page =
      [[Span("$ " + text, .muted)]]
      + state.transcript.split(separator: "\n").suffix(UnitLog.lineLimit).map { [Span(String($0))] }
    switch state.end {
    case nil where !isAsking:
      page += [[], [Span(state.progress.isEmpty ? tr("Running; Esc stops it.") : state.progress, .info)]]
    case .finished(let note)?: page += [[], [Span(tr("Done.") + note.prefixed(" "), .ok)]]
    case .foundProblems?: page += [[], [Span(tr("It found problems."), .critical)]]
    case .failed(let error)?:
      page += [[], [Span(error.addressed(to: surroundings.environment.program).description, .critical)]]
    default: break
    }
    pager.follows = true
  }

  func left(_ surroundings: Surroundings) -> [Request] {
    session?.state.withLock { $0.isCancelled = true }
    return []
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    guard isTyping else { return key != .left && pager.handle(key) ? [] : nil }
    if isAsking, key == .pageUp || key == .pageDown { return pager.handle(key) ? [] : nil }
    switch hasForm ? form.handle(key) : answer.handle(key) {
    case .unused: return nil
    case .submitted: return perform("form.next", surroundings)
    case .changed, .moved:
      for field in form.fields { form.setError(nil, for: field.id) }
      return []
    }
  }

  mutating func paste(_ text: String) { _ = hasForm ? form.paste(text) : answer.paste(text) }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    switch action {
    case "output.save": return External.save(state.output, named: call.command.path.joined(separator: "-") + ".txt")
    case "page.pager": return External.show(state.transcript, named: "output.txt", surroundings)
    case "form.next" where isAsking:
      let text = answer.fields[0].typed
      session?.state.withLock { ($0.question, $0.answers) = (nil, $0.answers + [text]) }
      state.question = nil
      return [.effect(.startTimer("tick", after: .milliseconds(100)))]
    case "form.next" where hasForm:
      for parameter in call.command.parameters {
        guard let field = form[parameter.name] else { continue }
        switch field.value {
        case .flag(let isOn): call.values[parameter.name] = isOn ? [""] : []
        case .choice(let choice): call.values[parameter.name] = parameter.choices.filter(choice.chosen.contains)
        case .text:
          call.values[parameter.name] =
            parameter.repeats ? CommandCall.split(field.text) : [field.text.trimmed].filter { !$0.isEmpty }
        }
        guard parameter.isRequired, call.values[parameter.name] == [] else { continue }
        form.setError(tr("required"), for: parameter.name)
        form.focus(on: parameter.name)
        return []
      }
      return start(surroundings)
    default: return []
    }
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    if hasForm {
      let head = canvas.part(Rect(x: 1, width: canvas.width - 2, height: 2)).paragraph(call.command.summary, .heading)
      return form.draw(
        below: min(2, head) + 1, saying: problem?.description ?? "", isProblem: true, most: 4, on: canvas)
    }
    let height = max(0, canvas.height - (isAsking ? 5 : 0))
    Pager(page).draw(&pager, on: canvas.part(Rect(x: 1, width: canvas.width - 1, height: height)))
    guard let question = state.question else { return }
    if !question.isSecret { canvas.text(question.text, x: 1, y: height, .heading) }
    answer.draw(below: height + 1, saying: "", isProblem: false, most: 0, on: canvas)
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] { page.map { PlainLine($0.plainText) } }
}

extension String {
  fileprivate func trimmingSuffix(_ suffix: String) -> Substring {
    hasSuffix(suffix) ? dropLast(suffix.count) : self[...]
  }
}
