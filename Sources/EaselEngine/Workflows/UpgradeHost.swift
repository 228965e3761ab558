package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let upgradeHost = Operation.Verb("upgrade-host")
}

extension Workflow {
  /// An operation of the host, also for a member: it can run while an operation of the cluster has stopped.
  static let upgradeHost = Workflow(
    .upgradeHost,
    steps: [
      WorkflowStep(
        "upgrade-host-agent", "Upgrade the agent", items: WorkflowStep.target, [.upgradeHostAgent(skip: .no)])
    ])
}

extension WorkflowStep {
  /// Upgrades the agents of reachable members that lack a capability.
  ///
  /// - Parameter isNeeded: whether a later step still depends on it.
  static func upgradeHostAgents(while isNeeded: @escaping @Sendable (DecisionState) -> Bool) -> WorkflowStep {
    let name = "upgrade-host-agents"
    let items: @Sendable (DecisionState) -> [Item] = { state in
      let recorded = state.recorded(name)
      return state.joinedMachines.filter { machine in
        guard let host = state.host(of: machine) else { return false }
        return recorded.contains(machine.name) || host.lacksAgentCapabilities && host.takesChanges && isNeeded(state)
      }.map { Item.machine($0) }
    }
    return WorkflowStep(
      name, "Upgrade the hosts' agents", items: items, lane: { state, _ in .parallel(state) },
      expected: { !items($0).isEmpty },
      [.upgradeHostAgent(skip: .item("the host keeps its agent, which may be unable to copy a backup"))])
  }
}

extension Stage {
  fileprivate static func upgradeHostAgent(skip: Skip) -> Stage {
    Stage(
      name: "upgrade-agent", title: "upgrading the agent", skip: skip,
      isDone: { state, item in state.succeeded(item: item.name, stage: "upgrade-agent") },
      act: { state, item in
        guard let host = state.host(of: item) else { return .done }
        return .task(TaskRequest(.upgradeHostAgent, on: .host(ObjectReference(host))))
      })
  }
}
