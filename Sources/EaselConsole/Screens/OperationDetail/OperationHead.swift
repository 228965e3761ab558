internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// The lines above an operation's tree.
enum OperationHead {
  /// The machines or target of the operation.
  private static func about(_ operation: Operation) -> String {
    let names = operation.spec.named.map(\.name)
    if names.count > 2 { return tr("\(names[0]) and \(names.count - 1) more") }
    if !names.isEmpty { return names.joined(separator: ", ") }
    let target = operation.spec.target.name
    return operation.spec.verb.rawValue.hasPrefix("scale-") ? tr("of \(target)") : target
  }

  /// Returns the number of rows used.
  static func draw(_ operation: Operation, _ surroundings: Surroundings, on canvas: Canvas) -> Int {
    guard let site = surroundings.site, canvas.height > 2 else { return 0 }
    let progress = OperationProgress(operation, site: site)
    if canvas.height <= 6 {
      let share = operation.status.phase == .succeeded ? "" : progress.share
      canvas.spans(
        [
          Span(operation.waitPhrase ?? operation.phaseWord, operation.phaseStyle), Span("  \(share)  "),
          Span(Words.duration(progress.elapsed), .muted),
        ], x: 1)
      return 1
    }
    var time = Words.duration(progress.elapsed)
    if let left = surroundings.remaining(of: operation) { time = tr("\(time), about \(Words.duration(left)) left") }
    canvas.statusLine(
      left: [
        Span(" " + Words.verb(operation.spec.verb).naming(about(operation)) + "  ", .heading),
        Span(operation.waitPhrase ?? operation.phaseWord, operation.phaseStyle),
      ],
      right: [Span(tr("\(time)  by \(operation.spec.actor) "), .muted)])
    if let given = progress.given {
      canvas.text(given, x: 1, y: 1, operation.status.phase.style)
    } else {
      let style: Style = operation.status.phase == .stopped ? .critical : Style(.bar)
      ProgressBar(progress.fraction, style: style).draw(x: 1, y: 1, width: max(0, canvas.width - 2), on: canvas)
    }
    var row = 2
    func paragraph(_ text: String, _ style: Style) {
      let lines = CellText.wrap(text, width: max(1, canvas.width - 2)).prefix(
        max(0, min(max(3, canvas.height / 3), canvas.height - 6)))
      for line in lines {
        canvas.text(line, x: 1, y: row, style)
        row += 1
      }
    }
    if let standstill = Standstill(of: operation, site) { paragraph(standstill.sentence, .critical) }
    let message = message(of: operation, surroundings)
    if !message.isEmpty, message != "done", operation.status.phase != .running {
      paragraph(message, operation.phaseStyle)
    }
    if let sequel = sequel(to: operation, surroundings) { paragraph(sequel.text, sequel.style) }
    return row + 1
  }

  /// Why it waits, has stopped or has ended.
  static func message(of operation: Operation, _ surroundings: Surroundings) -> String {
    var key: String { surroundings.keys.label(of: "operation.approve") }
    if operation.activity == .awaitsApproval { return tr("It waits for approval. Press \(key) to approve it.") }
    guard operation.activity == .awaitsWindow, let opening = operation.currentWait?.opening else {
      return operation.status.message
    }
    return tr("It waits for the window from \(opening). Press \(key) to run it now.")
  }

  /// What follows on an operation that has succeeded.
  static func sequel(to operation: Operation, _ surroundings: Surroundings) -> Span? {
    switch surroundings.site.flatMap({ CopyProgress(after: operation, in: $0.snapshot) }) {
    case nil: offer(after: operation, surroundings).map { Span($0, .accent) }
    case .pending, .postponed: Span(tr("The site's copy does not have this backup yet. Do not pull a stick."), .warning)
    case .failed(let target, let error): Span(tr("The copy of the site to \(target) has failed: \(error)"), .critical)
    case .copied: Span(tr("The site is copied to its targets, with this backup."), .accent)
    }
  }

  /// What to do with a cluster that has just been created.
  private static func offer(after operation: Operation, _ surroundings: Surroundings) -> String? {
    guard operation.hasCreatedCluster, surroundings.site?.isSimulated == false,
      surroundings.missingRole(for: "cluster.save-kubeconfig") == nil
    else { return nil }
    let key = surroundings.keys.label(of: "cluster.save-kubeconfig")
    return tr("\(operation.spec.target.name) is ready. Press \(key) to save its kubeconfig to a folder or a stick.")
  }
}
