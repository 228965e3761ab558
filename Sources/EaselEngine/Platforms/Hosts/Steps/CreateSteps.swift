internal import EaselModel
internal import EaselPlans

/// The steps that bring machines into a cluster, as the workflows list them.
extension WorkflowStep {
  static let preflight = WorkflowStep(
    "preflight", "Check hosts", items: { $0.newcomers("preflight") }, lane: { state, _ in .parallel(state) },
    expected: \.grows, [.installPackages, .preflight])

  /// All others wait for the first control plane's API anyway. So it has the network to itself until its images have arrived, and
  /// then shares it with one other host.
  static let prepareHosts = WorkflowStep(
    "prepare-hosts", "Prepare hosts", items: { $0.newcomers("prepare-hosts") },
    lane: { state, item in
      guard state.cluster?.status.initializedAt == nil,
        let first = state.orderedMachines.first(where: \.isControlPlane),
        first.status.preparedVersion == nil
      else { return .parallel(state) }
      guard item.machine != first.uid else { return .serial }
      let hasImages = state.attempts(item: first.name, stage: "prepare").last?.status.progress?.step ?? 0 > 0
      return hasImages ? Lane(name: "others", limit: 1) : .closed
    }, expected: \.grows, [.prepare])

  /// The API starts while workers are still being prepared.
  static let initializeControlPlane = WorkflowStep(
    "initialize-control-plane", "Initialize the first control plane",
    items: { state in
      state.orderedMachines.filter(\.isControlPlane).prefix(1).map { Item.machine($0) }
    }, [.initialize]
  ).beginning { $0.orderedMachines.first(where: \.isControlPlane)?.status.preparedVersion != nil }

  static let joinControlPlanes = WorkflowStep(
    "join-control-planes", "Join control planes, one by one",
    items: { state in
      state.newcomers("join-control-planes").filter { item in
        state[item].map { machine in
          machine.isControlPlane && !state.succeeded(item: machine.name, stage: "initialize")
        } ?? false
      }
    },
    expected: { state in
      // The first one makes the cluster instead.
      state.lacking(.controlPlane) > (state.cluster?.status.initializedAt == nil ? 1 : 0)
    }, [.join, .voting])

  /// Workers need only the first control plane, so they join while the others do.
  static let joinWorkers = WorkflowStep(
    "join-workers", "Join workers",
    items: { state in state.newcomers("join-workers").filter { state[$0]?.isControlPlane == false } },
    lane: { state, _ in .parallel(state) }, expected: { $0.lacking(.worker) > 0 }, [.join]
  ).beginning { $0.isNewAndInitialized && $0.machines.values.allSatisfy { $0.status.preparedVersion != nil } }

  static let connectMembers = WorkflowStep(
    "connect-members", "Update the routes between members",
    items: { state in
      let known = state.recorded("connect-members")
      return state.joinedMachines.filter {
        $0.status.phase != .deleting
          && (known.contains($0.name) || $0.status.connectedDigest != state.memberDigest(for: $0))
      }.map { Item.machine($0) }
    }, lane: { state, _ in .parallel(state) },
    expected: { state in state.grows || !state.surplus().isEmpty || !state.leaving.isEmpty }, [.connect])

  /// Only nodes of pools that have, or had, labels or taints.
  static let describeNodes = WorkflowStep(
    "describe-nodes", "Set labels and taints",
    items: { state in
      state.joinedMachines.filter { machine in
        guard let pool = state.pool(of: machine), machine.status.phase != .deleting else { return false }
        let described = !pool.labels.isEmpty || !pool.taints.isEmpty
        let old = state.operation?.spec.before?.pools.first { $0.name == pool.name }
        let isNew = machine.metadata.labels["easel.dev/operation"] == state.operation?.name
        if isNew || state.operation?.spec.verb == .createCluster { return described }
        if state.operation?.spec.verb == .restoreCluster { return described && !state.isLeftOut(machine) }
        guard let old else { return described }
        return old.labels != pool.labels || old.taints != pool.taints
      }.map { Item.machine($0) }
    }, lane: { state, _ in .parallel(state) },
    expected: { state in
      let pools = (state.cluster?.spec.pools ?? []) + (state.operation?.spec.before?.pools ?? [])
      return pools.contains { !$0.labels.isEmpty || !$0.taints.isEmpty }
    }, [.describe])

  static let waitReady = WorkflowStep(
    "wait-ready", "Wait until the cluster is ready", items: { Item.cluster($0) }, [.ready])

  static let waitForPodNetwork = WorkflowStep(
    "wait-for-pod-network", "Wait until the nodes are ready",
    items: { $0.before.profile?.spec.networkLayer == nil ? [] : Item.cluster($0) },
    expected: { $0.before.profile?.spec.networkLayer != nil }, [.ready])

  static let publishDefinition = WorkflowStep(
    "publish-definition", "Write the definition into the cluster", items: { Item.cluster($0) }, [.publish])
}

extension DecisionState {
  /// Machines that have not joined, those that are still to be given hosts included.
  func lacking(_ role: Machine.Role) -> Int {
    let staying = machines.values.filter {
      $0.spec.role == role && $0.status.phase != .deleting && !isBeingReplaced($0)
    }
    let planes = cluster?.spec.controlPlane.replicas ?? 0
    let wanted = role == .controlPlane ? planes : (cluster?.spec.machineCount ?? 0) - planes
    return staying.count { $0.status.joinedAt == nil } + max(0, wanted - staying.count)
  }

  var isNewAndInitialized: Bool { operation?.spec.verb == .createCluster && cluster?.status.initializedAt != nil }

  var grows: Bool { lacking(.controlPlane) + lacking(.worker) > 0 }

  /// Machines that have not joined, and those that the step has been about before.
  func newcomers(_ step: String) -> [Item] {
    let known = recorded(step)
    return orderedMachines.filter {
      $0.status.phase != .deleting && ($0.status.joinedAt == nil || known.contains($0.name))
    }.map { Item.machine($0) }
  }
}
