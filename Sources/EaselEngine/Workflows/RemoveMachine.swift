package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let removeMachine = Operation.Verb("remove-machine")
}

extension Workflow {
  /// Drain, leave etcd, delete the node, clean the host.
  static let removeMachine = Workflow(
    .removeMachine, changes: .definition, phase: { _ in .scaling }, permanent: consequences,
    steps: [
      .markMachine,
      .drainMachine,
      .leaveEtcd,
      .deleteNode,
      .resetHost,
      .releaseHost,
      .connectMembers,
      .waitReady,
      .publishDefinition,
      .packAgent,
      .provideNeeds,
      .importImages,
      .installAgent,
      .checkWorkloads,
    ])
}
