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
        act: { state, item in
          let item = FetchItem(item.name)
          guard item.isImages else { return .task(TaskRequest(.fetchContent, on: .site)) }
          let images = item.isAddOnImages ? state.addOnImagesToFetch : state.nodeSettings.images()
          return .task(TaskRequest(.fetchImages, FetchImagesInput(images: images), on: .site))
        })
    ])
}

extension DecisionState {
  fileprivate var addOnImagesToFetch: [String] {
    guard let spec = cluster?.spec, let profile = before.profile else { return [] }
    return AddOnImageCheck.fetchable(profile, for: spec)
  }
}
