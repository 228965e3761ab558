package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let upgradeAgent = Operation.Verb("upgrade-agent")
}

extension Workflow {
  /// Also for clusters that were made without an agent.
  static let upgradeAgent = Workflow(
    WorkflowCommand(
      .upgradeAgent, summary: "Install this version of the agent in the cluster, which keeps its add-ons",
      role: .operator,
      action: WorkflowAction(
        label: "Upgrade the cluster's agent", title: "Upgrade the agent of {1}", confirm: "Upgrade")),
    phase: { _ in .running },
    steps: [
      .packAgent,
      .provideNeeds,
      .importImages,
      .installAgent,
      .installAddOns,
    ])
}
