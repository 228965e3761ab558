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
  /// The cluster whose nodes are shown first while it is selected.
  var cluster: String?
  /// Whether it is a task of the tour that is not done.
  var isOpenTask = false
}

/// Lines under a title: framed on a large terminal, and one below the other on a small one.
struct OverviewPane {
  enum Kind {
    case attention, operations, clusters, suggestions, cpu, memory, selected, namespaces, hosts, events
    case state, etcd, addOns, maintenance, definition
  }

  let kind: Kind
  let title: [Span]
  var lines: [OverviewLine]

  init(_ kind: Kind, _ title: String, _ note: String = "", style: Style = .heading, _ lines: [OverviewLine] = []) {
    (self.kind, self.title, self.lines) = (
      kind, [Span(title, style)] + (note.isEmpty ? [] : [Span("  \(note)", .muted)]), lines
    )
  }
}

extension [OverviewLine] {
  func draw(from top: Int = 0, selected: Int? = nil, indent: Int = 1, on canvas: Canvas) {
    for (y, line) in dropFirst(top).prefix(Swift.max(0, canvas.height)).enumerated() {
      let room = Swift.min(line.trailing.cellWidth, canvas.width / 3)
      let right = canvas.width - (indent - 1) - room
      canvas.spans(line.spans, x: indent, y: y, width: right - indent)
      canvas.spans(line.trailing, x: right, y: y, width: room)
      if top + y == selected { canvas.highlight(row: y) }
    }
  }
}

extension OverviewPane {
  /// A page of facts, wrapped. Its first line opens the place.
  init(_ kind: Kind, _ title: String, _ note: String = "", page: [[Span]], width: Int, place: Attention.Place? = nil) {
    let rows = page.flatMap { line in
      let facts = Array(line.drop { $0.text == "  " })
      let labelWidth = facts.count > 2 ? CellText.width(of: facts[0].text) + 1 : 0
      return CellText.wrap(facts, width: max(1, width - 2), hang: min(labelWidth, width / 2))
    }
    self.init(kind, title, note, rows.map { OverviewLine(spans: $0) })
    guard !lines.isEmpty else { return }
    lines[0].place = place
    lines[0].identity = title
  }
}

extension Span {
  /// Truncates or pads a text to a width.
  static func padded(_ text: String, _ width: Int, _ style: Style = .plain, cutting side: Truncation = .end) -> Span {
    if case let count = text.utf8.count, count <= width, text.utf8.allSatisfy({ $0 >= 0x20 && $0 < 0x7F }) {
      let padded = String(unsafeUninitializedCapacity: width) { buffer in
        buffer.initialize(repeating: UInt8(ascii: " "))
        _ = buffer.update(fromContentsOf: text.utf8)
        return width
      }
      return Span(padded, style)
    }
    let cells = CellText.cells(of: text).truncated(to: width, side, ellipsis: 0x7E)
    return Span(cells.text + String(repeating: " ", count: max(0, width - cells.cellWidth)), style)
  }
}
