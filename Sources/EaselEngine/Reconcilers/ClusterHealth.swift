package import EaselModel

/// What is said of a cluster without being asked. Reads its machines, how they stand, and its last observation; alone writes
/// `Cluster.status.phase`, `.conditions` and the counts.
struct ClusterHealth {
  let state: DecisionState
  private let standings: [UID: MachineStanding]

  private init(state: DecisionState) {
    self.state = state
    let platform = state.platform
    standings = state.machines.mapValues { platform.standing(of: $0, in: state) }
  }

  static func reconcile(_ state: DecisionState) {
    let health = ClusterHealth(state: state)
    health.update()
    health.look()
  }

  private func update() {
    guard let cluster = state.cluster else { return }
    let members = state.joinedMachines
    let seen = cluster.status.observed
    let ready = Set(seen?.nodes.lazy.filter(\.ready).map(\.name) ?? [])
    func isUp(_ machine: Machine) -> Bool {
      guard standing(machine).isReachable, !standing(machine).isStopped,
        machine.status.conditions["HostOwned"]?.status != .no
      else { return false }
      // Before the first look after it joined, a member counts as not ready.
      return ready.contains(machine.spec.nodeName)
    }
    let planes = members.filter(\.isControlPlane)
    // Who is away on request is not missing.
    let away = members.filter { !isUp($0) && isAway($0) }
    let planesAway = away.count(where: \.isControlPlane)
    let workersAway = away.count - planesAway
    let workers = members.filter { !$0.isControlPlane }
    let planesUp = planes.count(where: isUp)
    let workersUp = workers.count(where: isUp)
    let wantedPlanes = cluster.spec.controlPlane.replicas
    let wantedWorkers = cluster.workersWanted
    let now = state.now

    var conditions = cluster.status.conditions
    let initialized = cluster.status.initializedAt != nil
    func missing(_ members: [Machine]) -> String {
      let down = members.filter { !isUp($0) }.map { "\($0.name) (\(why($0, seen: seen)))" }
      return down.isEmpty ? "" : ": \(down.joined(separator: ", "))"
    }
    let planesAreUp = planesUp >= wantedPlanes && planesUp == planes.count
    // A member that is away on request is no incident, but the cluster stands on the others alone until it is back.
    let planesAreAway = planesUp + planesAway >= wantedPlanes && planesUp + planesAway == planes.count
    let strangers = cluster.unknownNodes(among: state.machines.values).filter { !$0.ready }.map(\.name)
    let workersAreUp = workersUp >= wantedWorkers && workersUp == workers.count && strangers.isEmpty
    let workersAreAway =
      workersUp + workersAway >= wantedWorkers && workersUp + workersAway == workers.count && strangers.isEmpty
    // Without the API, a machine that has no trouble of its own may well be ready.
    func isUnknown(_ machines: [Machine], of desired: Int) -> Bool {
      seen?.nodes.first?.observedAt != nil && machines.count >= desired
        && (isOutOfReach || machines.allSatisfy { standing($0).trouble == nil })
    }
    let planesAreUnknown = isUnknown(planes, of: wantedPlanes)
    let workersAreUnknown = isUnknown(workers, of: wantedWorkers)
    let fault = planesAreUp ? seen?.controlPlaneProblem ?? unreadyAPIServers(of: planes) : nil
    conditions.set(
      "ControlPlaneReady", planesAreUp && fault == nil ? .yes : planesAreUnknown ? .unknown : .no,
      reason: planesAreUp
        ? fault == nil ? "AllReady" : "NotWorking"
        : !initialized
          ? "NotInitialized"
          : planesAreUnknown ? "NotObserved" : planesAreAway ? Condition.awayOnRequest : "NotAllReady",
      message: fault ?? "\(planesUp) of \(wantedPlanes) ready"
        + (planesUp < planes.count ? missing(planes) + (votes(planes, seen).map { "; \($0.marginWords)" } ?? "") : ""),
      at: now)
    conditions.set(
      "WorkersReady", workersAreUp ? .yes : workersAreUnknown ? .unknown : .no,
      reason: workersAreUp
        ? "AllReady" : workersAreUnknown ? "NotObserved" : workersAreAway ? Condition.awayOnRequest : "NotAllReady",
      message: "\(workersUp) of \(wantedWorkers) ready" + (workersUp < workers.count ? missing(workers) : "")
        + (strangers.isEmpty ? "" : "; not Ready, and without a machine: \(abridged(strangers, limit: 8))"), at: now)
    api(&conditions, initialized, planes, seen)
    etcd(&conditions, planes, seen)
    certificates(&conditions, seen)
    podNetwork(&conditions, seen)
    workloads(&conditions, seen)
    ownership(&conditions, planes)
    addOns(&conditions, seen)

    let phase = phase(cluster, conditions)
    let running = state.operation.flatMap { $0.status.phase.isFinal ? nil : $0.name }
    state.updateCluster {
      $0.status.conditions = conditions
      $0.status.controlPlaneReady = planesUp
      $0.status.workersReady = workersUp
      $0.status.phase = phase
      $0.status.operation = running
      $0.status.conditions.set(
        "Ready", phase == .running ? .yes : phase == .unknown ? .unknown : .no, reason: phase.rawValue,
        message: phase == .running ? "" : trouble(conditions), at: now)
    }
    if phase != cluster.status.phase {
      let word = phase.word(during: state.operation)
      let severity: Event.Severity = phase == .failed ? .warning : .normal
      state.event(severity, "Phase", "cluster \(cluster.name) is \(word)", about: ObjectReference(cluster))
    }
  }

  /// A node can still be Ready while its API server is down.
  private func unreadyAPIServers(of planes: [Machine]) -> String? {
    let nodes = planes.filter { state.probe(of: $0)?.apiReady == false }.map(\.spec.nodeName)
    return nodes.isEmpty ? nil : "the API server is not ready on \(nodes.joined(separator: ", "))"
  }

  func isAway(_ machine: Machine) -> Bool { standing(machine).isAway }

  func standing(_ machine: Machine) -> MachineStanding { standings[machine.uid] ?? MachineStanding() }

  private func why(_ machine: Machine, seen: ClusterObservation?) -> String {
    if let trouble = standing(machine).trouble { return trouble }
    if seen?.apiHealthy == false { return "the API does not respond" }
    if seen?.nodes.first?.observedAt != nil { return "node not observed" }
    return seen?.nodes.contains { $0.name == machine.spec.nodeName } == true ? "node not Ready" : "node missing"
  }

  private func trouble(_ conditions: [Condition]) -> String {
    // `BackedUp` is written after this, and does not decide the phase.
    conditions.filter { $0.status != .yes && $0.type != "Ready" && $0.type != "BackedUp" && !$0.message.isEmpty }
      .map { "\($0.type): \($0.message)" }.joined(separator: "; ")
  }

  private func api(
    _ conditions: inout [Condition], _ initialized: Bool, _ planes: [Machine], _ seen: ClusterObservation?
  ) {
    guard initialized else { return conditions.set("APIServing", .no, reason: "NotInitialized", at: state.now) }
    guard let seen else { return conditions.set("APIServing", .unknown, reason: "NotSeen", at: state.now) }
    if seen.isBlind, !planes.allSatisfy(isAway) {
      return conditions.set("APIServing", .unknown, reason: "NotObserved", message: seen.message, at: state.now)
    }
    conditions.set(
      "APIServing", seen.apiHealthy ? .yes : .no, reason: seen.apiHealthy ? "Answers" : "NoAnswer",
      message: seen.message, at: state.now)
  }

  /// These conditions appear with their first problem.
  private func podNetwork(_ conditions: inout [Condition], _ seen: ClusterObservation?) {
    guard let seen, let probes = seen.probes else { return }
    let lacking = probes.filter { $0.missingRoutes != nil }.map(\.node)
    conditions.report(
      "PodRoutes", problem: lacking.isEmpty ? nil : ("RoutesMissing", "missing on \(lacking.joined(separator: ", "))"),
      isObserved: !seen.isBlind, at: state.now)
    conditions.report(
      "DNSReady", problem: seen.dns?.problem.map { ("NoReadyPod", $0) }, isObserved: seen.dns?.ready ?? 0 > 0,
      at: state.now)
  }

  /// The cluster belongs to whom a majority of its control planes takes changes from.
  private func ownership(_ conditions: inout [Condition], _ planes: [Machine]) {
    let lost = planes.compactMap { standing($0).otherOwner }
    if lost.count > planes.count / 2 {
      conditions.set(Host.owned, .no, reason: "AdoptedByAnotherSite", message: lost[0], at: state.now)
    } else if conditions[Host.owned] != nil {
      conditions.set(Host.owned, .yes, reason: "Owner", at: state.now)
    }
  }

  private func certificates(_ conditions: inout [Condition], _ seen: ClusterObservation?) {
    guard let first = seen?.certificates.min(by: { $0.expiresAt < $1.expiresAt }) else { return }
    let left = first.expiresAt.seconds(since: state.now) / 86_400
    let name = "\(first.name) on \(first.node)"
    if left < 0 {
      conditions.set(
        "CertificatesValid", .no, reason: "Expired", message: "\(name) expired at \(first.expiresAt)", at: state.now)
    } else if left < state.rules.certificateNotice {
      conditions.set(
        "CertificatesValid", .yes, reason: "ExpiresSoon", message: "\(name) expires at \(first.expiresAt)",
        at: state.now)
    } else {
      conditions.set("CertificatesValid", .yes, reason: "Valid", at: state.now)
    }
    // Both are said when they are due, without anything else having to happen.
    let notice = first.expiresAt.adding(seconds: -state.rules.certificateNotice * 86_400)
    if let due = [notice, first.expiresAt].first(where: { $0 >= state.now }) {
      state.lookAgain(at: due.adding(seconds: 1))
    }
  }

  private func phase(_ cluster: Cluster, _ conditions: [Condition]) -> Cluster.Phase {
    if let operation = state.operation, !operation.status.phase.isFinal, !operation.isWaitingAsPlanned {
      if operation.status.phase == .stopped { return .failed }
      if let phase = state.platform.workflow(operation.spec.verb)?.phase(state),
        phase != .running || explainsAllTrouble(operation, of: cluster)
      {
        return phase
      }
    }
    guard cluster.status.initializedAt != nil else { return .pending }
    let wanted = [
      "ControlPlaneReady", "WorkersReady", "APIServing", "EtcdQuorum", "MembersConsistent", "EtcdWritable", "PodRoutes",
      Host.owned, Self.observed,
    ]
    let optional = ["DNSReady", Self.working, Self.intact, Self.restartable, Self.endpointReachable]
    let wrong = (wanted + optional).compactMap { conditions[$0] }
      .contains {
        $0.status == .no && $0.reason != Condition.awayOnRequest && $0.reason != Self.changed
      }
    if wrong || conditions["CertificatesValid"]?.status == .no { return .failed }
    if conditions[Self.working]?.reason == Self.slow { return .unknown }
    return wanted.contains { conditions[$0]?.reason == "NotObserved" && $0 != "EtcdWritable" && $0 != "PodRoutes" }
      ? .unknown : .running
  }

  /// The restarts of an operation do not degrade a cluster. What was wrong before, or a host that went silent unasked, does.
  private func explainsAllTrouble(_ operation: Operation, of cluster: Cluster) -> Bool {
    operation.status.phase.isMoving && ![.failed, .unknown].contains(cluster.status.phase)
      && standings.values.allSatisfy { $0.isReachable || $0.isAway }
  }

  /// A real cluster is looked at again and again; a simulated one only when something about it is news.
  private func look() {
    guard let cluster = state.cluster, cluster.status.initializedAt != nil else { return }
    let at = cluster.status.observedAt ?? .zero
    if let requested = cluster.status.pollRequestedAt {
      if at > requested || state.platform.request(in: state) == nil {
        if !CheckSchedule.isAwaited(in: state) { state.updateCluster { $0.status.pollRequestedAt = nil } }
      } else {
        state.lookAtCluster()
      }
    }
    if state.site.spec.simulation == nil {
      // What an operation has done is looked at as soon as it has ended.
      let rests = state.operation.map { $0.status.phase.isFinal || $0.status.phase == .stopped } ?? true
      let done = rests ? state.tasks.values.compactMap(\.status.finishedAt).max() ?? .zero : .zero
      let hostChanged = standings.values.contains { $0.since.map { $0 > at } ?? false }
      let isPolled = state.platform.pollsByItself && cluster.status.observedBy == state.watcher
      let interval = isPolled ? SiteSnapshot.staleSeconds : state.rules.idleLook
      let due = at.adding(seconds: interval)
      if done > at || hostChanged || state.now >= due || state.platform.pollsByItself && !isPolled {
        state.lookAtCluster()
      }
      state.lookAgain(at: state.now < due ? due : state.now.adding(seconds: interval))
      return
    }
    // Idle sites stay idle: what was seen is old only when a host or a member has changed since, or an operation has done something.
    var changes = state.machines.values.flatMap { machine in
      [machine.status.joinedAt, standing(machine).since].compactMap { $0 }
    }
    changes += (cluster.status.observed?.certificates ?? []).map(\.expiresAt).filter { $0 < state.now }
    let running = state.operation.map { !$0.status.phase.isFinal } ?? false
    // One that is under way looks by itself, at what its steps need.
    let stands = !running || state.operation?.status.phase == .stopped
    if stands { changes += state.tasks.values.compactMap(\.status.finishedAt) }
    guard let last = changes.max() else { return }
    if last > at {
      if stands || standings.values.contains(where: { $0.since.map { $0 > at } ?? false }) { state.lookAtCluster() }
    } else if !running, cluster.status.phase == .failed, state.now.seconds(since: last) < 60 {
      state.recheck()
    }
  }
}

extension DecisionState {
  /// Whether the running operation brings another Kubernetes version.
  var changesVersion: Bool {
    operation?.spec.before.map {
      $0.kubernetesVersion != cluster?.spec.kubernetesVersion || $0.image != cluster?.spec.image
    } ?? false
  }
}

extension Cluster.Phase {
  /// The word that people read: a failed cluster is degraded, unless its operation has stopped.
  package func word(during operation: Operation?) -> String {
    if self == .provisioning, operation?.spec.verb == .restoreCluster { return "Restoring" }
    guard self == .failed else { return words }
    return operation?.status.phase == .stopped ? "Stopped" : "Degraded"
  }
}
