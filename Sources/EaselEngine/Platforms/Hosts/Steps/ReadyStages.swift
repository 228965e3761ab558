internal import EaselModel
internal import EaselPlans

extension Stage {
  /// The cluster itself says that every member is there, ready, and a healthy voter where it should be.
  static let ready = Stage(
    name: "ready", title: "waiting for the nodes",
    skip: .stage(
      "the operation ends although the cluster is not complete; its conditions still show what is missing"),
    isDone: { state, _ in
      guard let at = state.cluster?.status.observedAt, at > state.lastEnd() else { return false }
      return state.notReadyYet() == nil
    },
    act: { state, _ in
      guard state.observation(after: state.lastEnd()) != nil else {
        return .blocked(.waiting("checking the cluster"))
      }
      guard let block = state.notReadyYet() else { return .done }
      let dead = state.joinedMachines.filter {
        $0.status.phase != .deleting && !state.isReachable($0) && !state.isSkipped($0)
      }
      if !dead.isEmpty {
        state.recheck()
        let silent = dead.filter { state.host(of: $0)?.status.absence?.isOff != true }
        let names = silent.map { "\($0.name) on \($0.host?.name ?? "?")" }.joined(separator: ", ")
        return .blocked(
          Block(
            "HostUnreachable", block.message + (silent.isEmpty ? "" : "; no response from \(names)"),
            needsOperator: true))
      }
      return .blocked(state.waitFor(block.reason, block.message, since: state.lastEnd()))
    })

  static let publish = Stage(
    name: "publish", title: "writing the definition into the cluster",
    skip: .stage("other sites cannot read the cluster's definition from the cluster until the next change"),
    isDone: { state, item in
      state.succeeded(item: item.name, stage: "publish")
    },
    act: { state, _ in
      guard let speaker = state.speaker(), state.cluster != nil else {
        return .blocked(Block("NoControlPlane", "no control-plane machine is available"))
      }
      return state.request(.publish, PublishInput(definition: Definition.text(of: state)), on: speaker)
    })
}

extension DecisionState {
  /// The operator, or a repair, has left the machine out of the running operation.
  func isSkipped(_ machine: Machine) -> Bool {
    repair?.stillFailing?.contains(machine.name) == true || isSkippedOrLeftOut(machine)
  }

  /// The same without the machines that take part, but have another failure too.
  func isSkippedOrLeftOut(_ machine: Machine) -> Bool {
    if isLeftOut(machine) { return true }
    guard let operation, !operation.spec.controls.isEmpty else { return false }
    return operation.status.steps.contains { step in
      step.items.contains { $0.name == machine.name && $0.state == .skipped }
    }
  }

  /// Where a layer connects the pods, a new node is Ready only when the agent is installed and the host has the layer's images.
  private func hasPodNetwork(_ machine: Machine) -> Bool {
    before.profile?.spec.networkLayer == nil || cluster?.status.agent != nil && !lacksImages(machine)
  }

  /// What the newest observation still misses; nil when every member is as it should be.
  func notReadyYet() -> Block? {
    guard let seen = cluster?.status.observed else { return Block("NotSeen", "the cluster has not been seen yet") }
    guard seen.apiHealthy else {
      return Block("APINotAnswering", "the cluster's API does not respond: \(seen.message)")
    }
    let ready = Set(seen.nodes.lazy.filter(\.ready).map(\.name))
    var missing: [String] = []
    var voters: [String] = []
    for machine in joinedMachines where machine.status.phase != .deleting && !isSkipped(machine) {
      if !ready.contains(machine.spec.nodeName), hasPodNetwork(machine) { missing.append(machine.spec.nodeName) }
      if machine.isControlPlane,
        !seen.etcd.contains(where: { $0.name == machine.spec.nodeName && $0.voting && $0.healthy })
      {
        voters.append(machine.spec.nodeName)
      }
    }
    if !missing.isEmpty {
      // What is known to be off is named as that, with what to do about it.
      let dark = joinedMachines.filter {
        missing.contains($0.spec.nodeName) && host(of: $0)?.status.absence?.isOff == true
      }
      let rest = missing.filter { name in !dark.contains { $0.spec.nodeName == name } }
      var words = dark.compactMap { host(of: $0)?.silence }
      if !rest.isEmpty { words.append("not Ready yet: \(rest.joined(separator: ", "))") }
      return Block("NodesNotReady", words.joined(separator: "; "))
    }
    if !voters.isEmpty {
      return Block("MembersNotHealthy", "not healthy voting etcd members: \(voters.joined(separator: ", "))")
    }
    return nil
  }
}
