package import EaselModel

extension Operation.Status {
  /// How long each step has worked, as the estimate for an operation of the same kind.
  package var timing: [PlanPreview.Timing] {
    func seconds(_ start: Timestamp?, _ end: Timestamp?) -> Double {
      guard let start, let end = end ?? finishedAt else { return 0 }
      return workSeconds(from: start, to: end)
    }
    var earlierEnd = Timestamp.zero
    return steps.map { step in
      defer { earlierEnd = max(earlierEnd, step.finishedAt ?? .zero) }
      let parts = step.items.map { item in
        PlanPreview.Timing.Part(
          name: item.name, startsAfterSeconds: seconds(step.startedAt, item.startedAt),
          seconds: seconds(item.startedAt, item.finishedAt))
      }
      return PlanPreview.Timing(
        step: step.name, title: step.title, items: parts.count, seconds: seconds(step.startedAt, step.finishedAt),
        overlapSeconds: seconds(step.startedAt, earlierEnd), parts: parts)
    }
  }
}
