internal import EaselModel
internal import EaselPlans

/// The steps that make this site the owner of what another one owned.
extension WorkflowStep {
  static let takeControlPlanes = WorkflowStep(
    "take-control-planes", "Adopt the control-plane hosts",
    items: { state in state.machinesToTake.filter(\.isControlPlane).map { Item.machine($0) } },
    lane: { state, _ in .parallel(state) }, [.takeOver])

  static let confirmMajority = WorkflowStep(
    "confirm-majority", "Own a majority of the control planes", items: { Item.cluster($0) },
    [
      Stage(
        name: "majority", title: "counting the adopted control planes",
        isDone: { state, _ in state.ownsMajority },
        act: { state, _ in
          let (ours, all) = state.ownedControlPlanes
          return .blocked(
            Block(
              "NoMajority",
              "\(ours) of \(all) control planes are adopted: without a majority nothing is changed",
              needsOperator: true))
        })
    ])

  static let takeWorkers = WorkflowStep(
    "take-workers", "Adopt the worker hosts",
    items: { state in state.machinesToTake.filter { !$0.isControlPlane }.map { Item.machine($0) } },
    lane: { state, _ in .parallel(state) }, [.takeOver])

  static let readCredentials = WorkflowStep(
    "read-credentials", "Read the administrator's credentials", items: { Item.cluster($0) },
    [
      Stage(
        name: "credentials", title: "reading the administrator's credentials",
        skip: .stage("easel kubeconfig is not available for this cluster"),
        isDone: { state, item in state.succeeded(item: item.name, stage: "credentials") },
        act: { state, _ in
          guard let speaker = state.speaker() else {
            return .blocked(Block("NoControlPlane", "no control-plane machine is available"))
          }
          // Requested now, so that the next stage rarely waits.
          _ = state.observationAfterTakeOver()
          return state.request(.readCredentials, on: speaker)
        }),
      // An unhealthy cluster is adopted too: any result will do.
      Stage(
        name: "observe", title: "reading the cluster's status",
        isDone: { state, _ in state.observationAfterTakeOver() != nil },
        act: { _, _ in .blocked(.waiting("reading the cluster's status")) }),
    ])

  /// A host that is taken over by itself, or that did not answer when its cluster was.
  static let takeHost = WorkflowStep(
    "take-host", "Adopt the host",
    items: { state in
      guard let target = state.operation?.spec.target, state.hosts[target.uid] != nil else { return [] }
      return [Item(name: target.name, host: target.uid)]
    },
    [
      Stage(
        name: "take-over", title: "adopting the host",
        isDone: { state, item in state.succeeded(item: item.name, stage: "take-over") },
        gate: { state, item in
          guard let host = item.host.flatMap({ state.hosts[$0] }),
            host.metadata.annotations[Host.adoptsLater] != nil, host.status.phase != .ready
          else { return nil }
          return Block("HostUnreachable", "it does not respond yet; it is adopted when it comes back")
        },
        act: { state, item in
          guard let host = item.host.flatMap({ state.hosts[$0] }) else { return .done }
          return .task(
            TaskRequest(.takeOver, on: .host(ObjectReference(host))))
        })
    ])

  /// An adoption that was given up before it had a majority leaves nothing here: the cluster is still its former owner's.
  static let forgetUnadopted = WorkflowStep(
    "forget-unadopted", "Remove hosts that were not adopted",
    items: { state in
      guard state.operation?.spec.verb == .adoptCluster, !state.ownsMajority else { return [] }
      return Item.cluster(state)
    }, expected: { state in state.operation?.spec.verb == .adoptCluster && !state.ownsMajority },
    [
      Stage(
        name: "forget-unadopted", title: "removing hosts that were not adopted",
        isDone: { state, _ in state.clusterDeleted },
        act: { state, _ in
          state.letGo(keeping: { $0.status.conditions[Host.owned]?.status == .yes }, "stays with its owner")
          return .done
        })
    ])
}

extension Stage {
  static let takeOver = Stage(
    name: "take-over", title: "adopting the host",
    skip: .item("it stays with its former owner until you run: easel adopt host HOST"),
    isDone: { state, item in state.succeeded(item: item.name, stage: "take-over") },
    act: { state, item in
      guard let machine = state[item], let host = machine.host else { return .done }
      return .task(TaskRequest(.takeOver, on: .host(host)))
    })
}

extension DecisionState {
  /// Those whose hosts answered when the adoption was asked for.
  fileprivate var machinesToTake: [Machine] {
    orderedMachines.filter { host(of: $0)?.metadata.annotations[Host.adoptsLater] == nil }
  }

  fileprivate var ownedControlPlanes: (ours: Int, all: Int) {
    let planes = orderedMachines.filter(\.isControlPlane)
    return (planes.count { host(of: $0)?.status.conditions[Host.owned]?.status == .yes }, planes.count)
  }

  /// Requests one if there is none yet.
  fileprivate func observationAfterTakeOver() -> ClusterObservation? {
    observation(after: lastEnd { $0.spec.verb == .takeOver })
  }

  var ownsMajority: Bool {
    let (ours, all) = ownedControlPlanes
    return ours > all / 2
  }

  /// Forgets a cluster, and its hosts but those to keep: nothing is done to any of them.
  func letGo(keeping isKept: (Host) -> Bool, _ outcome: String) {
    for machine in machines.values.sorted(by: { $0.name < $1.name }) {
      let stays = host(of: machine).map(isKept) ?? false
      release(machine)
      if !stays, let host = machine.host { deleteHost(host.uid) }
    }
    guard let cluster else { return }
    deleteCluster()
    decision.forgottenSecrets.append("cluster/\(cluster.uid)/")
    event(.normal, "Forgotten", "cluster \(cluster.name) \(outcome)", about: ObjectReference(cluster))
  }
}
