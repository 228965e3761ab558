internal import EaselEngine
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// The end of the log of an operation's selected step, after those of the steps before it.
struct OperationLog {
  private static let maxSections = 12
  /// Of each task.
  private static let maxLines = 60

  /// What one machine has done in one step.
  private struct Section {
    let title: String
    let item: Operation.Item
    let tasks: [String]
    let isSelected: Bool
  }

  private struct Tail {
    var lines: [String] = []
    /// The number of the first line. A task without a log has a summary that changes, so each read replaces the lines.
    var first = 0
    var problem: String?
    var isComplete = false
  }

  private var sections: [Section] = []
  private var tails: [String: Tail] = [:]
  /// The tasks that will write no more.
  private var ended: Set<String> = []
  /// Those that had ended when the open request was sent; nil if there is none.
  private var endedAtRequest: Set<String>?

  var title: String { sections.last?.title ?? tr("Log") }
  var isLive: Bool { sections.contains { $0.isSelected && $0.item.state == .doing } }
  var isComplete: Bool { incomplete.isEmpty }
  private var incomplete: [String] { sections.flatMap(\.tasks).filter { tails[$0]?.isComplete != true } }

  mutating func select(_ line: (step: String, item: String?)?, of operation: Operation, _ site: SiteView) {
    let last = operation.status.steps.firstIndex { $0.name == line?.step } ?? -1
    let parts = operation.status.steps.prefix(last + 1).flatMap { step in
      let only = step.name == line?.step ? line?.item : nil
      return step.items.filter { $0.task != nil && (only == nil || $0.name == only) }.suffix(Self.maxSections).map {
        (step: step, item: $0)
      }
    }
    let tasks = Dictionary(
      grouping: site.snapshot.tasks.of(operation.uid), by: \.spec.item)
    sections = parts.suffix(Self.maxSections).map { step, item in
      let earlier = (tasks[item.name] ?? []).filter { task in
        task.name != item.task && WorkflowIndex.stages(of: step.name).contains(task.spec.step)
          && task.metadata.createdAt >= item.startedAt ?? .zero && task.metadata.createdAt < item.finishedAt ?? .never
      }
      let names = earlier.sorted { $0.metadata.createdAt < $1.metadata.createdAt }.suffix(5).map(\.name)
      return Section(
        title: "\(item.name): \(step.title)", item: item, tasks: names + [item.task].compactMap(\.self),
        isSelected: step.name == line?.step)
    }
    let shown = Set(sections.flatMap(\.tasks))
    ended = shown.filter { site.task($0)?.status.state.isFinal != false }
    if endedAtRequest == nil { tails = tails.filter { shown.contains($0.key) } }
  }

  mutating func read() -> [Request] {
    guard endedAtRequest == nil, !isComplete else { return [] }
    endedAtRequest = ended
    let requests = incomplete.map { GetTaskLog(task: $0, from: tails[$0]?.first ?? 0) }
    return [
      .perform { environment in
        .logs(
          requests.reduce(into: [:]) { logs, request in
            logs[request.task] = Result(doing: tr("reading the log")) { try environment.client.send(request) }
          })
      }
    ]
  }

  mutating func take(_ logs: [String: Result<[String], EaselError>]) {
    guard let ended = endedAtRequest.take() else { return }
    for (task, result) in logs {
      var tail = tails[task] ?? Tail()
      switch result {
      case .success(let lines):
        tail = Tail(
          lines: lines.suffix(Self.maxLines), first: tail.first + max(0, lines.count - Self.maxLines),
          isComplete: ended.contains(task))
      case .failure(let error):
        tail.problem = error.category == .notFound ? tr("its log is no longer kept") : error.message
        tail.isComplete = error.category != .failed && error.category != .timedOut
      }
      tails[task] = tail
    }
  }

  func draw(on canvas: Canvas) {
    var lines: [[Span]] = []
    for section in sections.reversed() where lines.count < canvas.height {
      let text = section.tasks.compactMap { tails[$0] }.flatMap { tail in
        tail.lines.suffix(canvas.height).map { Self.spans($0, section.isSelected ? .plain : .muted) }
          + (tail.problem.map { [[Span("  " + $0, .muted)]] } ?? [])
      }
      lines = [[Span(section.title, section.item.state == .doing ? .accent : section.item.state.style)]] + text + lines
    }
    if lines.isEmpty { lines = [[Span(tr("No task has run up to this step."), .muted)]] }
    var pager = PagerState(follows: true, wraps: true)
    Pager(lines.suffix(canvas.height)).draw(&pager, on: canvas)
  }

  private static func spans(_ whole: String, _ style: Style) -> [Span] {
    let line = whole.utf8.count > 400 ? whole.prefix(400) + " ..." : whole[...]
    let word = line.prefix { $0 != " " }
    guard let time = Timestamp(String(word)) else { return [Span("  " + line, style)] }
    return [Span("  \(Words.clock(time)) ", .muted), Span(String(line.dropFirst(word.count)), style)]
  }
}
