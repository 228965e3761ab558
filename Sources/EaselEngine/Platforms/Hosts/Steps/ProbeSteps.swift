internal import EaselModel
internal import EaselPlans

/// Decides how the built-in network reaches each new member. All probe against one reference: two members that exchange pod
/// addresses with it directly are on one unfiltered link, and so can with each other.
extension WorkflowStep {
  static let probeNetwork = WorkflowStep(
    "probe-network", "Probe the network between the hosts",
    items: { state in
      let recorded = state.recorded("probe-network")
      let probing = state.unprobed
      let reference = probing.isEmpty ? nil : state.probeReference
      return state.orderedMachines.filter { machine in
        recorded.contains(machine.name) || machine.uid == reference?.uid || probing.contains { $0.uid == machine.uid }
      }.map { Item.machine($0) }
    },
    lane: { _, _ in .unlimited }, expected: { $0.grows && $0.before.profile?.spec.networkLayer == nil },
    [
      Stage(
        name: "expect-probes", title: "preparing for probes",
        isDone: { state, item in
          state.probeReference?.uid != item.machine || state.unprobed.isEmpty || state.isExpectingProbes(item.name)
        },
        gate: { state, item in state.hostGate(item) },
        act: { state, item in
          guard let machine = state[item] else { return .done }
          let peers = state.unprobed.filter { $0.uid != machine.uid }.map(state.member)
          return state.request(.expectProbes, ProbeInput(peers: peers), on: machine)
        }),
      Stage(
        name: "probe", title: "probing the network",
        isDone: { state, item in state[item].map(state.isProbed) ?? true },
        gate: { state, item in
          state.hostGate(item)
            ?? state.probeReference.flatMap {
              state.isExpectingProbes($0.name) ? nil : .waiting("waiting for \($0.name)")
            }
        },
        act: { state, item in
          guard let machine = state[item], let reference = state.probeReference else { return .done }
          let input = ProbeInput(
            peers: [state.member(reference)], needsTunnel: state.needsTunnel(machine, to: reference))
          return state.request(.probeNetwork, input, on: machine)
        }),
    ])
}

extension Stage {
  /// For the host on which a lost cluster is restored: nobody can answer a probe, so it follows what is known of the members.
  static let assumeLink = Stage(
    name: "assume-link", title: "choosing its network",
    isDone: { state, item in state[item].map(state.isProbed) ?? true },
    act: { state, item in
      guard let machine = state[item] else { return .done }
      let others = state.joinedMachines
      let link = Machine.Link(
        tunnel: others.contains { state.needsTunnel(machine, to: $0) }, mtu: others.compactMap(\.status.link?.mtu).min()
      )
      state.updateMachine(machine.uid) { $0.status.link = link }
      return .done
    })
}

extension DecisionState {
  fileprivate func isProbed(_ machine: Machine) -> Bool {
    machine.status.link != nil || machine.status.preparedVersion != nil || machine.status.joinedAt != nil
      || networkLayer != nil
  }

  fileprivate var unprobed: [Machine] { orderedMachines.filter { $0.status.phase != .deleting && !isProbed($0) } }

  /// A member with direct routes; else any member; else the first control plane of those that are new.
  fileprivate var probeReference: Machine? {
    let staying = orderedMachines.filter { $0.status.phase != .deleting && !isBeingReplaced($0) }
    // The one that has begun stays, although others are probed meanwhile.
    if let begun = staying.first(where: { isExpectingProbes($0.name) }) { return begun }
    let members = staying.filter { isProbed($0) && isReachable($0) }
    return members.first { $0.status.link?.tunnel != true } ?? members.first ?? unprobed.first(where: \.isControlPlane)
      ?? unprobed.first
  }

  fileprivate func isExpectingProbes(_ machine: String) -> Bool { succeeded(item: machine, stage: "expect-probes") }

  fileprivate func needsTunnel(_ machine: Machine, to other: Machine) -> Bool {
    guard other.status.link?.tunnel != true else { return true }
    guard let here = host(of: machine)?.subnet, let there = host(of: other)?.subnet else { return false }
    return here != there
  }
}
