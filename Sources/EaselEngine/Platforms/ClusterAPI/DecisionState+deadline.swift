internal import EaselClusterAPI
internal import EaselModel

extension DecisionState {
  /// Waits for Cluster API, and stops the operation once no machine has joined for longer than one may take. A retry waits as long again.
  func waitForMachines(_ message: String) -> Act {
    recheck()
    if let cluster, let stuck = cluster.status.observed?.machines?.first(where: { cluster.isDrainOverdue($0, at: now) })
    {
      return .blocked(Block("DrainStuck", "\(stuck.words) (see what helps: easel diagnose \(cluster.name))"))
    }
    let retries = (operation?.spec.controls ?? []).compactMap { if case .retry(_, _, let at) = $0 { at } else { nil } }
    // Machines that join, never get Ready and are replaced are no progress.
    let ready = Set((cluster?.status.observed?.nodes ?? []).filter(\.ready).map(\.name))
    let joined = machines.values.filter { ready.contains($0.spec.nodeName) }.compactMap(\.status.joinedAt)
    let since = ([lastEnd()] + retries + joined).max() ?? now
    let blueprint = try? blueprint()
    // Ten minutes for networks and load balancers, and 70 for a drain and the detaching of volumes.
    let isDraining = machines.values.contains { $0.status.phase == .deleting && $0.status.joinedAt != nil }
    let limit = (blueprint?.startupSeconds ?? 3600) + 600 + (isDraining ? 4200 : 0)
    guard now.seconds(since: since) >= Double(limit) else { return .blocked(.waiting(message)) }
    let place = cluster?.status.pivotedAt == nil ? "the management cluster" : "the cluster"
    let advice = "Cluster API keeps trying; in \(place), \(ProviderProblem.logAdvice(for: blueprint?.environment))"
    return .blocked(Block("TimedOut", "no progress in \(limit / 60) min: \(message) (\(advice))", needsOperator: true))
  }
}

extension Cluster {
  func isDrainOverdue(_ machine: ClusterObservation.Machine, at now: Timestamp) -> Bool {
    guard machine.phase == .deleting, let since = machine.waitingSince else { return false }
    let rollout = spec.pools.first { $0.name == machine.pool }?.rollout ?? Rollout()
    return now.seconds(since: since) > Double(rollout.drainTimeoutSeconds)
  }
}
