package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let installPackages = Operation.Verb("install-packages")
}

extension Workflow {
  /// For a free host. A cluster's operation does the same for a host that still needs it.
  static let installPackages = Workflow(
    .installPackages,
    steps: [
      WorkflowStep("install-packages", "Install missing packages", items: WorkflowStep.target, [.installPackages])
    ])
}

extension Stage {
  /// Where the host has no known package manager, the next stage's check says what is missing.
  static let installPackages = Stage(
    name: "install-packages", title: "installing packages",
    isDone: { state, item in
      if state.hasOpenTask(item, "install-packages") { return false }
      if state.succeeded(item: item.name, stage: "install-packages") { return true }
      let needs = HostNeeds(state.host(of: item)?.status.inventory, for: state.version)
      return needs.installation == nil || state[item] != nil && !needs.blocksJoining
    },
    gate: { state, item in state.hostGate(item) },
    act: { state, item in
      guard let host = state.host(of: item),
        let input = HostNeeds(host.status.inventory, for: state.version).installation
      else { return .done }
      return .task(
        TaskRequest(.installPackages, input, on: state[item].flatMap { state.placement(on: $0) } ?? .freeHost(host)))
    })
}
