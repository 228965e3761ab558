package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let scaleControlPlane = Operation.Verb("scale-control-plane")
}

extension Workflow {
  /// Up: one by one until each votes. Down: one by one, with the quorum test before each.
  static let scaleControlPlane = Workflow(
    .scaleControlPlane, changes: .members, phase: { _ in .scaling },
    steps: [
      .fetchContent,
      .chooseHosts,
      .preflight,
      .probeNetwork,
      .prepareHosts,
      .joinControlPlanes,
      .chooseRemovals,
      .removeMachines,
      .connectMembers,
      .waitReady,
      .publishDefinition,
      .packAgent,
      .provideNeeds,
      .importImages,
      .installAgent,
      .waitForPodNetwork,
      .checkWorkloads,
    ])
}
