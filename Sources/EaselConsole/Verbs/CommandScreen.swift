internal import EaselModel
internal import EaselTerminal

/// Any verb of the command line: its form, then its plan or its old and new values, its questions, and its result.
struct CommandScreen: ConsoleScreen {
  enum Page {
    case form
    /// Before the command runs, or as one of its questions.
    case review(ReviewPage)
    case running
    case question(Form)
    case recoveryKey(RecoveryKeyPage)
  }

  let title: String
  let heading: String
  let outputPath: String?
  var input: CommandForm
  /// With the values of the form, once that is complete.
  var call: CommandCall
  var page = Page.form
  /// False if the user has already chosen the file that it writes or restores, and it does nothing else.
  var needsReview: Bool
  /// What follows a success, in the place of the result.
  var onSuccess: [Request] = []
  /// Nil unless the command runs.
  var session: CommandSession? { didSet { owner = session.map(SessionOwner.init) } }
  private var owner: SessionOwner?
  var state = CommandSession.State()
  /// The bytes of the transcript that the user has confirmed, and that are not shown again.
  var confirmedLength = 0
  var problem: String?
  /// The first argument for which the form has the known values; nil before it has any.
  private var knownSubject: String?
  private var pager = PagerState(follows: true, wraps: true)

  /// - Parameter asked: the parameters of the form; without any, there is no form. Nil for all.
  init(
    _ call: CommandCall, title: String? = nil, asked: Set<String>? = nil, outputPath: String? = nil
  ) {
    self.call = call
    self.outputPath = outputPath
    self.title = title ?? call.command.name.withCapital
    heading = title ?? call.command.summary
    input = CommandForm(call, asking: asked)
    needsReview = call.command.effect == .changes
  }

  static let keys = KeyMap(
    "output",
    [
      Binding(
        "output.save", [.character(">")], tr("Save the output to a folder or a stick"), hint: tr("save"),
        group: tr("Output")),
      Binding("page.pager", [.character("p")], tr("Open the output in $PAGER"), group: tr("Output")),
    ] + ObjectList<[String]>.bindings)

  var tab: RootTab {
    let tabs: [Kind: RootTab] = [
      .cluster: .clusters, .machine: .clusters, .volume: .clusters, .host: .hosts, .operation: .operations,
    ]
    return call.command.parameters.first?.objects.flatMap { tabs[$0] } ?? .settings
  }

  var hasForm: Bool { !input.form.fields.isEmpty }
  var review: ReviewPage? { if case .review(let review) = page { review } else { nil } }
  var showsRecoveryKey: Bool { if case .recoveryKey = page { true } else { false } }
  var keyMap: KeyMap { isTyping ? FormKeys.keys : review != nil ? ReviewPage.keys : Self.keys }
  var isTyping: Bool { plainForm != nil }
  var isFlow: Bool { true }
  var wantsTicks: Bool { if case .running = page { true } else { false } }

  var plainForm: Form? {
    get {
      switch page {
      case .form: input.form
      case .question(let form): form
      case .recoveryKey(let key): key.form
      case .review, .running: nil
      }
    }
    set {
      guard let newValue else { return }
      switch page {
      case .form: input.form = newValue
      case .question: page = .question(newValue)
      case .recoveryKey(let old): page = .recoveryKey(RecoveryKeyPage(key: old.key, form: newValue))
      case .review, .running: break
      }
    }
  }

  var plainIntro: String? {
    switch page {
    case .form: problem ?? heading
    case .question: body.map(\.plainText).joined(separator: "\n  ")
    case .recoveryKey(let key): key.plainText
    case .review, .running: nil
    }
  }

  var flowStep: String? {
    switch page {
    case .form: nil
    case .review: tr("review")
    case .running: tr("running")
    case .question, .recoveryKey: tr("question \(state.answers.count + 1)")
    }
  }

  var steps: FormSteps {
    guard case .form = page else { return .only(tr("continue")) }
    return .only(needsReview ? tr("review the changes") : call.command.effect == .plans ? tr("plan") : tr("continue"))
  }

  func offers(_ action: ActionID) -> Bool {
    isTyping || review != nil
  }

  mutating func begin(_ surroundings: Surroundings) -> [Request] {
    switch page {
    case .form:
      let lookUp = loadKnownValues(surroundings)
      return hasForm ? lookUp : submit(surroundings)
    case .running: return poll(surroundings)
    default: return []
    }
  }

  private mutating func loadKnownValues(_ surroundings: Surroundings) -> [Request] {
    let subject = input.subject
    guard let runner = surroundings.environment.commandLine, knownSubject != subject ?? "" else { return [] }
    guard surroundings.site != nil || !surroundings.environment.hasSite else { return [] }
    knownSubject = subject ?? ""
    let command = call.command
    let known = surroundings.site.map { runner.knownValues(of: command, subject: subject, in: $0.snapshot) }
    input.take(known ?? KnownValues(), adding: false)
    return [.perform { _ in .knownValues(runner.lookUpValues(of: command, subject: subject), subject: subject) }]
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    switch reply {
    case .knownValues(let values, let subject) where subject ?? "" == knownSubject: input.take(values, adding: true)
    // Only the screen on top gets the tick, and may replace itself.
    case .commandProgressed: return [.effect(.startTimer("tick", after: .zero))]
    case .recoveryKeySaved(.success(let sentence)) where showsRecoveryKey:
      session?.write(sentence + "\n", isOutput: false)
      return answer("yes")
    case .recoveryKeySaved(.failure(let error)) where showsRecoveryKey:
      plainForm?.setError(error.description, for: "file")
    default: break
    }
    return []
  }

  func left(_ surroundings: Surroundings) -> [Request] {
    // The console returns to a recovery key, and asks.
    if !showsRecoveryKey { session?.cancel() }
    return []
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    if var review {
      guard review.pager.handle(key) else { return nil }
      page = .review(review)
      return []
    }
    guard var form = plainForm else { return key != .left && pager.handle(key) ? [] : nil }
    if case .question = page, key == .pageUp || key == .pageDown { return pager.handle(key) ? [] : nil }
    if showsRecoveryKey, key == .enter, form.focused?.text != "" { return perform("form.next", surroundings) }
    if surroundings.keys["form"].action(for: key) == "form.browse" { return browseForList() }
    let focused = form.focused?.id ?? ""
    let outcome = form.handle(key)
    if outcome == .changed { form.setError(nil, for: focused) }
    plainForm = form
    if outcome == .unused { return nil }
    if outcome == .submitted { return perform("form.next", surroundings) }
    return form.focused?.id == focused ? [] : loadKnownValues(surroundings)
  }

  /// Adds a path to a field with several values; nil for any other field.
  private func browseForList() -> [Request]? {
    guard case .form = page, let field = input.form.focused, let use = field.path,
      call.command.parameters.contains(where: { $0.name == field.id && $0.repeats })
    else { return nil }
    let start = field.text.hasSuffix("=") ? field.text : field.text + " "
    return [.open(FilePicker(use, title: field.label) { [.fill(start + $0.shellWord)] })]
  }

  mutating func paste(_ text: String) { _ = plainForm?.paste(text) }

  /// Escape returns from a review to the form.
  mutating func unwind() -> Bool {
    guard review != nil, hasForm else { return false }
    session.take()?.cancel()
    page = .form
    return true
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    switch (page, action) {
    case (.form, "form.next"): return loadKnownValues(surroundings) + submit(surroundings)
    case (.question(let form), "form.next"): return answer(form.fields[0].typed)
    case (.recoveryKey(var key), "form.next"):
      if key.isConfirmed, key.form.text(of: "file").isEmpty { return answer("yes") }
      defer { page = .recoveryKey(key) }
      return key.save()
    case (.review(var review), "tab.next"), (.review(var review), "tab.previous"):
      review.isConfirmFocused.toggle()
      page = .review(review)
      return []
    case (.review(let review), "plan.pager"):
      return External.show(review.lines.map(\.plainText).joined(separator: "\n"), named: "plan.txt", surroundings)
    case (.review(let review), "plan.copy"): return External.copy(review.lines.map(\.plainText).joined(separator: "\n"))
    case (.review, "plan.command"): return [.say("$ " + commandText, isProblem: false)]
    case (.review(let review), "open"):
      problem = nil
      guard session != nil else { return review.isConfirmFocused ? start(surroundings) : unwind() ? [] : [.back] }
      confirmedLength = state.transcript.utf8.count
      return answer(review.isConfirmFocused ? "yes" : "no")
    default: return []
    }
  }

  /// The heading, unless the title above the page says the same.
  var top: [[Span]] { (heading == title ? [] : [[Span(heading, .heading)]]) + [[]] }

  /// The heading, and the values that the form does not ask for.
  var head: [[Span]] {
    top + (input.fixed.isEmpty ? [] : input.fixed.lines() + [[]])
  }

  /// What the command has printed since the last confirmation.
  var printed: [[Span]] {
    let bytes = state.transcript.utf8
    func plain(from start: Int, to end: Int) -> [[Span]] {
      CommandOutput.lines(String(decoding: bytes.prefix(end).dropFirst(start), as: UTF8.self))
    }
    guard let styled = state.styled, styled.range.lowerBound >= confirmedLength else {
      return plain(from: confirmedLength, to: bytes.count)
    }
    let before = plain(from: confirmedLength, to: styled.range.lowerBound)
    let after = plain(from: styled.range.upperBound, to: bytes.count)
    return before + styled.lines + after
  }

  private var body: [[Span]] {
    let progress = [[Span(state.progress.isEmpty ? tr("Running; Esc stops it.") : state.progress, .info)]]
    return head + printed + (wantsTicks ? progress : problem.map { [[Span($0, .critical)]] } ?? [])
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    switch page {
    case .form:
      let used = draw(head + (problem.map { [[Span($0, .critical)], []] } ?? []), most: canvas.height / 2, on: canvas)
      input.form.draw(below: used, saying: "", isProblem: false, most: 0, on: canvas)
    case .review(var review):
      review.draw(on: canvas)
      page = .review(review)
    case .running: _ = draw(body, most: canvas.height, on: canvas)
    case .question(var form):
      let used = draw(body + (body.last?.isEmpty == true ? [] : [[]]), most: canvas.height - 3, on: canvas)
      form.draw(below: used, saying: "", isProblem: false, most: 0, on: canvas)
    case .recoveryKey(var key): key.draw(on: canvas)
    }
  }

  /// Draws lines at the top, and returns the number of rows that they take.
  private mutating func draw(_ lines: [[Span]], most: Int, on canvas: Canvas) -> Int {
    let width = max(1, canvas.width - 2)
    let rows = lines.suffix(max(0, most)).reduce(0) { $0 + max(1, CellText.wrap($1, width: width, hang: 0).count) }
    let height = max(0, min(rows, most))
    Pager(lines).draw(&pager, on: canvas.part(Rect(x: 1, width: width, height: height)))
    return height
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    (review?.lines ?? body).map { PlainLine($0.plainText) }
  }
}

/// Ends a command whose page is gone, however that was closed. The command would otherwise wait for an answer for ever.
private final class SessionOwner {
  private let session: CommandSession

  init(_ session: CommandSession) { self.session = session }
  deinit { session.cancel() }
}
