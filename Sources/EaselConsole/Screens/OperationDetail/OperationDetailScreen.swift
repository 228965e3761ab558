internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// An operation as a timeline, a live tree of its steps, and the log of the selected one.
struct OperationDetailScreen: ConsoleScreen {
  let name: String
  private var tree = TreeState()
  private var items: [TreeItem] = []
  private var operation: Operation?
  private var standstill: Standstill?
  /// Whether the selection follows the running step; moving it stops that.
  private var follows = true
  /// The steps that were folded when they had finished; the user may open them again.
  private var folded: Set<String> = []
  private var timeline: Timeline?
  private var log = OperationLog()

  /// Whether it is the remedy of a refusal, to which it returns.
  private let closesWhenDone: Bool

  init(_ name: String, closesWhenDone: Bool = false) {
    self.name = name
    self.closesWhenDone = closesWhenDone
  }

  var drawsPanes: Bool { true }
  var wantsTicks: Bool { closesWhenDone || !log.isComplete }

  mutating func begin(_ surroundings: Surroundings) -> [Request] {
    if closesWhenDone, let operation, [.succeeded, .aborted].contains(operation.status.phase) {
      return [.back, .say(tr("\(name) has ended: \(operation.phaseWord)"), isProblem: false)]
    }
    return log.read()
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    if case .logs(let logs) = reply { log.take(logs) }
    return []
  }

  /// Linear mode has the log as a page of its own.
  private mutating func selectLog(_ surroundings: Surroundings) {
    guard let operation, let site = surroundings.site, !surroundings.environment.isLinear else { return }
    log.select(line, of: operation, site)
  }

  var title: String { name }
  var tab: RootTab { .operations }
  var keyMap: KeyMap { Self.keys }

  static let keys = KeyMap(
    "operation",
    OperationActions.bindings + [
      Binding(
        "operation.log", [.character("L")], tr("Log of the selected host's step"), hint: tr("log"),
        group: tr("Operation")),
      Binding("operation.follow", [.character("f")], tr("Follow the running step"), group: tr("Operation")),
    ])

  var subject: Subject? { Subject(kind: .operation, name: name) }

  func offers(_ action: ActionID) -> Bool {
    if action == "operation.follow" { return operation?.status.phase.isFinal == false }
    if action == "operation.log" { return line?.item.map { item in task(of: item) != nil } ?? false }
    return true
  }

  /// The task of the selected item.
  private func task(of item: String) -> String? {
    operation?.status.steps.first { $0.name == line?.step }?.items.first { $0.name == item }?.task
  }

  mutating func refresh(_ surroundings: Surroundings) {
    guard let site = surroundings.site else { return }
    operation = site.operation(name) ?? operation
    guard let operation else { return }
    standstill = Standstill(of: operation, site)
    let kept = tree.selected(in: items)?.id
    items = OperationOutline.items(operation, site: site)
    timeline = Timeline(operation, site)
    // Linear mode has no keys to unfold them.
    for step in operation.status.steps
    where !surroundings.environment.isLinear && step.state == .done
      && step.items.allSatisfy({ $0.message.isEmpty && $0.state == .done })
    {
      if kept?.hasPrefix(step.name + "/") == true, !follows { continue }
      if folded.insert(step.name).inserted { tree.closed.insert(step.name) }
    }
    let shown = tree.shown(items)
    if follows, !operation.status.phase.isFinal, let step = operation.currentStep {
      let item = step.items.first { $0.state != .done && $0.state != .waiting && $0.state != .skipped }
      let id =
        operation.isWaitingAsPlanned
        ? OperationOutline.waitID(step.name) : item.map { "\(step.name)/\($0.name)" } ?? step.name
      if let index = shown.firstIndex(where: { $0.id == id }) { tree.scroll.selected = index }
    } else if follows, operation.status.phase == .succeeded {
      tree.scroll.selected = max(0, shown.count - 1)
    } else if let kept, let index = shown.firstIndex(where: { $0.id == kept }) {
      tree.scroll.selected = index
    }
    selectLog(surroundings)
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    guard tree.handle(key, items: items) else { return nil }
    follows = false
    selectLog(surroundings)
    return log.isComplete ? [] : log.read() + [.effect(.startTimer("tick", after: .milliseconds(500)))]
  }

  private var line: (step: String, item: String?)? {
    tree.selected(in: items).map { OperationOutline.parts(of: $0.id) }
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    guard let operation else { return [] }
    switch action {
    case "open", "operation.log":
      guard let line, let item = line.item else {
        _ = tree.handle(.space, items: items)
        return []
      }
      guard let task = task(of: item) else {
        return [.say(tr("\(item) has no task in this step: it is waiting or needed none"), isProblem: false)]
      }
      let step = operation.status.steps.first { $0.name == line.step }
      return [.open(LogScreen(task: task, title: "\(item): \(step?.title ?? line.step)"))]
    case "operation.follow" where operation.status.phase.isFinal:
      return [.say(tr("\(name) has ended: there is nothing to follow"), isProblem: false)]
    case "operation.follow":
      follows.toggle()
      return [.say(follows ? tr("following") : tr("not following"), isProblem: false)]
    default: return OperationActions.requests(action, operation: operation, line: line, surroundings)
    }
  }

  mutating func handle(_ mouse: Mouse, _ surroundings: Surroundings) -> [Request] {
    switch mouse.action {
    case .scrollUp: handle(.up, surroundings) ?? []
    case .scrollDown: handle(.down, surroundings) ?? []
    default: []
    }
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    guard let operation else {
      _ = canvas.part(canvas.bounds.inset(horizontal: 2)).paragraph(
        tr("Operation \(name) no longer exists."), .muted)
      return
    }
    let head = OperationHead.draw(operation, surroundings, on: canvas)
    let hasPanes = canvas.height - head >= 20
    // The frame of a pane takes the place of the empty line below the head.
    let body = canvas.rows(.fixed(hasPanes ? head - 1 : head), .flex(1))[1]
    let room = body.height / 2 - (hasPanes ? 0 : 2)
    let lanes = timeline?.lines(width: body.width - 4, room: room, glyphs: canvas.glyphs, selected: line?.item) ?? []
    let parts = body.rows(.fixed(lanes.isEmpty ? 0 : lanes.count + (hasPanes ? 2 : 1)), .flex(1))
    let chart = hasPanes ? parts[0].pane([Span(tr("Timeline"), .heading)]) : parts[0]
    for (row, lane) in lanes.enumerated() { chart.spans(lane, x: hasPanes ? 1 : 2, y: row) }
    var items = items
    // Keeps the times off the frame.
    for index in items.indices where hasPanes && !items[index].trailing.isEmpty {
      items[index].trailing.append(Span(" "))
    }
    Tree(items, empty: tr("Its steps are not known yet.")).draw(&tree, on: hasPanes ? drawLog(on: parts[1]) : parts[1])
  }

  /// - Returns: the inside of the pane of the steps, which is beside or above it.
  private func drawLog(on canvas: Canvas) -> Canvas {
    let half = canvas.width / 2
    let columns = [
      Rect(width: half, height: canvas.height), Rect(x: half, width: canvas.width - half, height: canvas.height),
    ]
    let panes = half >= 55 ? columns.map(canvas.part) : canvas.rows(.flex(3), .flex(2))
    let live = log.isLive && standstill == nil ? [Span("  " + tr("live"), .accent)] : []
    let inside = panes[1].pane([Span(log.title, .heading)] + live)
    log.draw(on: inside.part(inside.bounds.inset(horizontal: 1)))
    return panes[0].pane([Span(tr("Steps"), .heading)])
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    guard let site = surroundings.site, let operation else { return [PlainLine(tr("There is no operation \(name)."))] }
    let progress = OperationProgress(operation, site: site)
    let state = "\(operation.name): \(operation.waitPhrase ?? operation.phaseWord)"
    // Linear mode reads every changed line aloud, so use steps of ten percent.
    let share = operation.status.phase.isMoving ? "\(Int(progress.fraction * 10) * 10)%" : progress.share
    var lines = [PlainLine("\(state), \(progress.given ?? share)")]
    if let standstill { lines.append(PlainLine(standstill.sentence)) }
    if let sequel = OperationHead.sequel(to: operation, surroundings) { lines.append(PlainLine(sequel.text)) }
    if case let message = OperationHead.message(of: operation, surroundings), !message.isEmpty {
      lines.append(PlainLine(message))
    }
    for (index, item) in tree.shown(items).enumerated() {
      let state = item.trailing.plainText.split(separator: " ").joined(separator: " ")
      let text = String(repeating: "  ", count: item.depth) + item.spans.plainText + state.prefixed(": ")
      let isPart = OperationOutline.parts(of: item.id).item != nil && item.depth == 1
      lines.append(PlainLine(text, choice: isPart ? index : nil, identity: item.id))
    }
    return lines
  }

  mutating func select(_ row: Int, _ surroundings: Surroundings) {
    tree.scroll.selected = row
    follows = false
  }

  func actsOnRow(_ action: ActionID) -> Bool {
    action == "operation.log" || action == "operation.skip" && offers(action)
  }
}
