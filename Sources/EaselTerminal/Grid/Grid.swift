import Glibc

/// One cell of a grid. The right half of a wide character has base 0.
package struct Cell: Hashable, Sendable {
  package var glyph: TextCell
  package var style: Style
  /// It leaves no byte of an array undefined, so that whole rows can be compared as memory.
  private let padding: UInt8 = 0

  /// A blank in the plain role.
  package static let blank = Cell(glyph: CellText.blank, style: .plain)
}

/// The cells and the cursor that an application draws, independent of any terminal.
///
/// A reference type, so that widgets can draw on canvases of it; it stays on the drawing thread.
package final class Grid {
  /// Its columns and rows.
  package let size: Size
  /// The characters that can be drawn on it.
  package let glyphs: GlyphSet
  /// The position of the cursor; nil hides it.
  package var cursor: Point?
  /// No access overlaps another, and a check for each character would slow every frame.
  @exclusivity(unchecked) private(set) var cells: [Cell]

  package init(size: Size, glyphs: GlyphSet = .unicode) {
    self.size = size
    self.glyphs = glyphs
    // Copying a row is faster than setting the fields of each cell.
    let row = [Cell](repeating: .blank, count: size.width)
    cells = []
    cells.reserveCapacity(size.width * size.height)
    for _ in 0..<size.height { cells += row }
  }

  /// The whole grid to draw on.
  package var canvas: Canvas { Canvas(grid: self, frame: Rect(size)) }

  /// The cell at a point; blank outside.
  package subscript(x: Int, y: Int) -> Cell {
    guard x >= 0, y >= 0, x < size.width, y < size.height else { return .blank }
    return cells[y * size.width + x]
  }

  func row(_ y: Int) -> ArraySlice<Cell> { cells[y * size.width..<(y + 1) * size.width] }

  /// The columns of a row from its first to its last difference from a grid of the same size, in whole characters.
  func changedColumns(inRow y: Int, since old: Grid) -> Range<Int> {
    cells.withUnsafeBufferPointer { new in
      old.cells.withUnsafeBufferPointer { old in
        let offset = y * size.width
        // Equal bytes are equal cells, and most rows do not change.
        let rowBytes = size.width * MemoryLayout<Cell>.stride
        if let a = new.baseAddress, let b = old.baseAddress, memcmp(a + offset, b + offset, rowBytes) == 0 {
          return 0..<0
        }
        var start = 0
        var end = size.width
        while start < end, new[offset + start] == old[offset + start] { start += 1 }
        while start < end, new[offset + end - 1] == old[offset + end - 1] { end -= 1 }
        guard start < end else { return 0..<0 }
        if start > 0, new[offset + start].glyph.width == 0 { start -= 1 }
        if end < size.width, new[offset + end].glyph.width == 0 { end += 1 }
        return start..<end
      }
    }
  }

  /// Sets a character; the caller has clipped it. Halves of wide characters that it covers become blanks.
  func put(_ glyph: TextCell, _ style: Style, x: Int, y: Int) {
    let index = y * size.width + x
    clearHalves(index, x)
    if glyph.width == 2 {
      clearHalves(index + 1, x + 1)
      cells[index + 1] = Cell(glyph: TextCell(base: 0, width: 0), style: style)
    }
    cells[index] = Cell(glyph: glyph, style: style)
  }

  /// Sets ASCII characters side by side; the caller has clipped them.
  func put(ascii bytes: UnsafeBufferPointer<UInt8>, _ style: Style, x: Int, y: Int) {
    let count = bytes.count
    guard count > 0 else { return }
    var index = y * size.width + x
    clearHalves(index, x)
    clearHalves(index + count - 1, x + count - 1)
    cells.withUnsafeMutableBufferPointer { cells in
      for byte in bytes {
        cells[index] = Cell(glyph: TextCell(base: UInt32(byte)), style: style)
        index += 1
      }
    }
  }

  /// Repeats a narrow character; the caller has clipped it.
  func put(_ glyph: TextCell, count: Int, _ style: Style, x: Int, y: Int) {
    guard count > 0 else { return }
    let index = y * size.width + x
    clearHalves(index, x)
    clearHalves(index + count - 1, x + count - 1)
    cells.withUnsafeMutableBufferPointer {
      $0[index..<index + count].update(repeating: Cell(glyph: glyph, style: style))
    }
  }

  private func clearHalves(_ index: Int, _ x: Int) {
    guard cells[index].glyph.width != 1 else { return }
    if cells[index].glyph.width == 0, x > 0 { cells[index - 1].glyph = CellText.blank }
    if cells[index].glyph.width == 2, x + 1 < size.width { cells[index + 1].glyph = CellText.blank }
  }

  func restyle(_ style: Style, x: Int, y: Int) { cells[y * size.width + x].style = style }

  /// Whether characters, styles and cursor are equal.
  package func isSame(as other: Grid) -> Bool { size == other.size && cursor == other.cursor && cells == other.cells }

  /// The characters, line by line, without blanks at the ends of lines: for goldens.
  package var text: String {
    var text = String.UnicodeScalarView()
    for y in 0..<size.height {
      if y > 0 { text.append("\n") }
      let row = row(y)
      var end = row.endIndex
      while end > row.startIndex, row[end - 1].glyph.base == 0x20 { end -= 1 }
      for cell in row[..<end] {
        guard cell.glyph.base != 0, let base = Unicode.Scalar(cell.glyph.base) else { continue }
        text.append(base)
        guard cell.glyph.mark1 != 0, let mark = Unicode.Scalar(cell.glyph.mark1) else { continue }
        text.append(mark)
        guard cell.glyph.mark2 != 0, let second = Unicode.Scalar(cell.glyph.mark2) else { continue }
        text.append(second)
      }
    }
    return String(text)
  }

  /// One letter per cell for its role, line by line, without dots at the ends of lines: for goldens.
  package var roles: String {
    (0..<size.height).map { y in
      var line = row(y).map(\.style.role.letter)
      while line.last == Role.plain.letter { line.removeLast() }
      return String(line)
    }.joined(separator: "\n")
  }
}
