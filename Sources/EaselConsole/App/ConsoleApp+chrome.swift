internal import EaselTerminal

/// What is around each screen: the main tabs, the breadcrumb, its own tabs, and on a large terminal its frame and a detail pane.
extension ConsoleApp {
  /// Where the parts were last drawn, for the mouse.
  struct Regions {
    var body = Rect(width: 0, height: 0)
    var tabBars: [(tabs: TabBar, area: Rect, isMain: Bool)] = []
    /// In the last row.
    var hints: [(hint: KeyHint, columns: Range<Int>)] = []
  }

  private static let framedSize = Size(width: 140, height: 16)

  /// - Parameter height: of all that is above the messages.
  /// - Returns: the place of the screen.
  mutating func drawChrome(on canvas: Canvas, height: Int, _ surroundings: Surroundings) -> Canvas {
    regions.tabBars = []
    var area = Rect(y: 1, width: canvas.width, height: height - 1)
    func takeRow() -> Rect {
      defer { (area.y, area.height) = (area.y + 1, area.height - 1) }
      return Rect(x: area.x, y: area.y, width: area.width, height: 1)
    }
    func draw(_ tabs: TabBar, in row: Rect, isMain: Bool) {
      tabs.draw(on: canvas.part(row))
      regions.tabBars.append((tabs, row, isMain))
    }
    // On a tiny terminal, a page needs its title more than the main tabs.
    if environment.hasSite, canvas.height > (stack.count > 1 ? 13 : 7) {
      draw(RootTab.bar(mainTabs, open: stack[0].screen.tab, width: canvas.width), in: takeRow(), isMain: true)
    }
    let own = top.tabs.map { tabs in
      let roomy = TabBar(tabs.titles, selected: tabs.selected)
      return roomy.width <= canvas.width - 2 ? roomy : TabBar(tabs.titles, selected: tabs.selected, isTight: true)
    }
    if canvas.width >= Self.framedSize.width, canvas.height >= Self.framedSize.height, !top.drawsPanes {
      if let detail = top.detail(surroundings) {
        let width = min(80, area.width * 2 / 5)
        area.width -= width
        var pager = PagerState(wraps: true)
        let inside = canvas.part(Rect(x: area.right, y: area.y, width: width, height: area.height)).pane([
          Span(detail.title, .heading)
        ])
        Pager(detail.lines).draw(&pager, on: inside.part(Rect(x: 1, width: inside.width - 1, height: inside.height)))
      }
      _ = canvas.part(area).pane(breadcrumb(width: area.width - 6))
      area = area.inset(horizontal: 1, vertical: 1)
      if let own { draw(own, in: takeRow(), isMain: false) }
    } else if stack.count > 1, canvas.height > 7 {
      let row = takeRow()
      let isShared =
        own.map { canvas.height < 20 || $0.width + breadcrumb(width: row.width).cellWidth + 3 <= row.width } == true
      let end =
        canvas.spans(breadcrumb(width: isShared && canvas.height < 20 ? row.width / 3 : row.width - 1), x: 1, y: row.y)
        + 1
      if let own {
        draw(own, in: isShared ? Rect(x: end, y: row.y, width: row.width - end, height: 1) : takeRow(), isMain: false)
      }
    } else if let own, canvas.height > 7 {
      draw(own, in: takeRow(), isMain: false)
    }
    regions.body = area
    return canvas.part(area)
  }

  /// The titles of the pages that Escape leads back through. The first ones give way to the current one.
  private func breadcrumb(width: Int) -> [Span] {
    var above = stack.dropLast().map { Span($0.screen.title + " > ", .muted) }
    while !above.isEmpty, above.cellWidth + CellText.width(of: top.title) > width { above.removeFirst() }
    let title = CellText.width(of: top.title) > width ? Span.padded(top.title, width, .title) : Span(top.title, .title)
    return above + [title]
  }
}
