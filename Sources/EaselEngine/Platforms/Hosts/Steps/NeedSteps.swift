internal import EaselModel
internal import EaselPlans

extension WorkflowStep {
  /// For new machines, and for all when the add-ons change.
  static let provideNeeds = WorkflowStep(
    "provide-needs", "Check and install what the add-ons need",
    items: { state in
      let known = state.recorded("provide-needs")
      let requestedAt = state.operation?.spec.requestedAt ?? .zero
      return state.joinedMachines.filter { machine in
        let isConcerned = state.changesAddOns || machine.status.joinedAt ?? .zero >= requestedAt
        return known.contains(machine.name)
          || isConcerned && machine.status.phase != .deleting && state.lacksNeeds(machine)
      }.map { .machine($0) }
    }, lane: { state, _ in .parallel(state) }, expected: { !$0.needs.isEmpty && ($0.changesAddOns || $0.grows) },
    [
      Stage(
        name: "provide-needs", title: "checking the needs of add-ons",
        skip: .item("the add-ons may not work on this host"),
        isDone: { state, item in state[item].map { !state.lacksNeeds($0) } ?? true },
        gate: { state, item in state.hostGate(item) },
        act: { state, item in
          guard let machine = state[item] else { return .done }
          return state.request(
            .provideNeeds, NeedsInput(state.needs, on: state.host(of: machine)?.status.inventory), on: machine)
        })
    ])
}

extension DecisionState {
  fileprivate var needs: [HostNeed] {
    var known: Set<HostNeed> = []
    return addOns.flatMap { $0.requires ?? [] }.filter { known.insert($0).inserted }
  }

  fileprivate func lacksNeeds(_ machine: Machine) -> Bool { !Set(needs).isSubset(of: machine.status.provided ?? []) }
}
