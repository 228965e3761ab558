internal import EaselModel
internal import EaselPlans

extension WorkflowStep {
  /// Only where the site's content store lacks something, as the operation says.
  static let fetchContent = WorkflowStep(
    "fetch-content", "Fetch content", items: { ($0.operation?.spec.fetches ?? []).map { Item(name: $0) } },
    expected: { $0.operation?.spec.fetches != nil },
    [
      Stage(
        name: "fetch", title: "fetching", isDone: { state, item in state.succeeded(item: item.name, stage: "fetch") },
        act: { _, _ in .task(TaskRequest(.fetchContent, on: .site)) })
    ])
}
