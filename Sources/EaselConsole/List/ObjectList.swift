internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

extension FilterableList {
  /// The active filter and the number of visible rows; nil if all are shown.
  var plainFilter: (text: String, shown: Int, all: Int)? {
    filter.text.isEmpty ? nil : (filter.text, counts.shown, counts.all)
  }
}

/// A list with rows of any type.
protocol FilterableList {
  var filter: FilterLine { get set }
  var table: TableState { get set }
  var hasMarks: Bool { get }
  /// The number of matching and of all rows.
  var counts: (shown: Int, all: Int) { get }
  /// The identity of a visible row by index.
  func identity(at place: Int) -> String?
  var columnNames: [String] { get }
  /// All columns of the selected row, in full.
  var detail: (title: String, lines: [[Span]])? { get }
  func lines() -> [PlainLine]
  mutating func draw(on canvas: Canvas)
  mutating func handle(_ key: Key) -> Bool
  /// Whether the selected row was clicked.
  mutating func click(_ mouse: Mouse) -> Bool
  mutating func perform(_ action: ActionID) -> Bool
  mutating func clearFilter() -> Bool
  mutating func narrow(_ text: String)
  mutating func sort(by name: String, ascending: Bool) -> Bool
}

/// The rows of a list, created on demand.
struct ListRows<Row>: RandomAccessCollection {
  let endIndex: Int
  private let make: (Int) -> Row

  var startIndex: Int { 0 }
  subscript(index: Int) -> Row { make(index) }

  init<Rows: RandomAccessCollection<Row>>(_ rows: Rows) {
    endIndex = rows.count
    make = { rows[rows.index(rows.startIndex, offsetBy: $0)] }
  }
}

/// Cached cells of the current rows, so that moving the selection creates nothing. Copies of a list share the cache.
private final class MadeRows<Row> {
  private var rows: [Int: Row] = [:]
  /// Apart from the rows, as a drawing would otherwise copy each of them.
  private var cells: [Int: [TableCell]] = [:]

  /// Rows that are no longer visible are removed from time to time.
  func row(_ index: Int, of all: ListRows<Row>) -> Row {
    if let known = rows[index] { return known }
    if rows.count > 400 {
      rows.removeAll(keepingCapacity: true)
      cells.removeAll(keepingCapacity: true)
    }
    let row = all[index]
    rows[index] = row
    return row
  }

  func cells(_ index: Int, of all: ListRows<Row>, _ columns: [ListColumn<Row>]) -> [TableCell] {
    if let known = cells[index] { return known }
    let row = row(index, of: all)
    let new = columns.map { $0.cell(row) }
    cells[index] = new
    return new
  }
}

/// A table whose rows can be filtered, sorted and marked. Cells are created only for visible rows.
struct ObjectList<Row>: FilterableList {
  let columns: [ListColumn<Row>]
  let empty: String
  /// Whether rows can be marked: only if an action works on several.
  let hasMarks: Bool
  let identity: (Row) -> String
  private(set) var rows = ListRows<Row>([]) { didSet { made = MadeRows() } }
  private var made = MadeRows<Row>()
  /// The indices of the matching rows, in display order.
  private(set) var shown: [Int] = []
  /// The rows for which `shown` was computed.
  private var serial: Int?
  var table = TableState()
  /// The identity of a row to select as soon as it appears, unless the user moves first.
  var awaited: String?
  var filter = FilterLine(prompt: "/")
  /// The completions for Tab; nil after any other key.
  var completion: Completion?

  struct Completion {
    var before: String
    var words: [String]
    var next = 0
  }

  init(
    _ columns: [ListColumn<Row>], empty: String, hasMarks: Bool = false, identity: @escaping (Row) -> String
  ) {
    (self.columns, self.empty, self.hasMarks, self.identity) = (columns, empty, hasMarks, identity)
  }

  var columnNames: [String] { columns.map(\.layout.id) }
  var counts: (shown: Int, all: Int) { (shown.count, rows.count) }
  func identity(at place: Int) -> String? { shown.indices.contains(place) ? identity(rows[shown[place]]) : nil }

  var selected: Row? {
    guard shown.indices.contains(table.scroll.selected) else { return nil }
    return made.row(shown[table.scroll.selected], of: rows)
  }

  /// The marked rows, or the selected one when none is marked.
  var chosen: [Row] {
    let marked = rows.filter { table.marked.contains(identity($0)) }
    return marked.isEmpty ? selected.map { [$0] } ?? [] : marked
  }

  /// Replaces the rows; the selection stays on the same object.
  ///
  /// - Parameter serial: unchanged if the rows are the same at a later time. Order and matches then stay the same,
  ///   except for a filter on an age.
  mutating func update(_ rows: some RandomAccessCollection<Row>, serial: Int? = nil) {
    defer { self.serial = serial }
    if let serial, serial == self.serial, rows.count == self.rows.count, filter.text.isEmpty {
      self.rows = ListRows(rows)
      return
    }
    let hasAwaited = awaited.map { name in rows.contains { identity($0) == name } } ?? false
    let kept = hasAwaited ? awaited.take() : selected.map(identity)
    self.rows = ListRows(rows)
    if !table.marked.isEmpty { table.marked.formIntersection(rows.map(identity)) }
    arrange(keeping: kept)
  }

  private mutating func arrange(keeping kept: String?) {
    table.forgetTexts()
    let test = ListFilter(filter.text)
    filter.error = test.problem
    shown =
      test.isEmpty
      ? Array(rows.indices)
      : rows.indices.filter { index in
        let row = rows[index]
        return test.matches { name in texts(of: row, column: name) }
      }
    if let column = columns.first(where: { $0.layout.id == table.sortColumn }) {
      let keys = shown.map { index in
        let row = rows[index]
        return column.key?(row) ?? .text(column.cell(row).text)
      }
      let order = shown.indices.sorted { a, b in
        if keys[a] == keys[b] { return shown[a] < shown[b] }
        return (keys[a] < keys[b]) == table.ascending
      }
      shown = order.map { shown[$0] }
    }
    if let kept, selected.map(identity) != kept,
      let place = shown.firstIndex(where: { identity(rows[$0]) == kept })
    {
      table.scroll.selected = place
    }
    table.scroll.selected = max(0, min(table.scroll.selected, shown.count - 1))
  }

  func texts(of row: Row, column name: String?) -> [String] {
    columns.filter { name == nil || $0.isNamed(name ?? "") }.map { $0.cell(row).text }
  }

  // Keys

  static var bindings: [Binding] {
    [
      Binding(
        "list.filter", [.character("/")], tr("Filter: text, !not, ~regex, column:text or column:=all; Tab completes"),
        hint: tr("filter"), group: tr("List")),
      Binding("list.sort", [.character("s")], tr("Sort by the next column"), group: tr("List")),
      Binding("list.reverse", [.character("S")], tr("Reverse the order"), group: tr("List")),
    ]
  }

  /// Keys of lists with marks.
  static var markBindings: [Binding] {
    bindings + [
      Binding("list.mark", [.space], tr("Mark, to act on several at once"), group: tr("List")),
      Binding("list.unmark", [.character("U")], tr("Remove all marks"), group: tr("List")),
    ]
  }

  /// Handles keys of the filter line and movement; nil if the key is not used.
  mutating func handle(_ key: Key) -> Bool {
    awaited = nil
    if filter.isEditing {
      let kept = selected.map(identity)
      let outcome = filter.handle(key)
      if outcome == .unused { return false }
      if outcome == .complete { complete() } else { completion = nil }
      arrange(keeping: kept)
      return true
    }
    if key == .space, !hasMarks { return false }
    return table.handle(key, count: shown.count) { identity(rows[shown[$0]]) }
  }

  /// Runs an action of `bindings`; false for others.
  mutating func perform(_ action: ActionID) -> Bool {
    let kept = selected.map(identity)
    switch action {
    case "list.filter":
      filter.begin()
      return true
    case "list.sort":
      // Skip hidden columns, because rows would move without a visible reason.
      let ids = table.shownColumns ?? columns.map(\.layout.id)
      let next = table.sortColumn.flatMap { ids.firstIndex(of: $0) }.map { $0 + 1 } ?? 0
      table.sortColumn = ids.indices.contains(next) ? ids[next] : nil
      table.ascending = true
    case "list.reverse": table.ascending.toggle()
    case "list.mark" where hasMarks:
      _ = table.handle(.space, count: shown.count) { identity(rows[shown[$0]]) }
      return true
    case "list.unmark" where hasMarks: table.marked = []
    default: return false
    }
    arrange(keeping: kept)
    return true
  }

  /// Applies a filter, as if it had been typed.
  mutating func narrow(_ text: String) {
    filter.set(text)
    arrange(keeping: selected.map(identity))
  }

  /// Sorts by a column; false if it does not exist.
  mutating func sort(by name: String, ascending: Bool) -> Bool {
    guard let column = columns.first(where: { $0.isNamed(name.lowercased()) }) else { return false }
    table.sortColumn = column.layout.id
    table.ascending = ascending
    arrange(keeping: selected.map(identity))
    return true
  }

  /// Clears the filter; false if there was none.
  mutating func clearFilter() -> Bool {
    guard !filter.text.isEmpty else { return false }
    narrow("")
    return true
  }

  mutating func click(_ mouse: Mouse) -> Bool { handle(mouse) != nil }

  /// Returns the row that was clicked. A click on a title sorts by its column.
  mutating func handle(_ mouse: Mouse) -> Row? {
    if mouse.action == .press, mouse.position.y == 0, let column = table.column(at: mouse.position.x) {
      _ = sort(by: column, ascending: column != table.sortColumn || !table.ascending)
      return nil
    }
    let before = table.scroll.selected
    guard let place = table.handle(mouse, count: shown.count, top: 0), place == before else { return nil }
    return selected
  }

  // Drawing

  /// The message for a filter with an unknown column.
  private var unknownColumn: String? {
    ListFilter(filter.text).columns.first { name in !columns.contains { $0.isNamed(name) } }.map { name in
      tr("There is no column \(name) here; the columns are: \(columnNames.joined(separator: ", ")).")
    }
  }

  mutating func draw(on canvas: Canvas) {
    let hasFilter = filter.isEditing || !filter.text.isEmpty
    let hasLine = hasFilter || !table.marked.isEmpty
    let offered = completions(canvas.width - 3).prefix(max(0, canvas.height - 4))
    let body = canvas.part(Rect(width: canvas.width, height: canvas.height - (hasLine ? 1 : 0) - offered.count))
    let none =
      filter.text.isEmpty
      ? empty : unknownColumn ?? tr("Nothing matches the filter \"\(filter.text)\". Esc clears it.")
    let (columns, rows, shown, identity, made) = (columns, rows, shown, identity, made)
    Table(
      columns.map(\.shownLayout), count: shown.count, empty: none,
      identity: { identity(rows[shown[$0]]) },
      row: { made.cells(shown[$0], of: rows, columns) }
    ).draw(&table, on: body)
    guard hasLine else { return }
    for (row, spans) in offered.enumerated() { canvas.spans(spans, x: 1, y: body.height + row) }
    let line = canvas.part(Rect(y: canvas.height - 1, width: canvas.width, height: 1))
    if hasFilter { filter.draw(on: line) }
    let marks = table.marked.isEmpty ? "" : tr("\(table.marked.count) marked")
    var note = hasFilter ? tr("\(shown.count) of \(rows.count)") + marks.prefixed(", ") : marks
    if filter.isEditing, completion?.words.isEmpty == true { note = tr("no completions") + "  " + note }
    let width = CellText.width(of: note)
    if filter.error == nil, line.width > width + 20 { line.text(note, x: line.width - width - 1, .muted) }
  }

  func lines() -> [PlainLine] {
    let hidden = rows.count - shown.count
    if shown.isEmpty {
      if hidden == 0 { return [PlainLine(empty)] }
      return [PlainLine(unknownColumn ?? tr("no row matches \(filter.text) (\(hidden) hidden)"))]
    }
    let (columns, rows, identity, marked) = (columns, rows, identity, table.marked)
    return shown.enumerated().map { place, index in
      PlainLine(choice: place, identity: { identity(rows[index]) }) {
        let row = rows[index]
        let cells = columns.compactMap { column -> String? in
          let text = column.cell(row).text
          if text.isEmpty || text == "-" { return nil }
          let title = column.title.lowercased()
          if title.isEmpty { return text == "!" ? tr("warning") : text }
          return text.hasPrefix(title + " ") ? text : "\(title) \(text)"
        }
        return ((marked.contains(identity(row)) ? [tr("marked")] : []) + cells).joined(separator: ", ")
      }
    }
  }
}
