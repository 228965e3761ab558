internal import EaselModel
internal import EaselTerminal

/// A line of the overview: text or a bar, possibly with a link.
struct OverviewLine {
  enum Body {
    case text([Span], trailing: [Span])
    case bar(label: String, fraction: Double, note: String)
  }

  var body: Body
  /// The page that Enter opens; lines without one cannot be selected.
  var place: Attention.Place?
  /// The full text, if it may be truncated.
  var full: String?
  /// A host that Easel can power on.
  var powersOn: String?
  /// Identifies the line after an update.
  var identity: String

  static func heading(_ text: String, _ note: String = "") -> OverviewLine {
    let spans = [Span(text, .heading)] + (note.isEmpty ? [] : [Span("  \(note)", .muted)])
    return OverviewLine(body: .text(spans, trailing: []), identity: text)
  }

  static var blank: OverviewLine { OverviewLine(body: .text([], trailing: []), identity: "") }
}

extension Span {
  /// Truncates or pads a text to a width.
  static func padded(_ text: String, _ width: Int, _ style: Style = .plain) -> Span {
    let cells = CellText.cells(of: text).truncated(to: width, ellipsis: 0x7E)
    return Span(cells.text + String(repeating: " ", count: max(0, width - cells.cellWidth)), style)
  }
}
