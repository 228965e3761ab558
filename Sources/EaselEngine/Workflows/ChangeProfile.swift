package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let changeProfile = Operation.Verb("change-profile")
}

extension Workflow {
  /// Another version of the profile, or other values of its variables. The cluster's agent changes the add-ons.
  static let changeProfile = Workflow(
    .changeProfile, changes: .definition, phase: { _ in .running },
    steps: [
      .fetchContent,
      .checkCluster,
      .packAgent,
      .provideNeeds,
      .importImages,
      .installAgent,
      .installAddOns,
      .publishDefinition,
      .checkPromises,
    ])
}
