internal import EaselModel
internal import EaselTerminal

/// All operations, running ones first.
struct OperationsScreen: ListScreen {
  struct Row {
    var operation: Operation
    var progress: OperationProgress
    var now: Timestamp
  }

  var title: String { tr("Operations") }
  var tab: RootTab { .operations }
  var keyMap: KeyMap { Self.keys }
  var list = ObjectList<Row>(
    Self.columns, empty: tr("No operations yet. Changes that you make appear here."), hasMarks: true,
    identity: { $0.operation.name })

  /// The full status, which may not fit its column.
  var footnote: String? {
    guard let row = list.selected else { return nil }
    let text = row.progress.step.isEmpty ? row.operation.status.message : row.progress.step
    return text.count > 16 ? text + row.progress.detail.prefixed("  ") : nil
  }

  static let keys = KeyMap(
    "operations",
    [
      Binding("open", [.enter], tr("Open the selected one"), hint: tr("open"), group: tr("Operation"))
    ] + ObjectList<Row>.markBindings)

  static let columns: [ListColumn<Row>] = [
    ListColumn(Column("name", tr("NAME"), min: 16, ideal: 18, flex: 1, truncate: .middle)) {
      TableCell($0.operation.name)
    },
    ListColumn(Column("state", tr("STATE"), min: 9, ideal: 9)) {
      TableCell($0.operation.phaseWord, $0.operation.phaseStyle)
    },
    ListColumn(
      Column("done", tr("DONE"), min: 4, ideal: 4, align: .right, drop: 2), key: { .number($0.progress.fraction) }
    ) { TableCell($0.progress.share) },
    ListColumn(Column("step", tr("STEP"), min: 16, ideal: 26, flex: 2, drop: 3)) { row in
      TableCell(row.progress.step.isEmpty ? row.operation.status.message : row.progress.step, .muted)
    },
    ListColumn(
      Column("took", tr("TOOK"), min: 6, ideal: 6, align: .right, drop: 4), key: { .number($0.progress.elapsed) }
    ) { TableCell(Words.duration($0.progress.elapsed)) },
    ListColumn(
      Column("age", tr("AGE"), min: 6, ideal: 6, align: .right, drop: 5),
      key: { .number(-Double($0.operation.spec.requestedAt.milliseconds)) }
    ) { TableCell(Words.age($0.operation.spec.requestedAt, at: $0.now), .muted) },
    ListColumn(Column("by", tr("BY"), min: 8, ideal: 8, flex: 1, drop: 6)) {
      TableCell($0.operation.spec.actor, .muted)
    },
  ]

  static func rows(_ site: SiteView) -> [Row] {
    site.snapshot.operations.sorted { a, b in
      if a.status.phase.isFinal != b.status.phase.isFinal { return !a.status.phase.isFinal }
      return (b.spec.requestedAt, b.name) < (a.spec.requestedAt, a.name)
    }.map { Row(operation: $0, progress: OperationProgress($0, site: site), now: site.now) }
  }

  func open(_ row: Row, _ surroundings: Surroundings) -> [Request] {
    [.open(OperationDetailScreen(row.operation.name))]
  }

  /// The selected operation is shown below the list, where its timeline has the whole width.
  func detail(_ surroundings: Surroundings) -> (title: String, lines: [[Span]])? { nil }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    guard canvas.height >= 26, let operation = list.selected?.operation, let site = surroundings.site else {
      return list.draw(on: canvas)
    }
    let parts = canvas.rows(.fixed(min(list.rows.count + 3, canvas.height * 2 / 5)), .flex(1))
    list.draw(on: parts[0])
    let inside = parts[1].pane([
      Span(operation.title + "  ", .heading), Span(operation.waitPhrase ?? operation.phaseWord, operation.phaseStyle),
    ])
    let lanes = Timeline(operation, site).lines(
      width: inside.width - 2, room: max(13, inside.height / 2), glyphs: canvas.glyphs)
    let all = OperationOutline.items(operation, site: site)
    let steps = (lanes.count + all.count <= inside.height ? all : all.filter { $0.depth == 0 }).map { item in
      [Span.padded("", max(0, 16 - item.trailing.cellWidth))] + item.trailing + [.padded("", 2 + 2 * item.depth)]
        + item.spans
    }
    var lines = lanes + steps
    if lines.count > inside.height {
      lines = lines.prefix(inside.height - 1) + [[Span(tr("and \(lines.count - inside.height + 1) more"), .muted)]]
    }
    for (row, line) in lines.enumerated() { inside.spans(line, x: 1, y: row) }
  }

  var subject: Subject? { list.selected.map { Subject(kind: .operation, name: $0.operation.name) } }
}
