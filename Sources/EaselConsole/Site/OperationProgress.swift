internal import EaselEngine
internal import EaselModel
internal import EaselSimulation
internal import EaselTerminal

/// The progress of an operation.
struct OperationProgress: Sendable {
  /// 0...1; while it is being aborted, the progress of the abort.
  var fraction: Double
  /// The title of the running or stopped step, or what it waits for as planned.
  var step: String
  /// The active host and its stage, in one line.
  var detail: String
  /// Without the waits for its time.
  var elapsed: Double
  /// The progress of an incomplete operation that has ended.
  var given: String?

  let isMoving: Bool

  /// The share as short text: `50%`, or `3/7` steps if it ended incomplete.
  private(set) var share = ""
  /// All of it for one cell: `62% Join workers`, `Stopped: Join workers` or `Scheduled for Sat 02:00`.
  private(set) var summary = Span("")

  init(_ operation: Operation, site: SiteView) {
    isMoving = operation.activity == .moving
    let steps = operation.stepsAtWork.filter(\.hasWork)
    let times = operation.abortedAt == nil && !operation.status.phase.isFinal ? Self.expected(operation, site) : nil
    var (done, whole) = (0.0, 0.0)
    for step in steps {
      // Steps without a duration count a little.
      let weight = times.map { max(0.5, $0[step.name]?.seconds ?? 0) } ?? 1
      whole += weight
      done += weight * Self.part(of: step, lasting: times == nil ? nil : weight, in: operation, site)
    }
    fraction = operation.status.phase == .succeeded ? 1 : whole > 0 ? done / whole : 0
    if !operation.status.phase.isFinal, operation.status.phase != .stopped {
      fraction = max(fraction, site.reached[operation.course] ?? 0)
    }
    let current = operation.currentStep
    step = current?.title ?? ""
    let item = current?.items.first { $0.state == .stopped || $0.state == .doing || $0.state == .blocked }
    let progress = item?.task.flatMap(site.task)?.status.progress
    detail =
      item.map { item in
        item.name + (progress?.title ?? item.message).prefixed(": ")
      } ?? current?.message ?? ""
    share = "\(Int(fraction * 100))%"
    if operation.status.phase == .aborted || operation.status.phase == .failed {
      let own = operation.ownSteps.filter(\.hasWork)
      let whole = own.count(where: \.state.isOver)
      given = tr(
        own.count, one: "ended with \(whole) of \(own.count) step done",
        other: "ended with \(whole) of \(own.count) steps done")
      share = "\(whole)/\(own.count)"
    }
    elapsed = operation.elapsed(at: operation.status.finishedAt ?? site.now)
    summary = Span(
      operation.activity == .moving ? "\(share) \(step)" : operation.phaseWord + step.prefixed(": "),
      operation.phaseStyle)
    if let phrase = operation.waitPhrase {
      step = phrase
      summary.text = phrase
      if operation.activity != .awaitsTurn { detail = operation.currentWait?.opening ?? "" }
    }
  }

  /// The duration of each step: from the confirmed plan, otherwise from the last similar operation; nil if unknown.
  static func expected(_ operation: Operation, _ site: SiteView) -> [String: PlanPreview.Timing]? {
    let known = site.plans[operation.name] ?? site.learnt[operation.spec.verb]?.timing(like: operation)
    return known.map { Dictionary($0.map { ($0.step, $0) }, uniquingKeysWith: { first, _ in first }) }
  }

  /// The finished part of a step, 0...1: by time if known, otherwise by the stages of its machines.
  private static func part(of step: Operation.Step, lasting seconds: Double?, in operation: Operation, _ site: SiteView)
    -> Double
  {
    switch step.state {
    case .done, .skipped: return 1
    case .waiting: return 0
    default: break
    }
    if let seconds {
      guard let start = step.startedAt else { return 0 }
      // For stopped steps, use the stages, because time continues.
      if step.state == .stopped {
        return step.items.isEmpty ? 0 : Double(step.items.count(where: \.state.isOver)) / Double(step.items.count)
      }
      return min(0.95, operation.status.workSeconds(from: start, to: site.now) / seconds)
    }
    guard !step.items.isEmpty else { return 0 }
    let parts = step.items.map { item -> Double in
      if item.state.isOver { return 1 }
      guard let progress = item.task.flatMap(site.task)?.status.progress, progress.count > 0 else { return 0 }
      let part = Double(progress.step - 1) / Double(progress.count)
      // The bar does not move back at the next stage.
      let stages = WorkflowIndex.stages(of: step.name)
      guard let earlier = item.stage.flatMap(stages.firstIndex) else { return part }
      return (Double(earlier) + part) / Double(stages.count)
    }
    return parts.reduce(0, +) / Double(parts.count)
  }

  /// The estimated remaining seconds; nil if unknown, and as soon as a step takes longer than estimated.
  static func remaining(_ operation: Operation, site: SiteView) -> Double? {
    guard operation.status.phase == .running, Standstill(of: operation, site) == nil,
      let forecast = OperationForecast(operation, site), !forecast.isOverdue
    else { return nil }
    return forecast.end - operation.elapsed(at: site.now)
  }
}
