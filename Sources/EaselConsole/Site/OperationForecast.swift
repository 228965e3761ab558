internal import EaselModel
internal import EaselSimulation

/// When the unfinished steps of an operation are expected to run, in seconds of work since its start.
///
/// A pending step takes its planned time, or longer if it took longer here for the same number of machines.
struct OperationForecast {
  struct Step {
    let timing: PlanPreview.Timing
    let start: Double
    let seconds: Double
  }

  private(set) var steps: [Step] = []
  private(set) var end = 0.0
  /// Whether a step is taking longer than estimated, or was not planned.
  private(set) var isOverdue = false

  /// For a plan that has not been confirmed.
  init(_ timing: [PlanPreview.Timing]) {
    for step in timing { append(step, from: max(0, end - (step.overlapSeconds ?? 0)), lasting: step.seconds) }
  }

  /// Nil without an estimate.
  init?(_ operation: Operation, _ site: SiteView) {
    guard operation.abortedAt == nil, !operation.status.phase.isFinal,
      let expected = OperationProgress.expected(operation, site)
    else { return nil }
    let learnt = site.learnt[operation.spec.verb]
    let now = operation.elapsed(at: site.now)
    end = now
    for step in operation.status.steps where !step.state.isOver {
      // Unplanned steps have nothing to do or start soon.
      guard let planned = expected[step.name] else {
        if step.startedAt != nil { isOverdue = true }
        continue
      }
      if let start = step.startedAt.map(operation.elapsed) {
        let seconds = learnt?.step(step.name, items: step.items.count)?.seconds ?? planned.seconds
        if now - start > seconds { isOverdue = true }
        append(planned, from: start, lasting: seconds)
      } else {
        let seconds = max(planned.seconds, learnt?.step(step.name, items: planned.items)?.seconds ?? 0)
        append(planned, from: max(now, end - (planned.overlapSeconds ?? 0)), lasting: seconds)
      }
    }
  }

  private mutating func append(_ timing: PlanPreview.Timing, from start: Double, lasting seconds: Double) {
    steps.append(Step(timing: timing, start: start, seconds: seconds))
    end = max(end, start + seconds)
  }
}
