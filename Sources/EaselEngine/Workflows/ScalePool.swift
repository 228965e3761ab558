package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let scalePool = Operation.Verb("scale-pool")
}

extension Workflow {
  static let scalePool = Workflow(
    .scalePool, changes: .members, phase: { _ in .scaling },
    steps: [
      .fetchContent,
      .chooseHosts,
      .preflight,
      .probeNetwork,
      .prepareHosts,
      .joinWorkers,
      .chooseRemovals,
      .removeMachines,
      .connectMembers,
      .describeNodes,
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
