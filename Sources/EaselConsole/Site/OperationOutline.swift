internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// An operation as a tree: steps, hosts, and the current stage of each host with its last log line.
enum OperationOutline {
  static func items(_ operation: Operation, site: SiteView) -> [TreeItem] {
    let standstill = Standstill(of: operation, site)
    let going = Clock(
      status: operation.status, state: nil, end: standstill?.since ?? site.now, stands: standstill != nil)
    let abort = operation.abortSteps.filter(\.hasWork)
    let own = operation.ownSteps.filter(\.hasWork).flatMap { step -> [TreeItem] in
      guard let abortedAt = operation.abortedAt else {
        let waits = waits(before: step, of: operation, site)
        // Such a step does nothing but wait.
        if !waits.isEmpty, Operation.Gate(rawValue: step.name) != nil, step.state != .stopped { return waits }
        return waits + lines(withoutWait(step, of: operation), going, site)
      }
      // Steps that were unfinished at an abort stopped then. Steps that had not started never will, unless the abort
      // includes them.
      if step.state == .waiting {
        return abort.contains { $0.title == step.title }
          ? [] : lines(step, Clock(status: operation.status, state: tr("not run"), end: abortedAt), site)
      }
      return lines(step, Clock(status: operation.status, state: tr("abandoned"), end: abortedAt), site)
    }
    return own + abort.flatMap { lines($0, going, site) }
  }

  /// The id of the line of the waits before a step.
  static func waitID(_ step: String) -> String { "\(step)//wait" }

  /// One line for all the waits that a step has had.
  private static func waits(before step: Operation.Step, of operation: Operation, _ site: SiteView) -> [TreeItem] {
    let waits = (operation.status.waits ?? []).filter { $0.step == step.name }
    guard let last = waits.last else { return [] }
    let seconds = waits.map { ($0.finishedAt ?? site.now).seconds(since: $0.startedAt) }.reduce(0, +)
    let state = last.finishedAt == nil ? Span(tr("waiting"), .info) : Span(tr("done"), .ok)
    return [
      TreeItem(
        waitID(step.name), depth: 0, [Span(operation.title(of: last), .heading)], trailing: [state, time(seconds)])
    ]
  }

  /// What waits for its time is pending, not blocked.
  private static func withoutWait(_ step: Operation.Step, of operation: Operation) -> Operation.Step {
    guard step.state == .blocked, operation.isWaitingAsPlanned else { return step }
    var pending = Operation.Step(name: step.name, title: step.title)
    if step.items.contains(where: \.state.isOver) {
      pending.items = step.items.map { $0.state.isOver ? $0 : Operation.Item(name: $0.name, state: .waiting) }
    }
    return pending
  }

  private static func time(_ seconds: Double?) -> Span {
    let text = seconds.map(Words.duration) ?? ""
    return Span(String(repeating: " ", count: max(0, 7 - text.count)) + text, .muted)
  }

  /// How to show states and times.
  private struct Clock {
    var status: Operation.Status
    /// Replaces the word for an unfinished state.
    var state: String?
    /// The end time of unfinished steps.
    var end: Timestamp
    /// Whether started steps are waiting for an engine.
    var stands = false

    func trailing(_ state: Operation.StepState, _ start: Timestamp?, _ finish: Timestamp?) -> [Span] {
      let word =
        if state.isOpen || state == .waiting, let given = self.state {
          Span(state == .waiting ? tr("not run") : given, .muted)
        } else if state == .doing, stands {
          Span(tr("waiting"), .warning)
        } else {
          Span(state.word, state.style)
        }
      return [word, time(start.map { status.workSeconds(from: $0, to: finish ?? end) })]
    }
  }

  private static func lines(_ step: Operation.Step, _ clock: Clock, _ site: SiteView) -> [TreeItem] {
    var lines = [
      TreeItem(
        step.name, depth: 0, hasChildren: !step.items.isEmpty || !step.message.isEmpty,
        [Span(step.title, step.state == .waiting ? .muted : .heading)] + count(step),
        trailing: clock.trailing(step.shownState, step.startedAt, step.finishedAt))
    ]
    // Stopped items show the message themselves.
    if !step.message.isEmpty, step.state != .done, clock.state == nil, !step.items.contains(where: \.state.isObstacle) {
      lines.append(TreeItem("\(step.name)//message", depth: 1, [Span(step.message, step.state.style)]))
    }
    for item in step.items { lines += self.item(item, of: step, clock, site) }
    return lines
  }

  private static func count(_ step: Operation.Step) -> [Span] {
    guard step.items.count > 1 else { return [] }
    let done = step.items.count(where: \.state.isOver)
    return [Span("  \(done)/\(step.items.count)", .muted)]
  }

  private static func item(
    _ item: Operation.Item, of step: Operation.Step, _ clock: Clock, _ site: SiteView
  ) -> [TreeItem] {
    let isHead = clock.state == nil && item.name == step.items.first { $0.state.isObstacle }?.name
    let task = item.task.flatMap(site.task)
    var spans = [Span(item.name)]
    if item.attempt > 1 { spans.append(Span(" " + tr("attempt \(item.attempt)"), .warning)) }
    let progress = item.state == .doing ? task?.status.progress : nil
    if let progress, progress.count > 1 {
      // Each stage counts its own steps.
      let stage = item.stage.flatMap { WorkflowIndex.stages(of: step.name).count > 1 ? "\($0) " : nil } ?? ""
      spans.append(Span("  \(stage)\(progress.step)/\(progress.count) \(progress.title)", .muted))
    } else if !item.message.isEmpty, clock.state == nil || !item.state.isOpen {
      let text = isHead ? short(item, task) : item.message
      spans.append(Span("  \(text)", item.state == .done ? .warning : item.state.style))
    }
    var lines = [
      TreeItem(
        "\(step.name)/\(item.name)", depth: 1, hasChildren: false, spans,
        trailing: clock.trailing(item.state, item.startedAt, item.finishedAt))
    ]
    if let line = progress?.line, !line.isEmpty {
      lines.append(TreeItem("\(step.name)/\(item.name)/line", depth: 2, [Span(line, .muted)]))
    }
    // The reason of an abandoned step is shown only here.
    if item.state == .stopped, clock.state != nil, let failure = task?.status.failure {
      lines.append(
        TreeItem("\(step.name)/\(item.name)/failure", depth: 2, [Span("\(failure.code): \(failure.message)", .muted)]))
    }
    return lines
  }

  /// A short text, because the top of the page shows the full message.
  private static func short(_ item: Operation.Item, _ task: DurableTask?) -> String {
    if let code = task?.status.failure?.code { return Words.reason(code) }
    return item.state == .blocked ? tr("waiting, see above") : tr("stopped, see above")
  }

  /// Splits a tree line's id into step and item.
  static func parts(of id: String) -> (step: String, item: String?) {
    let parts = id.split(separator: "/", maxSplits: 2, omittingEmptySubsequences: false).map(String.init)
    return (parts.first ?? "", parts.count > 1 && !parts[1].isEmpty ? parts[1] : nil)
  }
}

extension Operation.Step {
  /// The engine calls a step done when all its items are over, even if they were all skipped.
  var shownState: Operation.StepState {
    state == .done && !items.isEmpty && items.allSatisfy { $0.state == .skipped } ? .skipped : state
  }
}

extension Operation.StepState {
  /// Started and not finished.
  fileprivate var isOpen: Bool { self == .doing || isObstacle }

  fileprivate var isObstacle: Bool { self == .blocked || self == .stopped }
}
