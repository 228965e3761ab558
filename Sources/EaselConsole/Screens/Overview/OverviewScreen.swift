internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// The first page: problems with the key to press, then the state of the site.
struct OverviewScreen: ConsoleScreen {
  var title: String { tr("Overview") }
  var tab: RootTab { .overview }
  var keyMap: KeyMap { Self.keys }

  private var layout: OverviewLayout?
  /// The page size for which it was made.
  private var page = Size(width: 80, height: 20)
  /// The lines that can be selected.
  private var choices: [(pane: Int, line: Int)] = []
  private var place = 0
  /// The identity of the selected line. Until the user moves, the selection stays on the most urgent one.
  private var kept: String?
  /// The first visible line of each pane.
  private var tops: [OverviewPane.Kind: Int] = [:]
  /// The pane about the selected line, until that or the site changes.
  private var detail: OverviewPane?

  static let keys = KeyMap(
    "overview",
    [
      Binding("open", [.enter], tr("Open what is selected"), hint: tr("open"), group: tr("Overview")),
      PodScreen.logs,
      Binding(
        "overview.diagnose", [.character("i")], tr("Diagnose the selected cluster or host"), hint: tr("diagnose"),
        group: tr("Overview")),
      ClusterActions.workloads,
      Binding(
        "operation.retry", [.character("r")], tr("Retry the selected operation"), group: tr("Overview"), changes: true),
      Binding(
        "host.shutdown", [.character("P")], tr("Power on the selected host"), hint: tr("power on"),
        group: tr("Overview"), changes: true),
      Binding(
        "cluster.create", [.character("c")], tr("Create a cluster"), hint: tr("create cluster"), group: tr("Overview"),
        changes: true),
      Binding("overview.clusters", [], tr("All clusters"), group: tr("Overview")),
      Binding("overview.hosts", [], tr("All hosts"), group: tr("Overview")),
      Binding("overview.operations", [], tr("All operations"), group: tr("Overview")),
    ])

  private func line(_ choice: (pane: Int, line: Int)) -> OverviewLine? {
    layout?.panes[choice.pane].pane.lines[choice.line]
  }
  private var chosen: OverviewLine? { choices.indices.contains(place) ? line(choices[place]) : nil }
  var subject: Subject? { chosen?.place?.subject }

  /// The full text of the selected line, if it is truncated and no pane has it.
  var footnote: String? {
    guard let chosen, layout?.isFramed == false else { return nil }
    return chosen.spans.cellWidth > page.width - 1 - min(chosen.trailing.cellWidth, page.width / 3) ? chosen.full : nil
  }

  func offers(_ action: ActionID) -> Bool {
    switch (action, chosen?.place) {
    case ("pod.logs", .pod?), ("operation.retry", .operation?): true
    case ("pod.logs", _), ("operation.retry", _), ("open", nil): false
    case ("host.shutdown", _): chosen?.powersOn != nil
    case ("overview.diagnose", _): subject != nil
    case ("cluster.workloads", _): subject?.kind == .cluster
    default: true
    }
  }

  func actsOnRow(_ action: ActionID) -> Bool {
    ["operation.retry", "host.shutdown", "overview.diagnose", "pod.logs"].contains(action)
      || action != "cluster.create" && action.rawValue.hasPrefix("cluster.")
  }

  mutating func refresh(_ surroundings: Surroundings) { compose(surroundings) }

  private mutating func compose(_ surroundings: Surroundings) {
    guard let site = surroundings.site else { return }
    let source = OverviewPanes(
      site: site, mayChange: !surroundings.isReadOnly, hasCharts: !surroundings.environment.isLinear)
    let layout = OverviewLayout(source, size: page)
    (self.layout, detail) = (layout, nil)
    choices = layout.panes.enumerated().flatMap { pane, placed in
      placed.pane.lines.indices.filter { placed.pane.lines[$0].place != nil }.map { (pane, $0) }
    }
    if let kept, let index = choices.firstIndex(where: { line($0)?.identity == kept }) { place = index }
    place = max(0, min(place, choices.count - 1))
  }

  private mutating func move(to index: Int) {
    (place, detail) = (index, nil)
    kept = index == 0 ? nil : chosen?.identity
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    var scroll = Scroll(selected: place)
    scroll.fit(count: choices.count, height: 10)
    guard scroll.handle(key, count: choices.count) else { return nil }
    // Moving down from the last selectable line scrolls.
    if key == .down, place == choices.count - 1, layout?.isFramed == false { tops[.clusters, default: 0] += 1 }
    move(to: scroll.selected)
    return []
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    switch (action, chosen?.place) {
    case ("open", let target?): return target.requests(surroundings)
    case ("open", nil): return [.say(tr("nothing is selected: there is nothing to open yet"), isProblem: false)]
    case ("pod.logs", .pod(let pod, let cluster)?): return [.open(PodLogScreen(pod, of: cluster))]
    case ("pod.logs", _): return [.say(tr("select a pod that fails; W lists all pods of a cluster"), isProblem: false)]
    case ("overview.diagnose", .finding(let summary, let target)?):
      return [.open(DiagnosisScreen(target, selecting: summary))]
    case ("overview.diagnose", _):
      guard let subject else { return [.say(tr("select a cluster or a host"), isProblem: false)] }
      return [.open(DiagnosisScreen(subject.kind == .host ? .host(subject.name) : .cluster(subject.name)))]
    case ("operation.retry", let target):
      guard case .operation(let name)? = target, let operation = surroundings.site?.operation(name) else {
        return [.say(tr("select an operation that has stopped"), isProblem: false)]
      }
      return OperationActions.requests(action, operation: operation, line: nil, surroundings)
    case ("host.shutdown", _):
      guard let host = chosen?.powersOn.flatMap({ surroundings.site?.host($0) }) else {
        return [.say(tr("select a host that is shut down and can be powered on from here"), isProblem: false)]
      }
      return HostActions.requests(action, hosts: [host], surroundings)
    case ("overview.clusters", _): return [.root(.clusters)]
    case ("overview.hosts", _): return [.root(.hosts)]
    case ("overview.operations", _): return [.root(.operations)]
    default:
      return ClusterActions.requests(
        action, cluster: subject.flatMap { $0.kind == .cluster ? surroundings.site?.cluster($0.name) : nil },
        surroundings)
    }
  }

  mutating func handle(_ mouse: Mouse, _ surroundings: Surroundings) -> [Request] {
    guard mouse.action == .press else { return scroll(mouse, surroundings) }
    guard let panes = layout?.panes, let pane = panes.firstIndex(where: { $0.area.contains(mouse.position) }),
      let index = choices.firstIndex(where: {
        $0 == (pane, mouse.position.y - panes[pane].area.y + tops[panes[pane].pane.kind, default: 0])
      })
    else { return [] }
    if index == place { return perform("open", surroundings) }
    move(to: index)
    return []
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    if case let size = Size(width: canvas.width, height: canvas.height), size != page || layout == nil {
      page = size
      compose(surroundings)
    }
    guard let layout, let site = surroundings.site else { return }
    for (index, placed) in layout.panes.enumerated() {
      var (pane, area) = (placed.pane, placed.area)
      if pane.kind == .selected {
        pane = detail ?? OverviewPanes(site: site).selected(chosen, width: area.width)
        detail = pane
      }
      if layout.isFramed {
        _ = canvas.part(Rect(x: area.x - 1, y: area.y - 1, width: area.width + 2, height: area.height + 2)).pane(
          pane.title)
      }
      let selected = choices.indices.contains(place) && choices[place].pane == index ? choices[place].line : nil
      var top = max(0, min(tops[pane.kind] ?? 0, pane.lines.count - area.height))
      // With the line above it, which may be its title.
      if let selected {
        top = max(min(top, place == 0 && selected < area.height ? 0 : max(0, selected - 1)), selected - area.height + 1)
      }
      tops[pane.kind] = top
      Self.draw(pane.lines, from: top, selected: selected, indent: layout.isFramed ? 2 : 1, on: canvas.part(area))
      if layout.isFramed, pane.kind != .selected, case let below = pane.lines.count - top - area.height, below > 0 {
        let more = " " + tr("\(below) more") + " "
        canvas.text(more, x: area.right - CellText.width(of: more) - 1, y: area.bottom, .muted)
      }
    }
  }

  static func draw(_ lines: [OverviewLine], from top: Int = 0, selected: Int? = nil, indent: Int = 1, on canvas: Canvas)
  {
    for (y, line) in lines.dropFirst(top).prefix(max(0, canvas.height)).enumerated() {
      let room = min(line.trailing.cellWidth, canvas.width / 3)
      let right = canvas.width - (indent - 1) - room
      canvas.spans(line.spans, x: indent, y: y, width: right - indent)
      canvas.spans(line.trailing, x: right, y: y, width: room)
      guard top + y == selected else { continue }
      canvas.highlight(row: y)
    }
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    guard let site = surroundings.site else { return [] }
    let source = OverviewPanes(site: site, mayChange: !surroundings.isReadOnly, hasCharts: false)
    var number = -1
    return OverviewLayout.joined(source.column(width: 80)).map { line in
      if line.place != nil { number += 1 }
      let words = (line.spans + line.trailing).plainText.split(separator: " ").joined(separator: " ")
      return PlainLine(words, choice: line.place == nil ? nil : number, identity: line.identity)
    }
  }
}
