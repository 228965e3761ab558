internal import EaselModel
internal import EaselPlans

/// The stages that make hosts members.
extension Stage {
  static let preflight = Stage(
    name: "preflight", title: "checking the host",
    isDone: { state, item in
      guard let machine = state[item] else { return true }
      return machine.status.preparedVersion != nil || machine.status.joinedAt != nil
        || state.succeeded(item: item.name, stage: "preflight")
    },
    gate: { state, item in state.hostGate(item) },
    act: { state, item in state.onOwnHost(.preflight, item) })

  static let prepare = Stage(
    name: "prepare", title: "preparing the host",
    isDone: { state, item in
      state[item].map { $0.status.preparedVersion != nil || $0.status.joinedAt != nil } ?? true
    },
    gate: { state, item in state.hostGate(item) },
    act: { state, item in state.onOwnHost(.prepare, item) })

  static let initialize = Stage(
    name: "initialize", title: "initializing the first control plane",
    isDone: { state, _ in state.cluster?.status.initializedAt != nil },
    gate: { state, item in state.hostGate(item) },
    act: { state, item in state.onOwnHost(.initialize, item) })

  static let join = Stage(
    name: "join", title: "joining",
    isDone: { state, item in state[item].map { $0.status.joinedAt != nil } ?? true },
    gate: { state, item in
      if let block = state.hostGate(item) { return block }
      guard let machine = state[item] else { return nil }
      if machine.isControlPlane, let block = state.mayAddMember(machine) { return block }
      return JoinSecrets.missing(for: machine, in: state)
    },
    act: { state, item in
      guard let machine = state[item] else { return .done }
      return state.request(
        .join, JoinInput(taints: state.pool(of: machine)?.taints ?? []), on: machine,
        secrets: JoinSecrets.stored(for: machine, in: state))
    })

  /// A control plane counts as joined only when a fresh look shows it as a voting member.
  static let voting = Stage(
    name: "voting", title: "waiting to become a voting etcd member", sticky: true,
    isDone: { state, item in
      guard let machine = state[item], let joined = machine.status.joinedAt else { return true }
      guard let at = state.cluster?.status.observedAt, at > joined, let seen = state.cluster?.status.observed else {
        return false
      }
      return seen.etcd.contains { $0.name == machine.spec.nodeName && $0.voting && $0.healthy }
    },
    act: { state, item in
      guard let machine = state[item], let joined = machine.status.joinedAt else { return .done }
      guard let seen = state.observation(after: joined) else { return .blocked(.waiting("checking the etcd members")) }
      guard seen.apiHealthy else {
        return .blocked(
          state.waitFor("APINotAnswering", "the cluster's API does not respond: \(seen.message)", since: joined))
      }
      return .blocked(
        state.waitFor("NotVoting", "\(machine.spec.nodeName) is not yet a healthy voting etcd member", since: joined))
    })

  static let connect = Stage(
    name: "connect", title: "updating the routes to the members",
    skip: .item("the host has no routes to new members until the next change or repair"),
    isDone: { state, item in
      guard let machine = state[item], machine.status.joinedAt != nil else { return true }
      return machine.status.connectedDigest == state.memberDigest(for: machine)
        || state.isLeftOut(machine) && machine.status.connectedDigest == nil && !state.hasOpenTask(item, "connect")
    },
    gate: { state, item in state[item].map(state.isLeftOut) == true ? nil : state.hostGate(item, needsOperator: true) },
    act: { state, item in
      guard state[item].map(state.isLeftOut) == true else { return state.onOwnHost(.connect, item) }
      state.forgetRoutes(item)
      return .done
    }, onSkip: { state, item in state.forgetRoutes(item) })

  static let describe = Stage(
    name: "describe", title: "setting labels and taints",
    isDone: { state, item in state[item] == nil || state.succeeded(item: item.name, stage: "describe") },
    act: { state, item in state[item].map(state.describeNode) ?? .done })
}

extension DecisionState {
  subscript(_ item: Item) -> Machine? { item.machine.flatMap { machines[$0] } }

  func onOwnHost(_ task: TaskDefinition<NoInput, some TaskData>, _ item: Item) -> Act {
    self[item].map { request(task, on: $0) } ?? .done
  }

  func hasOpenTask(_ item: Item, _ stage: String) -> Bool {
    attempts(item: item.name, stage: stage).contains { !$0.status.state.isFinal }
  }

  /// A diagnosis then reports that the machine's routes are outdated.
  fileprivate func forgetRoutes(_ item: Item) {
    if let uid = item.machine { updateMachine(uid) { $0.status.connectedDigest = nil } }
  }

  func fromSpeaker(_ task: TaskDefinition<NodeInput, some TaskData>, _ item: Item) -> Act {
    self[item].map { request(task, about: $0) } ?? .done
  }

  /// Nothing is sent to a host that does not respond; it goes on by itself when the host is back, unless the operator must say.
  func hostGate(_ item: Item, needsOperator: Bool = false) -> Block? {
    guard let machine = self[item], let host = host(of: machine) else { return nil }
    if let owned = machine.status.conditions["HostOwned"], owned.status == .no {
      return Block(owned.reason, owned.message, needsOperator: true)
    }
    if let owned = host.status.conditions[Host.owned], owned.status == .no {
      return Block(owned.reason, "host \(host.name) belongs to another site: \(owned.message)", needsOperator: true)
    }
    guard host.status.phase != .ready else { return nil }
    if host.status.conditions["Reachable"]?.reason == Host.moved {
      recheck()
      return .waiting("connecting to \(host.name) at \(host.spec.address)")
    }
    if let block = Block.credentials(for: host) { return block }
    return Block("HostNotReady", host.silence, needsOperator: needsOperator)
  }

  /// The quorum test before a member is added, on the word of a fresh look.
  func mayAddMember(_ machine: Machine) -> Block? {
    guard rules.testsQuorum else { return nil }
    let (seen, block) = membersNow()
    guard let seen else { return block }
    // A member of that name is what an earlier try left behind; the join's own plan takes it from there.
    let members = seen.etcd.filter { $0.name != machine.spec.nodeName }
    guard let objection = Quorum.objectionToAdding(members) else { return nil }
    return waitFor("QuorumAtRisk", "quorum would be at risk: \(objection)")
  }
}
