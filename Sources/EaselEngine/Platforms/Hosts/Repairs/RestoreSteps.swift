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
          TaskRequest(.restoreHost, state.restoreInput(for: machine.name, on: machine), on: placement))
      }
    ])

  static let restoreObjects = objects(
    .restoreObjects, "restore-objects", "Restore the system objects", "restoring the objects", .restoreObjects)

  /// The baseline's copy of the definition can be older than the site's.
  static let publishAgain = publishDefinition.renamed("publish-definition") {
    $0.repair?.items?[$0.cluster?.name ?? ""]?.contains("ConfigMap easel-system/easel-cluster") == true
  }

  /// A step with one task about the cluster's objects, if the repair has that fix for the cluster.
  static func objects(
    _ fix: Operation.Repair.Fix, _ name: String, _ title: String, _ doing: String,
    _ task: TaskDefinition<RestoreInput, NoResult>
  ) -> WorkflowStep {
    let items: @Sendable (DecisionState) -> [Item] = { state in
      Item.cluster(state).filter { state.repair?[fix].contains($0.name) == true }
    }
    let stage = Stage(
      name: name, title: doing, skip: .stage("the objects stay as they are"),
      isDone: { state, item in state.succeeded(item: item.name, stage: name) },
      act: { state, item in
        state.speaker().map { state.request(task, state.restoreInput(for: item.name, on: $0), on: $0) }
          ?? .blocked(Block("NoControlPlane", "no control-plane machine is available"))
      })
    return WorkflowStep(name, title, items: items, expected: { !items($0).isEmpty }, [stage])
  }

  static let markNodes = WorkflowStep(
    "mark-nodes", "Restore roles, labels and taints", isParallel: true, machines: { $0.machines(needing: .markNode) },
    [.describe])

  /// A task that has succeeded is not yet a repair that has worked.
  static let confirmRestored = WorkflowStep(
    "confirm-restored", "Check that the defects are gone", items: { $0.repair?.items == nil ? [] : Item.cluster($0) },
    expected: { $0.repair?.items != nil },
    [
      .observed("confirm-restored", "checking the items", needsAPI: false) { state, item, observed in
        let items = state.repair?.items ?? [:]
        if items[item.name] != nil, observed.isInspected != true { return "the cluster's objects were not observed" }
        let machines = state.joinedMachines.filter { items[$0.name] != nil && !state.isSkippedOrLeftOut($0) }
        if let error = machines.compactMap({ state.probe(of: $0)?.error }).first { return error }
        return observed.defects?.first { defect in
          let place = defect.node == nil ? item.name : machines.first { $0.spec.nodeName == defect.node }?.name
          // A file that has returned with its last edit is a change now.
          let hasReturned =
            defect.mismatchAtRisk != nil && defect.digest != state.repair?.digests?[defect.item]
            && state.operation?.spec.verb == .repairCluster
          return items[place ?? ""]?.contains(defect.subject) == true && !hasReturned
        }?.sentence
      }
    ])
}

extension DecisionState {
  /// - Parameter place: the name of the machine for its files, or of the cluster for the objects.
  func restoreInput(for place: String, on machine: Machine) -> RestoreInput {
    let subjects = repair?.items?[place] ?? []
    let node = place == machine.name ? machine.spec.nodeName : nil
    let digests = subjects.map { ($0, repair?.digests?[Defect(.changed, $0, on: node).item] ?? "") }
    return RestoreInput(
      items: subjects,
      digests: host(of: machine)?.comparesItems(in: site) == true ? Dictionary(digests) { first, _ in first } : nil,
      keepsRunning: repair?.keptRunning?.contains(place))
  }
}

extension Stage {
  /// Waits until a poll after the operation's last task shows its effect.
  ///
  /// - Parameter lack: what the poll does not show yet; nil for nothing.
  static func observed(
    _ name: String, _ title: String, needsAPI: Bool = true,
    lack: @escaping @Sendable (DecisionState, Item, ClusterObservation) -> String?
  ) -> Stage {
    Stage(
      name: name, title: title, skip: .stage("the operation ends although its effect was not observed"), sticky: true,
      isDone: { state, item in
        guard let status = state.cluster?.status, let observed = status.observed,
          status.observedAt ?? .zero > state.lastEnd()
        else { return false }
        return (observed.apiHealthy || !needsAPI) && lack(state, item, observed) == nil
      },
      act: { state, item in
        guard let observed = state.observation(after: state.lastEnd()) else { return .blocked(.waiting(title)) }
        let message =
          observed.apiHealthy || !needsAPI ? lack(state, item, observed) ?? title : "the cluster's API does not respond"
        state.recheck()
        let waited = state.now.seconds(since: max(state.lastEnd(), state.lastRetry ?? .zero))
        return .blocked(
          waited < state.rules.patience ? .waiting(message) : Block("NotObserved", message, needsOperator: true))
      })
  }
}
