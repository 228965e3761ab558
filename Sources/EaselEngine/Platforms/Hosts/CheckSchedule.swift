internal import EaselModel
internal import EaselPlans

/// Runs the check every few minutes, soon again after a failure, and whenever a user waits for a poll.
///
/// A cluster that is being changed is left alone: its operation ends with a check.
struct CheckSchedule {
  static let name = "check-cluster"
  private static let intervalSeconds = 300.0
  /// What the profile promises costs more pods, and a volume.
  private static let promiseSeconds = 3600.0
  private static let retrySeconds = 30.0
  /// A host that has come back needs time to start its pods.
  private static let startSeconds = 60.0

  static func reconcile(_ state: DecisionState) {
    guard let cluster = state.cluster, state.site.restoredFrom == nil else { return }
    if !cluster.spec.runsCheckPods, cluster.status.check != nil { state.updateCluster { $0.status.check = nil } }
    if cluster.status.check?.promises != nil, state.promises.isEmpty {
      state.updateCluster { $0.status.check?.promises = nil }
    }
    let last = state.lastTask(of: name)
    if let last, !last.status.state.isFinal {
      let isLost =
        last.status.state == .unknown
        || state.now.seconds(since: last.metadata.createdAt) > Double(last.spec.timeLimitSeconds)
      // What an operation does to the cluster would fail it.
      if isLost || state.operation?.status.phase.isMoving == true { Attempts(state: state).cancel(last) }
      return
    }
    guard cluster.spec.runsCheckPods, isDue(cluster, after: last, state), let request = request(in: state) else {
      return
    }
    state.start(request, item: cluster.name, stage: "check", attempt: 1, for: name, "running the test pods")
  }

  /// Whether a user who has asked for a poll still waits for its check.
  static func isAwaited(in state: DecisionState) -> Bool { state.lastTask(of: name)?.status.state.isFinal == false }

  private static func isDue(_ cluster: Cluster, after last: DurableTask?, _ state: DecisionState) -> Bool {
    let observedAt = cluster.status.observedAt ?? .zero
    if let requested = cluster.status.pollRequestedAt {
      return observedAt > requested && last?.metadata.createdAt ?? .zero < requested
    }
    let check = cluster.status.check
    let endedAt = max(check?.checkedAt ?? .zero, last?.status.finishedAt ?? .zero)
    let hasFailed =
      check?.problems.isEmpty == false || last?.status.failure != nil && endedAt > check?.checkedAt ?? .zero
    // A simulated cluster changes only with an observation.
    guard state.site.spec.simulation == nil else { return hasFailed && observedAt > endedAt }
    let isStarting = state.joinedMachines.contains {
      state.now.seconds(since: state.platform.standing(of: $0, in: state).since ?? .zero) < startSeconds
    }
    return !isStarting && observedAt.seconds(since: endedAt) >= (hasFailed ? retrySeconds : intervalSeconds)
      && state.now.seconds(since: observedAt) < state.rules.freshness
  }

  /// Nil where the poll already shows that the cluster is broken: the check would only wait for its timeouts.
  private static func request(in state: DecisionState) -> TaskRequest? {
    guard state.operation?.status.phase.isMoving != true, state.cluster?.status.conditions[Host.owned]?.status != .no,
      let observed = state.cluster?.status.observed, observed.apiHealthy, observed.alarms.isEmpty,
      observed.defects(.leaseStalled, .writeRefused, .missing).isEmpty
    else { return nil }
    let last = state.cluster?.status.check?.promises
    // What has flushed a host's packet filter has also taken the rules of the ingress's host ports.
    let isDue =
      state.cluster?.status.pollRequestedAt != nil || last?.failures.isEmpty != true
      || !observed.defects(.restored).isEmpty
      || abs(state.now.seconds(since: last?.checkedAt ?? .zero)) >= promiseSeconds
    // So would the part about add-ons that are known to fail.
    return state.checkRequest(isRequired: false, coversPromises: isDue && state.failingPromisers.isEmpty)
  }
}

extension DecisionState {
  func canInspect(_ machine: Machine) -> Bool { host(of: machine)?.canInspect(in: site) == true }

  var promises: [ClusterCheck.Promise] {
    ClusterCheck.Promise.allCases.filter { promise in addOns.contains { $0.promises?.contains(promise) == true } }
  }

  fileprivate var failingPromisers: [Profile.Layer] {
    let healthy = cluster?.status.observed?.addOns?.filter { $0.phase == .healthy }.map(\.name) ?? []
    return addOns.filter { $0.promises != nil && !healthy.contains($0.name) }
  }

  /// On the nodes that are not known to fail. Nil if there is none, or no control plane that can run it.
  ///
  /// - Parameter isRequired: whether an operation depends on it. A node that only seems Ready must then take part, and fail it.
  /// - Parameter spreadsDNS: whether a pod of CoreDNS may be moved first.
  func checkRequest(isRequired: Bool, spreadsDNS: Bool = false, coversPromises: Bool = false) -> TaskRequest? {
    let observed = cluster?.status.observed
    let ready = Set(observed?.nodes.lazy.filter { $0.ready && $0.diskPressure != true }.map(\.name) ?? [])
    let failing = Set(observed?.defects(.readOnly, .addressesExhausted).compactMap(\.node) ?? [])
    let working = joinedMachines.filter {
      $0.status.phase != .deleting && canInspect($0) && platform.standing(of: $0, in: self).trouble == nil
    }
    // The kubelet of a control plane uses its own API server.
    let responding = working.filter { probe(of: $0)?.apiReady != false && probe(of: $0)?.silentService == nil }
    let nodes = (isRequired ? working : responding).map(\.spec.nodeName)
      .filter { ready.contains($0) && !failing.contains($0) }
    guard !nodes.isEmpty, let runner = working.first(where: { $0.isControlPlane && probe(of: $0)?.isServing == true })
    else {
      return nil
    }
    let canSpread = nodes.count > 1 && cluster?.isWatched == false && host(of: runner)?.spreadsDNS(in: site) == true
    var input = CheckInput(nodes: nodes, spreadsDNS: spreadsDNS && canSpread)
    let able = working.filter { nodes.contains($0.spec.nodeName) }.compactMap(host(of:))
    // The pods run the agent of their node.
    if coversPromises, !promises.isEmpty,
      (able + [host(of: runner)]).allSatisfy({ $0?.handlesVolumes(in: site) == true })
    {
      input.promises = promises
      let shared = observed?.services?.entrances.filter { $0.isIngress == true }.flatMap(\.addresses) ?? []
      let direct = able.filter { $0.spec.tunnel == nil }.prefix(8).map(\.spec.address)
      input.pageAddresses = promises.contains(.ingress) && !direct.isEmpty ? direct + shared : nil
    }
    return placement(on: runner).map { TaskRequest(.checkCluster, input, on: $0) }
  }
}
