internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// The log of a task: follows, searches and wraps, also while the cluster is down.
struct LogScreen: ConsoleScreen {
  let task: String
  let title: String
  var tab: RootTab { .operations }
  var keyMap: KeyMap { Self.keys }
  /// The maximum number of lines.
  private static let kept = 5000
  private var texts: [String] = []
  private var dropped = 0
  private var pager = PagerState(follows: true)
  private var search = FilterLine(prompt: "/")
  private var problem: EaselError?
  private var isAsking = false
  /// Whether the task has finished and its log is complete.
  private var isOver = false

  init(task: String, title: String) { (self.task, self.title) = (task, title) }

  static let keys = KeyMap(
    "log",
    [
      Binding("log.search", [.character("/")], tr("Search"), hint: tr("search"), group: tr("Log")),
      Binding("log.next", [.character("n")], tr("Next match"), group: tr("Log")),
      Binding("log.previous", [.character("N")], tr("Previous match"), group: tr("Log")),
      Binding("log.follow", [.character("f")], tr("Follow new lines"), hint: tr("follow"), group: tr("Log")),
      Binding("log.wrap", [.character("w")], tr("Wrap long lines"), hint: tr("wrap"), group: tr("Log")),
      Binding("log.pager", [.character("p")], tr("Open in $PAGER"), hint: tr("pager"), group: tr("Log")),
      Binding("log.copy", [.character("y")], tr("Copy to the clipboard"), group: tr("Log")),
    ])

  var isTyping: Bool { search.isEditing }
  var wantsTicks: Bool { true }

  mutating func begin(_ surroundings: Surroundings) -> [Request] {
    guard !isAsking else { return [] }
    let ended = surroundings.site?.task(task)?.status.state.isFinal ?? false
    // Read once more after the task has finished.
    isOver = ended && !texts.isEmpty
    if isOver { return [] }
    isAsking = true
    let from = dropped + texts.count
    return [.send(GetTaskLog(task: task, from: from)) { .log($0, from: from) }]
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    guard case .log(let result, let from) = reply else { return [] }
    isAsking = false
    switch result {
    case .failure(let error): problem = error
    case .success(let more):
      problem = nil
      guard from == dropped + texts.count else { return [] }
      texts += more
      if texts.count > Self.kept {
        dropped += texts.count - Self.kept
        texts.removeFirst(texts.count - Self.kept)
      }
    }
    return []
  }

  private var page: Pager { Pager(texts.map { [Span($0)] }) }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    if search.isEditing {
      let outcome = search.handle(key)
      pager.search = search.text
      return outcome == .accepted ? find() : []
    }
    if key == .left, pager.left == 0 { return nil }
    return pager.handle(key) ? [] : nil
  }

  /// Moves to the next match and reports the number of matches; does not scroll if it is visible.
  private mutating func find(backward: Bool = false) -> [Request] {
    let (text, lines) = (pager.search, page.lines)
    if text.isEmpty { return [.say(tr("there is no search yet"), isProblem: false)] }
    guard pager.find(lines, backward: backward) else { return [.say(tr("no match for \(text)"), isProblem: true)] }
    let count = pager.matches(in: lines)
    return [.say(tr(count, one: "1 line matches \(text)", other: "\(count) lines match \(text)"), isProblem: false)]
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    switch action {
    case "log.search": search.begin("")
    case "log.next": return find()
    case "log.previous": return find(backward: true)
    case "log.follow": pager.follows.toggle()
    case "log.wrap": pager.wraps.toggle()
    case "log.copy": return External.copy(texts.joined(separator: "\n"))
    case "log.pager": return External.show(texts.joined(separator: "\n"), named: "log.txt", surroundings)
    default: break
    }
    return []
  }

  mutating func paste(_ text: String) { search.paste(text) }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    let body = canvas.part(Rect(x: 1, width: canvas.width - 1, height: canvas.height - 1))
    if texts.isEmpty {
      let text = problem.map { $0.description } ?? tr("No log lines yet. They appear while the step runs on the host.")
      _ = body.paragraph(text, y: min(1, body.height - 1), problem == nil ? .muted : .warning)
    }
    page.draw(&pager, on: body)
    let line = canvas.part(Rect(y: canvas.height - 1, width: canvas.width, height: 1))
    if search.isEditing {
      search.draw(on: line)
    } else {
      let count = dropped + texts.count
      var words = [tr(count, one: "\(count) line", other: "\(count) lines")]
      if dropped > 0 { words.append(tr("the first \(dropped) were dropped")) }
      if pager.follows { words.append(tr("following")) }
      if problem != nil, !texts.isEmpty { words.append(tr("the host does not respond")) }
      line.text(words.joined(separator: ", "), x: 1, .muted)
    }
  }

  var endsWithNewest: Bool { true }

  /// The matching lines; all without a search.
  private var found: [String] {
    let test = ListFilter(search.text)
    return test.isEmpty ? texts : texts.filter { text in test.matches { _ in [text] } }
  }

  var plainFilter: (text: String, shown: Int, all: Int)? {
    search.text.isEmpty ? nil : (search.text, found.count, texts.count)
  }

  func plainLog(after number: Int?) -> PlainLog? {
    let test = ListFilter(search.text)
    let new = number.map { texts.dropFirst($0 - dropped) } ?? texts.suffix(PlainLog.first)
    return PlainLog(
      lines: new.filter { text in test.isEmpty || test.matches { _ in [text] } }, last: dropped + texts.count,
      isOver: isOver)
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    if !texts.isEmpty { return found.map { PlainLine($0) } }
    return [
      PlainLine(problem?.description ?? tr("No log lines yet. They appear while the step runs on the host."))
    ]
  }
}
