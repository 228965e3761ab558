internal import EaselModel
internal import EaselTerminal

/// How a command has ended, and what it has found.
struct ResultScreen: ConsoleScreen {
  let title: String
  let tab: RootTab
  let page: [[Span]]
  let output: SavedOutput
  var pager = PagerState(wraps: true)

  var keyMap: KeyMap { CommandScreen.keys }
  func offers(_ action: ActionID) -> Bool { output.offers(action) }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    key != .left && pager.handle(key) ? [] : nil
  }

  mutating func handle(_ mouse: Mouse, _ surroundings: Surroundings) -> [Request] { scroll(mouse, surroundings) }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    action == "open" ? [.back] : output.requests(action, surroundings)
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    Pager(page).draw(&pager, on: canvas.part(Rect(x: 1, width: canvas.width - 1, height: canvas.height)))
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] { page.map { PlainLine($0.plainText) } }
}

/// The table that a command has printed, as a list that can be filtered and sorted.
struct ResultListScreen: ListScreen {
  typealias Row = [String]
  let title: String
  let tab: RootTab
  var list: ObjectList<Row>
  private let output: SavedOutput

  init(title: String, tab: RootTab, headings: [String], rows: [Row], output: SavedOutput) {
    self.title = title
    self.tab = tab
    self.output = output
    let columns = headings.enumerated().map { index, heading in
      let width = CellText.widest(of: rows.map { $0[index] }, least: heading.count) + 1
      let layout = Column(
        heading.lowercased(), heading, min: min(width, 12), ideal: min(width, 30), flex: width > 30 ? 1 : 0)
      return ListColumn<Row>(layout) { TableCell(Words.prose($0[index]), CommandOutput.style(of: $0[index])) }
    }
    list = ObjectList(columns, empty: tr("There are none."), identity: { $0.joined(separator: " ") })
    list.update(rows)
  }

  var keyMap: KeyMap { CommandScreen.keys }
  var footnote: String? { list.selected?.last { $0.count > 30 }.map(Words.prose) }
  static func rows(_ site: SiteView) -> [Row] { [] }
  mutating func refresh(_ surroundings: Surroundings) {}

  func open(_ row: Row, _ surroundings: Surroundings) -> [Request] {
    [.open(ResultScreen(title: row[0], tab: tab, page: list.detail?.lines ?? [], output: output))]
  }

  mutating func act(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    output.requests(action, surroundings)
  }
}

/// What a command has printed, unchanged, for a file or the pager.
struct SavedOutput {
  let fileName: String
  /// Empty if it is in a file already.
  let output: String
  let transcript: String

  func offers(_ action: ActionID) -> Bool { action == "page.pager" || action == "output.save" && !output.isEmpty }

  func requests(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    guard offers(action) else { return [] }
    return action == "page.pager"
      ? External.show(transcript, named: "output.txt", surroundings) : External.save(output, named: fileName)
  }
}
