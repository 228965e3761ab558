package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let upgradeTools = Operation.Verb("upgrade-tools")
}

extension Workflow {
  /// One member at a time, so that a containerd that does not start stops the rollout.
  static let upgradeTools = Workflow(
    WorkflowCommand(
      .upgradeTools,
      summary: "Give a cluster the containerd, runc and CNI plugins of the site's content, and keep its Kubernetes",
      role: .operator,
      action: WorkflowAction(
        label: "Upgrade containerd, runc and CNI plugins", title: "Upgrade the tools of {1}", confirm: "Upgrade")),
    phase: { _ in .upgrading },
    steps: [
      .checkCluster,
      WorkflowStep(
        "upgrade-tools", "Upgrade the tools, one node at a time", items: { $0.joinedMachines.map { Item.machine($0) } },
        [
          Stage(
            name: "upgrade-tools", title: "upgrading the tools", skip: .item("the host keeps its tools"),
            isDone: { state, item in state.succeeded(item: item.name, stage: "upgrade-tools") },
            gate: { state, item in state.hostGate(item, needsOperator: true) },
            act: { state, item in
              guard let machine = state[item], var placement = state.placement(on: machine) else { return .done }
              // An aborted upgrade can leave it behind the spec.
              if let version = machine.status.kubeletVersion { placement.context?.version = version }
              return .task(TaskRequest(.upgradeTools, on: placement))
            })
        ]
      ).disruptive(minutes: 5),
      .waitReady, .checkWorkloads,
    ])
}
