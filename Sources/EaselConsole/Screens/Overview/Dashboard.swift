internal import EaselTerminal

/// Panes with one selection: the Overview of a site, or of one cluster.
struct Dashboard {
  private struct Position: Equatable {
    let pane: Int
    let line: Int
  }

  /// Nil for the whole site.
  private let cluster: String?
  private var layout: OverviewLayout?
  /// The size for which the layout was made.
  private var page = Size(width: 80, height: 20)
  /// The lines that can be selected.
  private var choices: [Position] = []
  private var index = 0
  /// The line that the user has selected. Until then, the selection stays on the most urgent one.
  private var kept: OverviewLine?
  /// The first visible line of each pane.
  private var tops: [OverviewPane.Kind: Int] = [:]
  /// False after scrolling, which may leave the selection out of sight.
  private var followsSelection = true
  /// The pane about the selected line, until that or the site changes.
  private var detail: OverviewPane?

  init(cluster: String? = nil) { self.cluster = cluster }

  private var position: Position? { choices.indices.contains(index) ? choices[index] : nil }
  private func line(at position: Position) -> OverviewLine? { layout?.panes[position.pane].pane.lines[position.line] }
  var selected: OverviewLine? { position.flatMap(line) }

  /// The full text of the selected line, if it is truncated and no pane has it.
  var footnote: String? {
    guard let selected, let position, let panes = layout?.panes, !panes.contains(where: { $0.pane.kind == .selected })
    else { return nil }
    let width = panes[position.pane].area.width - (layout?.isFramed == true ? 3 : 1)
    return selected.spans.cellWidth + min(selected.trailing.cellWidth, width / 3) > width ? selected.full : nil
  }

  private func source(_ surroundings: Surroundings) -> OverviewPanes? {
    surroundings.site.map { OverviewPanes(site: $0, surroundings: surroundings, clusterName: cluster, selection: kept) }
  }

  mutating func refresh(_ surroundings: Surroundings) {
    guard let source = source(surroundings) else { return }
    if layout == nil { page.width = surroundings.width }
    let layout = OverviewLayout(source, size: page)
    self.layout = layout
    detail = nil
    choices = layout.panes.enumerated().flatMap { pane, placed in
      placed.pane.lines.indices.filter { placed.pane.lines[$0].place != nil }.map { Position(pane: pane, line: $0) }
    }
    if let kept, let found = choices.firstIndex(where: { line(at: $0)?.identity == kept.identity }) { index = found }
    index = max(0, min(index, choices.count - 1))
  }

  private mutating func select(_ choice: Int, _ surroundings: Surroundings) {
    let before = kept
    index = choice
    detail = nil
    followsSelection = true
    kept = choice == 0 ? nil : selected
    // The selected finding shows its remedies, and the selected cluster its nodes.
    if position?.pane == 0 || kept?.cluster != before?.cluster { refresh(surroundings) }
  }

  mutating func select(cluster name: String) {
    kept = OverviewLine(spans: [], identity: ClusterTable.identity(of: name), cluster: name)
    followsSelection = true
  }

  /// The first task of the tour that is not done; nil if there is none on the page.
  private var nextTask: Int? { choices.firstIndex { line(at: $0)?.isOpenTask == true } }
  var hasNextTask: Bool { nextTask != nil }

  mutating func selectNextTask(_ surroundings: Surroundings) {
    if let nextTask { select(nextTask, surroundings) }
  }

  private mutating func scroll(_ pane: OverviewPane.Kind, by lines: Int) {
    tops[pane, default: 0] += lines
    followsSelection = false
  }

  /// Returns whether the key was used.
  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> Bool {
    if key == .down, !surroundings.environment.isLinear, let position, let placed = layout?.panes[position.pane] {
      // The lines before the next choice come into sight first.
      let next = choices.dropFirst(index + 1).first.flatMap { $0.pane == position.pane ? $0.line - 1 : nil }
      if tops[placed.pane.kind, default: 0] + placed.area.height < next ?? placed.pane.lines.count,
        next != position.line
      {
        scroll(placed.pane.kind, by: 3)
        return true
      }
    }
    var scroll = Scroll(selected: index)
    scroll.fit(count: choices.count, height: 10)
    guard scroll.handle(key, count: choices.count) else { return false }
    if key == .down, scroll.selected == index { return true }
    select(scroll.selected, surroundings)
    if key == .end || key == .pageDown, index == choices.count - 1, let position,
      let pane = layout?.panes[position.pane].pane
    {
      self.scroll(pane.kind, by: pane.lines.count)
    }
    return true
  }

  /// The wheel scrolls the pane under the pointer. Returns whether the selected line was clicked.
  mutating func click(_ mouse: Mouse, _ surroundings: Surroundings) -> Bool {
    guard let panes = layout?.panes, let pane = panes.firstIndex(where: { $0.area.contains(mouse.position) }) else {
      return false
    }
    let kind = panes[pane].pane.kind
    switch mouse.action {
    case .scrollUp: scroll(kind, by: -3)
    case .scrollDown: scroll(kind, by: 3)
    case .press:
      let clicked = Position(pane: pane, line: mouse.position.y - panes[pane].area.y + tops[kind, default: 0])
      if clicked == position { return true }
      if let choice = choices.firstIndex(of: clicked) { select(choice, surroundings) }
    default: break
    }
    return false
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    if case let size = Size(width: canvas.width, height: canvas.height), size != page || layout == nil {
      page = size
      refresh(surroundings)
    }
    guard let layout else { return }
    for (number, placed) in layout.panes.enumerated() {
      var pane = placed.pane
      let area = placed.area
      if pane.kind == .selected {
        detail = detail ?? source(surroundings)?.selected(selected, width: area.width)
        pane = detail ?? pane
      }
      if layout.isFramed {
        _ = canvas.part(Rect(x: area.x - 1, y: area.y - 1, width: area.width + 2, height: area.height + 2)).pane(
          pane.title)
      }
      let row = position?.pane == number ? position?.line : nil
      var top = tops[pane.kind] ?? 0
      if let row, followsSelection {
        // With the line above it, which may be its title, and the one below, which may have its remedies.
        let last = area.height > 2 ? row + 1 : row
        top = max(min(top, index == 0 ? 0 : row - 1), last - area.height + 1)
      }
      top = max(0, min(top, pane.lines.count - area.height))
      tops[pane.kind] = top
      var visible = Array(pane.lines.dropFirst(top).prefix(area.height))
      let isCut = top + visible.count < pane.lines.count
      if isCut, let last = visible.last, last.place == nil,
        last.spans.prefix(2).contains(where: { $0.style == .heading })
      {
        visible.removeLast()
      }
      visible.draw(selected: row.map { $0 - top }, indent: layout.isFramed ? 2 : 1, on: canvas.part(area))
      guard isCut else { continue }
      let more = " " + tr("\(pane.lines.count - top - visible.count) more") + " "
      canvas.text(more, x: area.right - CellText.width(of: more) - 1, y: area.bottom, .muted)
    }
  }

  /// For linear mode.
  func lines(_ surroundings: Surroundings) -> [PlainLine] {
    guard var source = source(surroundings) else { return [] }
    source.isLinear = true
    var number = -1
    return OverviewLayout.column(source, width: 80).map { line in
      if line.place != nil { number += 1 }
      let words = (line.spans + line.trailing).plainText.split(separator: " ").joined(separator: " ")
      return PlainLine(words, choice: line.place == nil ? nil : number, identity: line.identity)
    }
  }
}
