internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// An operation as a live tree: steps, hosts, times, and the last line of each log.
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
  private var site: SiteView?

  /// Whether it is the remedy of a refusal, to which it returns.
  private let closesWhenDone: Bool

  init(_ name: String, closesWhenDone: Bool = false) {
    self.name = name
    self.closesWhenDone = closesWhenDone
  }

  var wantsTicks: Bool { closesWhenDone }

  mutating func begin(_ surroundings: Surroundings) -> [Request] {
    if closesWhenDone, let operation, [.succeeded, .aborted].contains(operation.status.phase) {
      return [.back, .say(tr("\(name) has ended: \(operation.phaseWord)"), isProblem: false)]
    }
    return []
  }

  var title: String { name }
  var tab: RootTab { .operations }
  var keyMap: KeyMap { Self.keys }

  static let keys = KeyMap(
    "operation",
    [
      Binding(
        "operation.approve", [.character("&")], tr("Approve it, so that it continues now"), hint: tr("approve"),
        group: tr("Operation"), changes: true),
      Binding(
        "operation.retry", [.character("r")], tr("Retry the stopped steps"), hint: tr("retry"), group: tr("Operation"),
        changes: true),
      Binding(
        "operation.skip", [.character("z")], tr("Skip the step for the selected host"), hint: tr("skip"),
        group: tr("Operation"),
        changes: true),
      Binding(
        "operation.abort", [.character("A")], tr("Abort after the running step"), hint: tr("abort"),
        group: tr("Operation"),
        changes: true),
      Binding(
        "operation.log", [.character("L")], tr("Log of the selected host's step"), hint: tr("log"),
        group: tr("Operation")),
      Binding(
        "operation.target", [.character("t")], tr("Go to the cluster or host that it changes"), hint: tr("target"),
        group: tr("Operation")
      ),
      Binding(
        "operation.engine", [.character("E")], tr("Start an engine if none is running"), hint: tr("start engine"),
        group: tr("Operation"), changes: true),
      Binding(
        "operation.compare", [.character("=")], tr("Compare the definition before and after"), group: tr("Operation")),
      Binding("operation.follow", [.character("f")], tr("Follow the running step"), group: tr("Operation")),
    ])

  var subject: Subject? { operation.map { Subject(kind: $0.spec.target.kind, name: $0.spec.target.name) } }

  func hint(_ action: ActionID) -> String? {
    action != "operation.target" ? nil : subject?.kind == .host ? tr("host") : tr("cluster")
  }

  func offers(_ action: ActionID) -> Bool {
    if action == "cluster.save-kubeconfig" { return operation?.hasCreatedCluster == true }
    if action == "operation.engine" { return standstill != nil }
    if action == "operation.follow" { return operation?.status.phase.isFinal == false }
    if action == "operation.log" { return line?.item.map { item in task(of: item) != nil } ?? false }
    return OperationActions.offers(action, operation)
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
    self.site = site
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
      let id = item.map { "\(step.name)/\($0.name)" } ?? step.name
      if let index = shown.firstIndex(where: { $0.id == id }) { tree.scroll.selected = index }
    } else if let kept, let index = shown.firstIndex(where: { $0.id == kept }) {
      tree.scroll.selected = index
    }
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    guard tree.handle(key, items: items) else { return nil }
    follows = false
    return []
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
    var head = OperationHead.draw(operation, surroundings, on: canvas)
    let lanes = site.map { Timeline.lanes(operation, $0, width: canvas.width - 3) } ?? []
    if case let room = (canvas.height - head) / 2 - 1, room > 1, !lanes.isEmpty {
      let more = lanes.count > room ? [[Span(tr("and \(lanes.count - room + 1) more"), .muted)]] : []
      for lane in lanes.prefix(room - more.count) + more {
        canvas.spans(lane, x: 2, y: head)
        head += 1
      }
      head += 1
    }
    Tree(items, empty: tr("Its steps are not known yet.")).draw(
      &tree, on: canvas.part(Rect(y: head, width: canvas.width, height: canvas.height - head)))
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    guard let site = surroundings.site, let operation else { return [PlainLine(tr("There is no operation \(name)."))] }
    let progress = OperationProgress(operation, site: site)
    let state = "\(operation.name): \(operation.phaseWord)"
    // Linear mode reads every changed line aloud, so use steps of ten percent.
    let share = operation.status.phase.isMoving ? "\(Int(progress.fraction * 10) * 10)%" : progress.share
    var lines = [PlainLine("\(state), \(progress.given ?? share)")]
    if let standstill { lines.append(PlainLine(standstill.sentence)) }
    if let sequel = OperationHead.sequel(to: operation, surroundings) { lines.append(PlainLine(sequel.text)) }
    if !operation.status.message.isEmpty { lines.append(PlainLine(operation.status.message)) }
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

/// The lines above an operation's tree.
enum OperationHead {
  /// The machines or target of the operation.
  private static func about(_ operation: Operation) -> String {
    let names = operation.spec.named.map(\.name)
    if names.count > 2 { return tr("\(names[0]) and \(names.count - 1) more") }
    if !names.isEmpty { return names.joined(separator: ", ") }
    let target = operation.spec.target.name
    return operation.spec.verb.rawValue.hasPrefix("scale-") ? tr("of \(target)") : target
  }

  /// Returns the number of rows used.
  static func draw(_ operation: Operation, _ surroundings: Surroundings, on canvas: Canvas) -> Int {
    guard let site = surroundings.site, canvas.height > 2 else { return 0 }
    let progress = OperationProgress(operation, site: site)
    if canvas.height <= 6 {
      let share = operation.status.phase == .succeeded ? "" : progress.share
      canvas.spans(
        [
          Span(operation.phaseWord, operation.phaseStyle), Span("  \(share)  "),
          Span(Words.duration(progress.elapsed), .muted),
        ], x: 1)
      return 1
    }
    var time = Words.duration(progress.elapsed)
    if let left = surroundings.remaining(of: operation) { time = tr("\(time), about \(Words.duration(left)) left") }
    // Keep both ends close together on wide pages.
    canvas.part(Rect(width: min(canvas.width, 100), height: 1)).statusLine(
      left: [
        Span(" " + Words.verb(operation.spec.verb), .heading),
        Span(" \(about(operation))  "),
        Span(operation.phaseWord, operation.phaseStyle),
      ],
      right: [Span(tr("\(time)  by \(operation.spec.actor) "), .muted)])
    if let given = progress.given {
      canvas.text(given, x: 1, y: 1, operation.status.phase.style)
    } else {
      let style: Style = operation.status.phase == .stopped ? .critical : Style(.bar)
      ProgressBar(progress.fraction, style: style).draw(x: 1, y: 1, width: max(0, canvas.width - 2), on: canvas)
    }
    var row = 2
    func paragraph(_ text: String, _ style: Style) {
      let lines = CellText.wrap(text, width: max(1, canvas.width - 2)).prefix(
        max(0, min(max(3, canvas.height / 3), canvas.height - 6)))
      for line in lines {
        canvas.text(line, x: 1, y: row, style)
        row += 1
      }
    }
    if let standstill = Standstill(of: operation, site) { paragraph(standstill.sentence, .critical) }
    let message = operation.status.message
    if !message.isEmpty, operation.status.phase != .running { paragraph(message, operation.status.phase.style) }
    if let sequel = sequel(to: operation, surroundings) { paragraph(sequel.text, sequel.style) }
    return row + 1
  }

  /// What follows on an operation that has succeeded.
  static func sequel(to operation: Operation, _ surroundings: Surroundings) -> Span? {
    switch surroundings.site.flatMap({ CopyProgress(after: operation, in: $0.snapshot) }) {
    case nil: offer(after: operation, surroundings).map { Span($0, .accent) }
    case .pending, .postponed: Span(tr("The site's copy does not have this backup yet. Do not pull a stick."), .warning)
    case .failed(let target, let error): Span(tr("The copy of the site to \(target) has failed: \(error)"), .critical)
    case .copied: Span(tr("The site is copied to its targets, with this backup."), .accent)
    }
  }

  /// What to do with a cluster that has just been created.
  private static func offer(after operation: Operation, _ surroundings: Surroundings) -> String? {
    guard operation.hasCreatedCluster, surroundings.site?.isSimulated == false,
      surroundings.missingRole(for: "cluster.save-kubeconfig") == nil
    else { return nil }
    let key = surroundings.keys["operation"].keys(for: "cluster.save-kubeconfig").first?.label ?? ":kubeconfig"
    return tr("\(operation.spec.target.name) is ready. Press \(key) to save its kubeconfig to a folder or a stick.")
  }
}
