internal import EaselModel
internal import EaselTerminal

/// An operation as a lane for each of its machines or hosts, on one axis of time that ends at its expected end.
enum Timeline {
  static func lanes(_ operation: Operation, _ site: SiteView, width: Int) -> [[Span]] {
    // What an abort has cut off did not end as its state says.
    guard !operation.isAborting, operation.status.phase != .aborted else { return [] }
    var (order, parts) = ([String](), [String: [(step: Operation.Step, item: Operation.Item)]]())
    for step in operation.status.steps {
      for item in step.items where item.name != operation.spec.target.name || operation.spec.target.kind == .host {
        if parts[item.name] == nil { order.append(item.name) }
        parts[item.name, default: []].append((step, item))
      }
    }
    let (start, now) = (
      operation.status.startedAt ?? operation.spec.requestedAt, operation.status.finishedAt ?? site.now
    )
    let name = CellText.widest(of: order, least: 8, most: width / 4)
    let columns = max(8, width - name - min(36, width / 3) - 2)
    let seconds = max(1, now.seconds(since: start) + (OperationProgress.remaining(operation, site: site) ?? 0))
    func column(_ time: Timestamp) -> Int {
      min(columns - 1, max(0, Int(time.seconds(since: start) / seconds * Double(columns))))
    }
    return order.map { lane in
      var cells = [Span](repeating: Span("▁", .muted), count: columns)
      let own = parts[lane] ?? []
      for (index, part) in own.enumerated() {
        guard let begun = part.item.startedAt else { continue }
        // Steps that follow each other differ in height.
        let cell = Span(index % 2 == 0 ? "█" : "▆", part.item.state.style)
        for place in column(begun)...max(column(begun), column(part.item.finishedAt ?? now)) { cells[place] = cell }
      }
      let open = own.first { !$0.item.state.isOver && $0.item.state != .waiting }
      let isDone =
        operation.status.phase.isFinal
        || own.allSatisfy(\.item.state.isOver)
          && operation.status.steps.allSatisfy { $0.state != .waiting || !$0.hasWork }
      let state = open.map {
        Span($0.item.state == .doing ? $0.step.title : "\($0.item.state.word): \($0.step.title)", $0.item.state.style)
      }
      let isComplete = own.allSatisfy(\.item.state.isOver)
      return [.padded(lane, name), Span(" ")] + cells.joiningRuns + [
        Span(" "),
        state
          ?? (!isDone ? Span(tr("waiting"), .muted) : isComplete ? Span(tr("done"), .ok) : Span(tr("not run"), .muted)),
      ]
    }
  }
}
