/// A progress bar; the caller also shows the value as text.
package struct ProgressBar {
  /// 0 to 1; other values are clamped.
  package var fraction: Double
  package var label: String
  package var style: Style

  package init(_ fraction: Double, label: String = "", style: Style = Style(.bar)) {
    self.fraction = fraction.isFinite ? min(1, max(0, fraction)) : 0
    self.label = label
    self.style = style
  }

  /// Draws it in one row.
  package func draw(x: Int = 0, y: Int = 0, width: Int? = nil, on canvas: Canvas) {
    let room = max(0, width ?? canvas.width - x)
    let percent = "\(Int((fraction * 100).rounded(.down)))%"
    let text = label.isEmpty ? percent : "\(label) \(percent)"
    let textWidth = min(CellText.width(of: text), room)
    let bar = max(0, room - textWidth - 1)
    let filled = Int((Double(bar) * fraction).rounded(.down))
    for column in 0..<bar {
      canvas.put(column < filled ? .full : .track, x: x + column, y: y, column < filled ? style : Style(.track))
    }
    canvas.text(text, x: x + (bar > 0 ? bar + 1 : 0), y: y, width: textWidth)
  }
}

/// A tab bar; the current tab is marked by brackets as well as by style.
package struct TabBar {
  /// Names of the places, in order.
  package var titles: [String]
  /// The index of the open one.
  package var selected: Int
  /// The blanks between two titles: 2, of which a bracket replaces one, or 1.
  private let gap: Int

  package init(_ titles: [String], selected: Int, isTight: Bool = false) {
    (self.titles, self.selected, gap) = (titles, selected, isTight ? 1 : 2)
  }

  /// The columns that all titles need.
  package var width: Int { widths.reduce(2 - gap, +) }

  /// Each title with its gap. In a tight bar, the brackets have columns of their own.
  private var widths: [Int] {
    titles.indices.map { CellText.width(of: titles[$0]) + gap + (gap == 1 && $0 == selected ? 2 : 0) }
  }

  /// The position of each title: `[title]` for the current one, blanks around the others. If they do not all fit, the
  /// first ones are hidden until the current one is visible.
  package func layout(width: Int) -> [(index: Int, x: Int, width: Int)] {
    guard titles.indices.contains(selected) else { return [] }
    let widths = widths
    let room = width - 2 + gap
    var first = 0
    while first < selected, widths[first...selected].reduce(0, +) > room { first += 1 }
    var last = selected
    while last + 1 < titles.count, widths[first...last + 1].reduce(0, +) <= room { last += 1 }
    var x = 0
    return (first...last).map { index in
      defer { x += widths[index] }
      let start = gap == 1 && index == selected ? x + 1 : x
      return (index, start, min(CellText.width(of: titles[index]) + 2, width - start))
    }
  }

  /// Draws the titles in the first row.
  package func draw(on canvas: Canvas) {
    let places = layout(width: canvas.width)
    for (index, x, width) in places.filter({ $0.index != selected }) + places.filter({ $0.index == selected }) {
      let open = index == selected
      canvas.text(
        open ? "[\(titles[index])]" : " \(titles[index]) ", x: x, y: 0, Style(open ? .activeTab : .tab), width: width)
      if !open, gap == 1, let digit = titles[index].first, digit.isNumber {
        canvas.text(String(digit), x: x + 1, y: 0, .key)
      }
    }
    if let first = places.first, first.index > 0, first.index != selected { canvas.put(.ellipsis, x: 0, y: 0, .muted) }
    if let last = places.last, last.index < titles.count - 1, last.x + last.width < canvas.width {
      canvas.put(.ellipsis, x: canvas.width - 1, y: 0, .muted)
    }
  }

  /// The tab at a column.
  package func hit(x: Int, width: Int) -> Int? {
    layout(width: width).first { x >= $0.x && x < $0.x + $0.width }?.index
  }
}

extension Canvas {
  /// Draws complete key hints (`Enter open  / filter`) as far as they fit, most important first.
  ///
  /// - Parameter kept: the key whose hint is always shown, instead of those before it.
  /// - Returns: the hints that were drawn, with their columns.
  @discardableResult
  package func hints(_ hints: [KeyHint], keeping kept: String? = nil, y: Int = 0) -> [(
    hint: KeyHint, columns: Range<Int>
  )] {
    func width(_ hint: KeyHint) -> Int { CellText.width(of: hint.key) + 1 + CellText.width(of: hint.text) }
    var hints = hints
    if let place = hints.firstIndex(where: { $0.key == kept }) {
      var place = place
      while place > 1, hints[...place].reduce(-2, { $0 + width($1) + 2 }) > self.width {
        hints.remove(at: place - 1)
        place -= 1
      }
    }
    var x = 0
    var drawn: [(hint: KeyHint, columns: Range<Int>)] = []
    for hint in hints {
      guard x + width(hint) <= self.width else { break }
      let end = text(hint.key, x: x, y: y, hint.isDimmed ? .disabled : .key)
      text(hint.text, x: end + 1, y: y, hint.isDimmed ? .disabled : .muted)
      drawn.append((hint, x..<x + width(hint)))
      x += width(hint) + 2
    }
    return drawn
  }

  /// Draws a line with text at both ends over a filled background; the right text is shortened first.
  package func statusLine(left: [Span], right: [Span] = [], y: Int = 0, style: Style? = nil) {
    if let style { fill(Rect(y: y, width: width, height: 1), style) }
    let leftEnd = spans(left, y: y)
    let rightWidth = right.cellWidth
    if leftEnd + rightWidth + 1 <= width { spans(right, x: width - rightWidth, y: y) }
  }

  /// Draws an important message over the whole line; `goesOn` for its further lines.
  package func banner(_ text: String, y: Int = 0, alert: Bool = false, goesOn: Bool = false) {
    let style: Style = alert ? .alert : .banner
    fill(Rect(y: y, width: width, height: 1), style)
    self.text((!alert ? "" : goesOn ? "  " : "! ") + text, x: 1, y: y, style, width: width - 1)
  }
}
