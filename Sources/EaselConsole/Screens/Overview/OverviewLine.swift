internal import EaselModel
internal import EaselTerminal

/// A line of the overview, possibly with a link.
struct OverviewLine {
  var spans: [Span]
  var trailing: [Span] = []
  /// The page that Enter opens; lines without one cannot be selected.
  var place: Attention.Place?
  /// The full text, if it may be truncated.
  var full: String?
  /// A host that Easel can power on.
  var powersOn: String?
  /// Identifies the line after an update.
  var identity = ""
}

/// Lines under a title: framed on a large terminal, and one below the other on a small one.
struct OverviewPane {
  enum Kind { case attention, operations, clusters, cpu, memory, selected, namespaces, hosts, events }

  let kind: Kind
  let title: [Span]
  var lines: [OverviewLine]

  init(_ kind: Kind, _ title: String, _ note: String = "", style: Style = .heading, _ lines: [OverviewLine] = []) {
    (self.kind, self.title, self.lines) = (
      kind, [Span(title, style)] + (note.isEmpty ? [] : [Span("  \(note)", .muted)]), lines
    )
  }
}

extension Span {
  /// Truncates or pads a text to a width.
  static func padded(_ text: String, _ width: Int, _ style: Style = .plain) -> Span {
    if case let count = text.utf8.count, count <= width, text.utf8.allSatisfy({ $0 >= 0x20 && $0 < 0x7F }) {
      return Span(text + String(repeating: " ", count: width - count), style)
    }
    let cells = CellText.cells(of: text).truncated(to: width, ellipsis: 0x7E)
    return Span(cells.text + String(repeating: " ", count: max(0, width - cells.cellWidth)), style)
  }
}
