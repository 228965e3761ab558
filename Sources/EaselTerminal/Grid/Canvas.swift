/// A rectangle of a grid to draw on, with its own coordinates from the top left. Everything outside is clipped.
package struct Canvas {
  let grid: Grid
  /// Its position and size on the grid; parts may be clipped.
  let frame: Rect
  /// The visible part, in grid coordinates.
  let visible: Rect

  init(grid: Grid, frame: Rect, within outer: Rect? = nil) {
    self.grid = grid
    self.frame = frame
    visible = frame.intersection(outer ?? Rect(grid.size))
  }

  /// The number of columns, including clipped ones.
  package var width: Int { frame.width }
  /// The number of rows, including clipped ones.
  package var height: Int { frame.height }
  /// All of it, in its own coordinates.
  package var bounds: Rect { Rect(width: frame.width, height: frame.height) }
  /// The characters that the terminal supports.
  package var glyphs: GlyphSet { grid.glyphs }

  /// A part of it, in its own coordinates.
  package func part(_ rect: Rect) -> Canvas {
    Canvas(
      grid: grid,
      frame: Rect(x: frame.x + rect.x, y: frame.y + rect.y, width: rect.width, height: rect.height), within: visible)
  }

  /// Divides it from top to bottom.
  package func rows(_ parts: Length...) -> [Canvas] { bounds.rows(parts).map(part) }

  /// Shows the cursor here, if the position is visible.
  package func setCursor(x: Int, y: Int) {
    let point = Point(x: frame.x + x, y: frame.y + y)
    if visible.contains(point) { grid.cursor = point }
  }

  /// Draws a character and returns its width.
  @discardableResult
  package func put(_ glyph: TextCell, x: Int, y: Int, _ style: Style = .plain) -> Int {
    let column = frame.x + x
    let row = frame.y + y
    guard row >= visible.y, row < visible.bottom, column >= visible.x, column < visible.right else {
      return Int(glyph.width)
    }
    if let block = grid.glyphs.substitute(forBlock: glyph.base) {
      grid.put(TextCell(base: block), style, x: column, y: row)
    } else if grid.glyphs == .ascii, glyph.base > 0x7E {
      let question = TextCell(base: 0x3F)
      grid.put(question, style, x: column, y: row)
      if glyph.width == 2, column + 1 < visible.right { grid.put(question, style, x: column + 1, y: row) }
    } else if glyph.width == 2, column + 1 >= visible.right {
      grid.put(CellText.blank, style, x: column, y: row)
    } else {
      grid.put(glyph, style, x: column, y: row)
    }
    return Int(glyph.width)
  }

  /// Draws a character of the frame.
  @discardableResult
  package func put(_ glyph: Glyph, x: Int, y: Int, _ style: Style = .plain) -> Int {
    put(TextCell(base: glyph.scalar(in: glyphs).value), x: x, y: y, style)
  }

  /// Fills it, or a part of it, with blanks in one style.
  package func fill(_ rect: Rect? = nil, _ style: Style = .plain, with glyph: TextCell = TextCell(base: 0x20)) {
    let area = rect ?? bounds
    let seen = Rect(x: frame.x + area.x, y: frame.y + area.y, width: area.width, height: area.height)
      .intersection(visible)
    for y in seen.y..<seen.bottom { grid.put(glyph, count: seen.width, style, x: seen.x, y: y) }
  }

  /// Turns a drawn row into the bar of the selection.
  ///
  /// - Parameter width: of the bar; by default that of the row.
  package func highlight(row y: Int, width: Int? = nil) {
    let styles = (0..<self.width).lazy.map { grid[frame.x + $0, frame.y + y].style }
    put(.selected, x: 0, y: y)
    restyle(Rect(y: y, width: width ?? self.width, height: 1), .selection(over: styles))
  }

  /// Changes the style of existing cells.
  package func restyle(_ rect: Rect? = nil, _ style: Style) {
    let area = rect ?? bounds
    let seen = Rect(x: frame.x + area.x, y: frame.y + area.y, width: area.width, height: area.height)
      .intersection(visible)
    for y in seen.y..<seen.bottom {
      for x in seen.x..<seen.right { grid.restyle(style, x: x, y: y) }
    }
  }
}
