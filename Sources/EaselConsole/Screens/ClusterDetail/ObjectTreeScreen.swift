internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// The Cluster API objects of a cluster as a live tree, with the conditions of the selected one.
struct ObjectTreeScreen: ConsoleScreen {
  let cluster: String
  private var tree = TreeState()
  /// Nil before the first answer.
  private var objects: [ManagedObject]?
  private var items: [TreeItem] = []
  private var problem: EaselError?
  private var polling = Polling()
  private var now = Timestamp.zero

  init(_ cluster: String) { self.cluster = cluster }

  var title: String { tr("Cluster API objects of \(cluster)") }
  var tab: RootTab { .clusters }
  var keyMap: KeyMap { Self.keys }
  var wantsTicks: Bool { true }

  static let keys = KeyMap("cluster-objects", [])

  mutating func refresh(_ surroundings: Surroundings) { now = surroundings.site?.now ?? now }

  mutating func begin(_ surroundings: Surroundings) -> [Request] {
    polling.isDue() ? [.send(ListClusterObjects(cluster: cluster), then: Reply.objects)] : []
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    guard case .objects(let result) = reply else { return [] }
    polling.end(pause: 6)
    problem = nil
    switch result {
    case .success(let found):
      let selected = tree.selected(in: items)?.id
      objects = found
      items = found.enumerated().map { index, object in
        let hasChildren = found.indices.contains(index + 1) && found[index + 1].depth > object.depth
        let style: Style = object.isReady.map { $0 ? .ok : .warning } ?? .muted
        return TreeItem(
          "\(object.kind)/\(object.name)", depth: object.depth, hasChildren: hasChildren,
          [Span(object.kind, .muted), Span(" "), Span(object.name)], trailing: [Span(object.summary, style)])
      }
      let shown = tree.shown(items)
      if let selected, let index = shown.firstIndex(where: { $0.id == selected }) { tree.scroll.selected = index }
    case .failure(let error): problem = error
    }
    return []
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    tree.handle(key == .enter ? .space : key, items: items) ? [] : nil
  }

  mutating func handle(_ mouse: Mouse, _ surroundings: Surroundings) -> [Request] {
    switch mouse.action {
    case .scrollUp: handle(.up, surroundings) ?? []
    case .scrollDown: handle(.down, surroundings) ?? []
    default: []
    }
  }

  private var selected: ManagedObject? {
    let id = tree.selected(in: items)?.id
    return objects?.first { "\($0.kind)/\($0.name)" == id }
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    var details = PageText(labelWidth: 26)
    if let problem { details.text(problem.description, .critical) }
    if let selected {
      details.heading(tr("Conditions of \(selected.kind) \(selected.name)"))
      details.conditions(selected.conditions, at: now)
    }
    let height = min(details.lines.count, canvas.height / 2)
    let upper = canvas.part(Rect(width: canvas.width, height: canvas.height - height))
    Tree(items, empty: objects == nil ? tr("Asking the API server ...") : tr("It has none.")).draw(&tree, on: upper)
    for (row, line) in details.lines.prefix(height).enumerated() {
      canvas.spans(line, x: 1, y: canvas.height - height + row, width: canvas.width - 1)
    }
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    if let problem { return [PlainLine(problem.description)] }
    guard let objects else { return [PlainLine(tr("Asking the API server ..."))] }
    return objects.map { object in
      let indent = String(repeating: "  ", count: object.depth)
      return PlainLine("\(indent)\(object.kind) \(object.name): \(object.summary)")
    }
  }
}
