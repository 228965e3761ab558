internal import EaselClusterAPI
internal import EaselModel
internal import EaselPlans

/// Machines that Cluster API creates in an environment, and keeps. Easel applies the definition and follows what becomes of it.
struct ClusterAPIPlatform: Platform {
  var admission: any PlatformAdmission { ClusterAPIAdmission() }
  var workflows: [Workflow] { Self.workflows }
  var abort: Workflow { Self.abort }
  var pollsByItself: Bool { true }

  func claim(_ missing: [MissingMachines], in state: DecisionState) -> Act {
    .blocked(.waiting("Cluster API creates the machines"))
  }
  func release(_ machine: Machine, in state: DecisionState) {}

  func standing(of machine: Machine, in state: DecisionState) -> MachineStanding { MachineStanding() }

  func request(in state: DecisionState) -> ObservationRequest? {
    state.cluster.map { .managedCluster($0.uid) }
  }

  func placement(about subject: Machine, orItself: Bool, in state: DecisionState) -> TaskPlacement? {
    state.cluster.map(TaskPlacement.api)
  }

  func distribution(for profile: Profile?) -> (any Distribution)? { nil }
  func backup(in state: DecisionState) -> TaskRequest? {
    guard let cluster = state.cluster, cluster.hasHostPods else { return nil }
    return TaskRequest(.saveSnapshot, BackupInput(members: [], requiresQuorum: true), on: .api(of: cluster))
  }

  /// Cluster API goes on without an operation: what is under way is followed to its end.
  func reconcile(_ state: DecisionState) {
    guard !state.clusterDeleted else { return }
    if state.site.restoredFrom == nil {
      AccountCredentials.reconcile(state)
      ControlPlaneProtection.reconcile(state)
      ObjectCopySchedule.reconcile(state)
    }
    ManagedConditions.reconcile(state)
    state.updateCluster {
      guard !$0.hasHostPods else {
        return $0.status.conditions.removeAll { $0.type == "BackedUp" && $0.reason == "NotSupported" }
      }
      guard $0.status.initializedAt != nil, state.operation?.status.phase.isFinal ?? true else { return }
      let advice = $0.status.adopted == nil ? "run easel upgrade agent \($0.name)" : "back up etcd yourself"
      $0.status.conditions.set(
        "BackedUp", .no, reason: "NotSupported",
        message: "the site cannot log in to these machines: \(advice)", at: state.now)
    }
    guard state.operation?.status.phase.isFinal ?? true else { return }
    // What was seen before an operation changed something is old.
    if state.operation != nil, state.cluster?.status.observedAt ?? .zero < state.lastEnd() { return state.recheck() }
    state.followAdopted()
    state.followAgent()
    let machines = state.cluster?.status.observed?.machines ?? []
    if machines.contains(where: { $0.phase != .running || !$0.isUpToDate }) { state.recheck() }
  }
}

extension Cluster {
  var hasHostPods: Bool { status.agent?.uploadedImage != nil }
}

extension TaskPlacement {
  /// Through the API of a cluster or its management cluster, on no host.
  static func api(of cluster: Cluster) -> TaskPlacement {
    TaskPlacement(
      target: .kubernetes(ObjectReference(cluster)), releasedFields: ReleasedTaskFields.throughAPI(of: cluster))
  }
}

extension DecisionState {
  /// The Cluster API objects of the cluster, as JSON text.
  func objects(firstControlPlaneOnly isFirst: Bool = false) throws -> String {
    if let cluster, let adopted = cluster.status.adopted {
      // An abort, or a change that changes nothing, asks for everything again.
      let old = isAborting || operation?.spec.before == cluster.spec ? nil : operation?.spec.before
      return JSON.array(adopted.changes(in: cluster.name, from: old, to: cluster.spec)).text
    }
    let blueprint = try blueprint()
    return JSON.array((isFirst ? blueprint.withFirstControlPlaneOnly : blueprint).objects).text
  }

  func blueprint() throws -> Blueprint {
    guard let cluster, let account = before.account else {
      throw EaselError(.refused, .unknownAccount, "the cluster's account does not exist any more")
    }
    return try Blueprint(name: cluster.name, spec: cluster.spec, account: account.spec)
  }

  /// Takes in the machines that Cluster API has.
  func follow(_ seen: [ClusterObservation.Machine], at time: Timestamp, isUp: Bool) {
    guard let cluster else { return }
    if isUp, cluster.status.initializedAt == nil { updateCluster { $0.status.initializedAt = time } }
    let names = Set(seen.map(\.name))
    for machine in orderedMachines where !names.contains(machine.name) { release(machine) }
    for one in seen {
      let uid = cluster.uid.derived("machine/\(one.name)")
      let binding = Machine.Binding.provider(one.providerID ?? one.name)
      if machines[uid] == nil {
        add(
          Machine(
            metadata: Metadata(name: one.name, uid: uid, createdAt: time),
            spec: Machine.Spec(
              cluster: ObjectReference(cluster), role: one.role, pool: one.pool, binding: binding, nodeName: one.name)))
      }
      updateMachine(uid) {
        $0.spec.binding = binding
        $0.spec.nodeName = one.nodeName ?? one.name
        $0.status.phase = one.phase
        guard one.nodeName != nil else { return }
        if $0.status.joinedAt == nil { $0.status.joinedAt = time }
        ($0.status.kubeletVersion, $0.status.componentVersion) = (one.version, one.version)
      }
    }
  }

  /// What a role's machines still lack, as the newest look shows them; nil when they are as the definition says.
  func whatIsMissing(_ role: Machine.Role) -> String? {
    guard let cluster, let seen = cluster.status.observed, let machines = seen.machines else {
      return "the cluster has not been seen yet"
    }
    var spec = cluster.spec
    // Others may scale an adopted cluster meanwhile.
    if cluster.status.adopted != nil, let wanted = seen.wanted {
      spec = spec.following(wanted, of: cluster.name)
    }
    if let applied = seen.appliedByAgent { spec = spec.withMachines(of: applied) }
    guard seen.apiHealthy else { return "the cluster's API does not respond: \(seen.message)" }
    let groups: [(pool: String?, count: Int)] =
      role == .controlPlane
      ? [(nil, spec.controlPlane.replicas)] : spec.pools.map { ($0.name, cluster.replicas(of: $0)) }
    let ready = Set(seen.nodes.lazy.filter(\.ready).map(\.name))
    // Machines without a pool are none of Easel's.
    let own = machines.filter { $0.role == role && ($0.pool != nil || role == .controlPlane) }
    let done = own.filter { $0.isUpToDate && $0.phase == .running && $0.nodeName.map(ready.contains) ?? false }
    let isComplete = groups.allSatisfy { group in done.count { $0.pool == group.pool } == group.count }
    let wanted = groups.reduce(0) { $0 + $1.count }
    // A pool that is stuck must not keep back the change that repairs it.
    let rollout = role == .controlPlane ? seen.controlPlaneRollout : seen.rollout
    if isComplete, own.count == wanted { return rollout }
    let others = own.filter { machine in !done.contains { $0.name == machine.name } }
      .sorted { $0.waiting != nil && $1.waiting == nil }.map(\.words)
    // Where no machine waits for anything, its owner does.
    let owner = own.contains { $0.waiting != nil } ? [] : [rollout].compactMap(\.self)
    return (["\(done.count) of \(wanted) machines are ready"] + owner + others.prefix(3)).joined(separator: "; ")
  }
}

extension ClusterObservation.Machine {
  /// What it is, what it waits for, and what helps where that is known.
  var words: String {
    let state = !isUpToDate ? "leaving" : phase == .running ? "not Ready" : phase.words
    guard let waiting = bootError ?? waiting else { return "\(name) is \(state)" }
    return "\(name) is \(state): \(waiting.withCure)"
  }
}

extension String {
  var withCure: String { self + (ProviderProblem.cure(for: self).map { " (\($0))" } ?? "") }
}
