internal import EaselModel

/// The steps of every platform: which machines are to come and to go, and the end of a cluster.
extension WorkflowStep {
  static let chooseHosts = WorkflowStep(
    "choose-hosts", "Choose hosts",
    items: { state in
      state.recorded("choose-hosts").isEmpty && state.missingMachines.isEmpty ? [] : Item.cluster(state)
    },
    [
      Stage(
        name: "choose", title: "choosing hosts",
        isDone: { state, _ in state.missingMachines.isEmpty },
        act: { state, _ in state.platform.claim(state.missingMachines, in: state) })
    ])

  /// Marks what is too much: members that do not answer first, then the highest numbers.
  static let chooseRemovals = WorkflowStep(
    "choose-removals", "Choose machines to remove",
    items: { state in
      state.recorded("choose-removals").isEmpty && state.surplus().isEmpty ? [] : Item.cluster(state)
    }, expected: { !$0.surplus().isEmpty },
    [
      Stage(
        name: "choose-removals", title: "choosing machines to remove",
        isDone: { state, _ in state.surplus().isEmpty },
        act: { state, _ in
          for machine in state.surplus() {
            state.updateMachine(machine.uid) {
              $0.status.phase = .deleting
              if !$0.isControlPlane { $0.status.leftEtcd = true }
            }
            state.decision.reasons.append("\(machine.name) is to leave")
          }
          return .done
        })
    ])

  static let forgetCluster = WorkflowStep(
    "forget-cluster", "Remove the cluster and its secrets from the site", items: { Item.cluster($0) },
    [
      Stage(
        name: "forget", title: "removing the cluster",
        isDone: { state, _ in state.clusterDeleted },
        act: { state, _ in
          state.forgetCluster()
          return .done
        })
    ])
}

extension DecisionState {
  /// Names that a step of the running operation has recorded.
  func recorded(_ step: String) -> Set<String> {
    Set(operation?.status.steps.first { $0.name == step }?.items.map(\.name) ?? [])
  }

  var leaving: [Machine] { orderedMachines.filter { $0.status.phase == .deleting } }

  func surplus() -> [Machine] {
    cluster.map {
      RemovalChoice.machines(beyond: $0.spec, of: orderedMachines, volumes: $0.volumes, isReachable: isReachable)
    } ?? []
  }

  func forgetCluster() {
    guard let cluster else { return }
    deleteCluster()
    decision.forgottenSecrets.append("cluster/\(cluster.uid)/")
    let hosts = cluster.spec.has(.hosts) ? ", its hosts are free" : ""
    event(.normal, "Deleted", "cluster \(cluster.name) is deleted\(hosts)", about: ObjectReference(cluster))
  }
}
