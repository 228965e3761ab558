internal import EaselModel
internal import EaselPlans

/// The steps of a repair that put back what Easel made.
extension WorkflowStep {
  /// Control planes go one after another while they serve, as a restored manifest restarts its pod.
  static let restoreHosts = WorkflowStep(
    "restore-hosts", "Restore files and settings", items: { $0.machines(needing: .restoreHost).map(Item.machine) },
    lane: { state, item in
      let serves = state[item]?.isControlPlane == true && state.cluster?.status.observed?.apiHealthy == true
      return serves ? Lane(name: "control-plane", limit: 1) : .parallel(state)
    }, expected: { !$0.machines(needing: .restoreHost).isEmpty },
    [
      .task("restore-host", "restoring its files and settings", skip: .item("the problem may remain on this host")) {
        state, machine in
        guard var placement = state.placement(on: machine) else { return .done }
        // A worker can have been left out of an upgrade.
        if let version = machine.status.kubeletVersion { placement.context?.version = version }
        return .task(
          TaskRequest(.restoreHost, RestoreInput(items: state.repair?.items?[machine.name] ?? []), on: placement))
      }
    ])

  static let restoreObjects = WorkflowStep(
    "restore-objects", "Restore the system objects",
    items: { $0.repair?[.restoreObjects].map { Item(name: $0) } ?? [] },
    expected: { $0.repair?[.restoreObjects].isEmpty == false },
    [
      Stage(
        name: "restore-objects", title: "restoring the objects", skip: .stage("the objects stay as they are"),
        isDone: { state, item in state.succeeded(item: item.name, stage: "restore-objects") },
        act: { state, item in
          state.speaker().map {
            state.request(.restoreObjects, RestoreInput(items: state.repair?.items?[item.name] ?? []), on: $0)
          }
            ?? .blocked(Block("NoControlPlane", "no control-plane machine is available"))
        }), .publish,
    ])

  static let markNodes = WorkflowStep(
    "mark-nodes", "Restore roles, labels and taints", isParallel: true, machines: { $0.machines(needing: .markNode) },
    [.describe])

  /// A task that has succeeded is not yet a repair that has worked.
  static let confirmRestored = WorkflowStep(
    "confirm-restored", "Check that the defects are gone", items: { $0.repair?.items == nil ? [] : Item.cluster($0) },
    expected: { $0.repair?.items != nil },
    [
      .observed("confirm-restored", "checking the restored items") { state, _, observed in
        let names = Dictionary(state.joinedMachines.map { ($0.spec.nodeName, $0) }) { first, _ in first }
        return observed.defects?.first { defect in
          let machine = defect.node.flatMap { names[$0] }
          return machine.map(state.isSkipped) != true
            && state.repair?.items?[machine?.name ?? state.cluster?.name ?? ""]?.contains(defect.subject) == true
        }?.sentence
      }
    ])
}

extension Stage {
  /// Waits until a poll after the operation's last task shows its effect.
  ///
  /// - Parameter lack: what the poll does not show yet; nil for nothing.
  static func observed(
    _ name: String, _ title: String, lack: @escaping @Sendable (DecisionState, Item, ClusterObservation) -> String?
  ) -> Stage {
    Stage(
      name: name, title: title, skip: .stage("the operation ends although its effect was not observed"), sticky: true,
      isDone: { state, item in
        guard let status = state.cluster?.status, let observed = status.observed,
          status.observedAt ?? .zero > state.lastEnd()
        else { return false }
        return observed.apiHealthy && lack(state, item, observed) == nil
      },
      act: { state, item in
        guard let observed = state.observation(after: state.lastEnd()) else { return .blocked(.waiting(title)) }
        let message = observed.apiHealthy ? lack(state, item, observed) ?? title : "the cluster's API does not respond"
        state.recheck()
        let waited = state.now.seconds(since: max(state.lastEnd(), state.lastRetry ?? .zero))
        return .blocked(
          waited < state.rules.patience ? .waiting(message) : Block("NotObserved", message, needsOperator: true))
      })
  }
}
