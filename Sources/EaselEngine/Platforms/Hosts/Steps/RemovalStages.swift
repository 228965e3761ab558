internal import EaselModel
internal import EaselPlans

/// The stages that take a machine out: drain, leave etcd, delete the node, reset the host, release the claim; in that order.
extension Stage {
  /// A stage of a machine that is on its way out.
  private static func leaving(
    _ name: String, _ title: String, skip: Skip = .no, isDone: @escaping @Sendable (DecisionState, Machine) -> Bool,
    gate: @escaping @Sendable (DecisionState, Machine) -> Block? = { _, _ in nil },
    act: @escaping @Sendable (DecisionState, Machine) -> Act,
    onSkip: @escaping @Sendable (DecisionState, Machine) -> Void = { _, _ in }
  ) -> Stage {
    Stage(
      name: name, title: title, skip: skip,
      isDone: { state, item in state[item].map { isDone(state, $0) } ?? true },
      gate: { state, item in state[item].flatMap { gate(state, $0) } },
      act: { state, item in state[item].map { act(state, $0) } ?? .done },
      onSkip: { state, item in if let machine = state[item] { onSkip(state, machine) } })
  }

  static let markLeaving = leaving(
    "leave", "marking it as leaving",
    isDone: { _, machine in machine.status.phase == .deleting },
    gate: { state, machine in
      state.cluster?.endpointProblem(without: machine).map { Block("HoldsEndpoint", $0, needsOperator: true) }
    },
    act: { state, machine in
      state.updateMachine(machine.uid) {
        $0.status.phase = .deleting
        // It never was an etcd member, or never a node: there is nothing to take out.
        if !$0.isControlPlane { $0.status.leftEtcd = true }
      }
      return .done
    })

  static let evacuate = leaving(
    "drain", "draining",
    skip: .stage("its pods are not evicted first; they stop when the host is reset"),
    isDone: { state, machine in
      machine.status.drained || machine.status.joinedAt == nil || machine.status.nodeDeleted
        || state.isOnlyNode(machine) || state.cannotEvict(from: machine)
    },
    // Nothing is moved off a machine that may not leave.
    gate: { state, machine in
      if let block = state.mayRemoveMember(machine) { return block }
      return state.observation(after: state.operation?.status.startedAt ?? .zero) == nil
        ? .waiting("checking the node first") : nil
    },
    act: { state, machine in
      // A drain cordons first: what we cordon here is ours to undo if the machine stays after all.
      let cordoned = state.cluster?.status.observed?.nodes.contains {
        $0.name == machine.spec.nodeName && $0.cordoned
      }
      if cordoned != true { state.updateMachine(machine.uid) { $0.status.cordonedByEasel = true } }
      return state.drain(machine)
    })

  static let leaveEtcd = leaving(
    "leave-etcd", "removing the etcd member",
    isDone: { state, machine in machine.status.leftEtcd || state.neverStarted(machine) },
    gate: { state, machine in state.mayRemoveMember(machine) },
    act: { state, machine in
      // It is no member (any more): there is nothing to ask for.
      if state.rules.testsQuorum, let seen = state.cluster?.status.observed,
        !seen.etcd.contains(where: { $0.name == machine.spec.nodeName })
      {
        state.updateMachine(machine.uid) { $0.status.leftEtcd = true }
        return .done
      }
      return state.request(.removeEtcdMember, about: machine, orItself: false)
    })

  static let deleteNode = leaving(
    "delete-node", "deleting the node",
    isDone: { state, machine in machine.status.nodeDeleted || state.neverStarted(machine) },
    act: { state, machine in
      state.request(.deleteNode, about: machine)
    })

  static let reset = leaving(
    "reset", "resetting the host",
    skip: .stage(
      "the host becomes free but keeps the cluster's data; if it comes back, Easel stops its old member"),
    isDone: { state, machine in machine.status.hostReset || state.neverStarted(machine) },
    gate: { state, machine in
      guard let host = state.host(of: machine), host.status.phase != .ready, state.repair == nil else { return nil }
      return Block(
        "HostUnreachable", "host \(host.name) does not respond, so it cannot be reset: retry when it is back",
        needsOperator: true)
    },
    act: { state, machine in
      guard state.host(of: machine)?.status.phase != .ready else { return state.request(.reset, on: machine) }
      state.releaseWithoutReset(machine)
      return .done
    }, onSkip: { state, machine in state.releaseWithoutReset(machine) })

  static let release = leaving(
    "release", "releasing the host",
    isDone: { _, _ in false },
    act: { state, machine in
      state.release(machine)
      state.event("Left", "\(machine.name) has left; host \(machine.host?.name ?? "?") is free", about: machine)
      return .done
    })
}

extension DecisionState {
  /// Nothing was ever sent to the machine's host that would have to be taken off again.
  func neverStarted(_ machine: Machine) -> Bool {
    machine.status.joinedAt == nil && machine.status.preparedVersion == nil
      && ["prepare", "initialize", "join"].allSatisfy { attempts(item: machine.name, stage: $0).isEmpty }
  }

  fileprivate func releaseWithoutReset(_ machine: Machine) {
    guard let host = machine.host else { return }
    updateMachine(machine.uid) { $0.status.hostReset = true }
    updateHost(host.uid) { $0.status.fence = Host.Fence(cluster: machine.spec.cluster, since: now) }
    event(
      .warning, "ResetSkipped", "host \(host.name) was released without a reset: it is stopped when it comes back",
      about: ObjectReference(machine))
  }

  /// Without a kubelet, evicted pods never end: a drain would only wait for its timeout. They go when the node is deleted.
  fileprivate func cannotEvict(from machine: Machine) -> Bool {
    guard attempts(item: machine.name, stage: "drain").allSatisfy(\.status.state.isFinal) else { return false }
    if host(of: machine)?.isDown == true || machine.status.conditions["HostOwned"]?.status == .no { return true }
    guard let status = cluster?.status, status.observedAt ?? .zero > operation?.status.startedAt ?? .zero else {
      return false
    }
    if let probe = probe(of: machine), probe.hasStoppedService { return true }
    return status.observed?.nodes.contains { $0.name == machine.spec.nodeName && !$0.ready && $0.observedAt == nil }
      ?? false
  }

  /// A node whose pods could go nowhere: draining it would wait for nothing.
  func isOnlyNode(_ machine: Machine) -> Bool {
    !machines.values.contains {
      $0.uid != machine.uid && $0.status.joinedAt != nil && $0.status.phase != .deleting
    }
  }

  /// The quorum test before a member is removed, on the word of a fresh look.
  func mayRemoveMember(_ machine: Machine) -> Block? {
    guard machine.isControlPlane, rules.testsQuorum else { return nil }
    let (seen, block) = membersNow()
    guard let seen else { return block }
    guard seen.etcd.contains(where: { $0.name == machine.spec.nodeName }) else { return nil }
    guard let objection = Quorum.objectionToRemoving(machine.spec.nodeName, seen.etcd) else { return nil }
    return waitFor("QuorumAtRisk", "quorum would be at risk: \(objection)")
  }
}
