/// One column of a table.
package struct Column: Sendable {
  package var id: String
  package var title: String
  /// The minimum width; a narrower column is hidden.
  package var minimum: Int
  /// The preferred width.
  package var ideal: Int
  /// Its share of the remaining space, if its texts need it; 0 keeps the preferred width.
  package var flex: Int
  package var align: Alignment
  /// Columns with higher values are hidden first if there is no space; 0 is never hidden.
  package var drop: Int
  package var truncate: Truncation
  /// The width of its short form, used before it is hidden; nil if it has none.
  package var short: Short?

  /// A column with a short form.
  package struct Short: Sendable {
    package var title: String
    /// The width.
    package var width: Int

    package init(_ title: String, width: Int) { (self.title, self.width) = (title, width) }
  }

  package init(
    _ id: String, _ title: String, min minimum: Int = 3, ideal: Int, flex: Int = 0, align: Alignment = .left,
    drop: Int = 0, truncate: Truncation = .end
  ) {
    self.id = id
    self.title = title
    self.minimum = minimum
    self.ideal = max(minimum, ideal)
    self.flex = flex
    self.align = align
    self.drop = drop
    self.truncate = truncate
  }

  /// The visible columns for a width (separated by one blank) and their widths. Unused space stays on the right, so
  /// that rows are easy to read.
  ///
  /// - Parameter texts: the width of the widest text of each column; the preferred width if unknown.
  package static func fit(_ columns: [Column], width: Int, texts: [Int] = []) -> [(column: Int, width: Int)] {
    var shown = Array(columns.indices)
    var least = columns.map(\.minimum)
    func needed() -> Int { shown.reduce(shown.count - 1) { $0 + least[$1] } }
    func mayGive(_ index: Int) -> Bool {
      columns[index].drop > 0 && columns[index].short.map { $0.width < least[index] } ?? true
    }
    // Empty columns give their space to columns with truncated texts.
    let wanted = columns.indices.reduce(columns.count - 1) { sum, index in
      let isKnown = columns[index].flex > 0 && texts.indices.contains(index)
      return sum + (isKnown ? max(texts[index], columns[index].minimum) : columns[index].ideal)
    }
    if wanted > width {
      shown.removeAll { columns[$0].flex > 0 && columns[$0].drop > 0 && texts.indices.contains($0) && texts[$0] == 0 }
    }
    while shown.count > 1, needed() > width {
      guard
        let victim = shown.enumerated().filter({ mayGive($0.element) })
          .max(by: { (columns[$0.element].drop, $0.offset) < (columns[$1.element].drop, $1.offset) })
      else { break }
      if let short = columns[victim.element].short {
        least[victim.element] = short.width
      } else {
        shown.remove(at: victim.offset)
      }
    }
    // A time without its date is better than a truncated one.
    func wish(_ index: Int) -> Int {
      let isKnown = columns[index].flex > 0 && texts.indices.contains(index)
      return isKnown ? max(least[index], min(texts[index], columns[index].ideal)) : least[index]
    }
    while shown.reduce(shown.count - 1, { $0 + wish($1) }) > width,
      let victim = shown.filter({ index in columns[index].short.map { $0.width < least[index] } ?? false })
        .max(by: { columns[$0].drop < columns[$1].drop })
    {
      least[victim] = columns[victim].short?.width ?? 0
    }
    guard !shown.isEmpty, width > 0 else { return [] }
    var widths = shown.map { least[$0] }
    var left = width - needed()
    if left < 0 {
      // No more columns can be hidden: the first ones keep their width, the last ones are truncated.
      var room = width
      for index in widths.indices {
        widths[index] = max(0, min(widths[index], room))
        room -= widths[index] + 1
      }
      return zip(shown, widths).filter { $0.1 > 0 }.map { (column: $0.0, width: $0.1) }
    }
    func text(_ index: Int) -> Int {
      texts.indices.contains(shown[index]) ? texts[shown[index]] : columns[shown[index]].ideal
    }
    func grow(_ index: Int, to wanted: Int) {
      let column = columns[shown[index]]
      var more = max(0, min(left, wanted - widths[index]))
      // The short form has a fixed width.
      if column.short != nil, widths[index] + more < column.minimum { more = 0 }
      widths[index] += more
      left -= more
    }
    for index in widths.indices {
      let column = columns[shown[index]]
      if least[shown[index]] < column.minimum { continue }
      grow(index, to: column.flex > 0 ? min(column.ideal, text(index)) : column.ideal)
    }
    var hungry = widths.indices.filter { index in
      let column = columns[shown[index]]
      return column.flex > 0 && column.short == nil && text(index) > widths[index]
    }
    while left > 0, !hungry.isEmpty {
      let shares = Length.divide(left, among: hungry.map { .flex(columns[shown[$0]].flex) })
      for (index, share) in zip(hungry, shares) { grow(index, to: min(text(index), widths[index] + share)) }
      hungry.removeAll { text($0) <= widths[$0] }
    }
    for index in widths.indices { grow(index, to: columns[shown[index]].ideal) }
    return zip(shown, widths).map { (column: $0.0, width: $0.1) }
  }
}

/// The text of one cell of a table.
package struct TableCell: Sendable {
  package var text: String
  package var style: Style
  /// The short form of the text; nil truncates it.
  package var short: String?

  package init(_ text: String, _ style: Style = .plain, short: String? = nil) {
    self.text = text
    self.style = style
    self.short = short
  }
}

/// The state of a table between two drawings.
package struct TableState: Sendable {
  package var scroll = Scroll()
  /// The sorted column; nil for the original order.
  package var sortColumn: String?
  /// The order of the sorted column.
  package var ascending = true
  /// The identities of the marked rows.
  package var marked: Set<String> = []
  /// The visible columns of the last drawing.
  package fileprivate(set) var shownColumns: [String]?
  /// The width of the widest text of each column since the rows changed, so that columns stay in place while scrolling.
  fileprivate var texts: [Int] = []
  /// Where each of `shownColumns` ends.
  fileprivate var columnEnds: [Int] = []

  package init() {}

  /// The column at a position of the last drawing.
  package func column(at x: Int) -> String? { columnEnds.firstIndex { x <= $0 }.flatMap { shownColumns?[$0] } }

  /// The rows have changed: measure the texts again.
  package mutating func forgetTexts() { texts = [] }

  /// Moves; Space marks the row and moves to the next. Returns whether the key was used.
  package mutating func handle(_ key: Key, count: Int, identity: (Int) -> String) -> Bool {
    if key == .space {
      guard scroll.selected < count, scroll.selected >= 0 else { return false }
      let id = identity(scroll.selected)
      if marked.remove(id) == nil { marked.insert(id) }
      _ = scroll.handle(.down, count: count)
      return true
    }
    return scroll.handle(key, count: count)
  }

  /// Wheel scrolls, a click selects; `top` is the row of the header on the screen. Returns the row that was clicked.
  package mutating func handle(_ mouse: Mouse, count: Int, top: Int) -> Int? {
    switch mouse.action {
    case .scrollUp: scroll.scroll(by: -3, count: count)
    case .scrollDown: scroll.scroll(by: 3, count: count)
    case .press where mouse.button == .left:
      let row = scroll.top + mouse.position.y - top - 1
      guard mouse.position.y > top, scroll.visible(count: count).contains(row) else { return nil }
      scroll.selected = row
      return row
    default: break
    }
    return nil
  }
}

/// A table with any number of rows; only visible ones are requested.
package struct Table {
  package var columns: [Column]
  package var count: Int
  /// The cells of a row, one per column.
  package var row: (Int) -> [TableCell]
  /// The identity of a row, to keep the selection when rows change.
  package var identity: (Int) -> String
  /// The text if there are no rows.
  package var empty: String
  /// Whether it has the focus; otherwise the selected row is marked only in the gutter.
  package var hasFocus: Bool

  package init(
    _ columns: [Column], count: Int, empty: String = tr("Nothing here."), hasFocus: Bool = true,
    identity: @escaping (Int) -> String = { "\($0)" }, row: @escaping (Int) -> [TableCell]
  ) {
    self.columns = columns
    self.count = count
    self.row = row
    self.identity = identity
    self.empty = empty
    self.hasFocus = hasFocus
  }

  /// Draws header and visible rows. Two columns at the left are the gutter: `>` the selected row, `*` a marked one.
  package func draw(_ state: inout TableState, on canvas: Canvas) {
    let body = canvas.height - 1
    state.scroll.fit(count: count, height: body)
    let bar = count > body && canvas.width > 20 ? 1 : 0
    let visible = state.scroll.visible(count: count)
    let rows = body > 0 ? visible.map(row) : []
    measure(rows, &state, glyphs: canvas.glyphs)
    let places = places(state, width: canvas.width - bar, canvas.glyphs)
    state.shownColumns = places.map { columns[$0.column].id }
    state.columnEnds = places.map(\.end)
    drawHeader(places, state, on: canvas)
    guard body > 0 else { return }
    if count == 0 {
      _ = canvas.part(Rect(x: 2, y: 2, width: canvas.width - 4, height: body - 1)).paragraph(empty, .muted)
      return
    }
    for (index, cells) in zip(visible, rows) {
      let y = 1 + index - visible.lowerBound
      let selected = index == state.scroll.selected
      let marked = !state.marked.isEmpty && state.marked.contains(identity(index))
      if selected { canvas.put(.selected, x: 0, y: y, .muted) }
      if marked { canvas.put(.marked, x: 1, y: y, Style(.mark)) }
      for place in places where place.column < cells.count {
        let cell = cells[place.column]
        let text = cell.short.map { CellText.width(of: cell.text) > place.width ? $0 : cell.text } ?? cell.text
        canvas.text(
          text, x: place.x, y: y, cell.style, width: place.width, align: columns[place.column].align,
          truncate: columns[place.column].truncate)
      }
      guard selected, hasFocus else { continue }
      // On a wide terminal, a bar across the whole row would double the bytes of each move.
      let leading = canvas.grid.size.width >= 140 ? places.first { $0.end >= 28 }?.end : nil
      canvas.highlight(row: y, width: leading ?? canvas.width - bar)
    }
    canvas.scrollBar(first: visible.lowerBound, visible: visible.count, count: count, y: 1, height: body)
  }

  private struct Place {
    let column: Int
    let x: Int
    let width: Int

    var end: Int { x + width }
  }

  /// Columns are two blanks apart, unless that would cut or hide one on a narrow terminal.
  private func places(_ state: TableState, width: Int, _ glyphs: GlyphSet) -> [Place] {
    let gutter = 2
    let tight = fit(state, width: width - gutter, glyphs)
    let roomy = fit(state, width: width - gutter - max(0, tight.count - 1), glyphs)
    let isUncut = zip(tight, roomy).allSatisfy { old, new in
      new.width >= (columns[old.column].flex > 0 ? min(old.width, state.texts[old.column]) : old.width)
    }
    let gap = width >= 100 || roomy.count == tight.count && isUncut ? 2 : 1
    var x = gutter
    return (gap == 2 ? roomy : tight).map { column, width in
      defer { x += width + gap }
      return Place(column: column, x: x, width: width)
    }
  }

  /// Measured only for columns that grow with their texts.
  private func measure(_ rows: [[TableCell]], _ state: inout TableState, glyphs: GlyphSet) {
    if state.texts.count != columns.count { state.texts = columns.map { _ in 0 } }
    for (index, column) in columns.enumerated() where column.flex > 0 {
      // Except for tabs, a text has no more columns than bytes.
      var widest = 0
      for cells in rows where index < cells.count && cells[index].text.utf8.count > widest {
        widest = max(widest, CellText.width(of: cells[index].text))
      }
      let title = CellText.width(of: column.title + arrow(column, state, glyphs))
      state.texts[index] = max(state.texts[index], widest == 0 ? 0 : max(widest, title))
    }
  }

  /// The columns, with space for the sort arrow unless another column would be hidden.
  private func fit(_ state: TableState, width: Int, _ glyphs: GlyphSet) -> [(column: Int, width: Int)] {
    func fit(_ makesRoom: Bool) -> [(column: Int, width: Int)] {
      let columns = columns.map { column in
        var column = column
        let arrow = arrow(column, state, glyphs)
        column.ideal = max(column.ideal, CellText.width(of: column.title + arrow))
        if makesRoom, !arrow.isEmpty, column.short == nil { column.minimum = max(column.minimum, column.ideal) }
        return column
      }
      return Column.fit(columns, width: width, texts: state.texts)
    }
    guard state.sortColumn != nil else { return fit(false) }
    let (tight, roomy) = (fit(false), fit(true))
    let isFree =
      roomy.count == tight.count
      && zip(tight, roomy).allSatisfy { $1.width >= min($0.width, columns[$0.column].minimum) }
    return isFree ? roomy : tight
  }

  private func arrow(_ column: Column, _ state: TableState, _ glyphs: GlyphSet) -> String {
    guard column.id == state.sortColumn else { return "" }
    return (state.ascending ? Glyph.ascending : .descending).text(in: glyphs)
  }

  private func drawHeader(_ places: [Place], _ state: TableState, on canvas: Canvas) {
    for place in places {
      let column = columns[place.column]
      let width = place.width
      let title = column.short.map { width < column.minimum ? $0.title : column.title } ?? column.title
      let arrow = arrow(column, state, canvas.glyphs)
      // Without space, the arrow replaces the blank after the column.
      let hasRoom = CellText.width(of: title + arrow) <= width
      canvas.text(hasRoom ? title + arrow : title, x: place.x, y: 0, .heading, width: width, align: column.align)
      if !hasRoom { canvas.text(arrow, x: place.end, y: 0, .heading) }
    }
  }
}
