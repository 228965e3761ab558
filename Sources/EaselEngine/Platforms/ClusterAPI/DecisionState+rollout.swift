internal import EaselClusterAPI
internal import EaselModel
internal import EaselPlans

/// Pools change after the control plane. While that is upgraded, Cluster API creates no worker, but it would delete those that a pool's
/// `maxUnavailable` allows.
extension DecisionState {
  /// Whether a hand-over that begins now must leave the pools as they are.
  var mustHoldPools: Bool {
    guard let cluster, let old = operation?.spec.before,
      operation?.buildsCluster != true,
      !(old.pools.isEmpty && cluster.spec.pools.isEmpty)
    else { return false }
    let machines = cluster.status.observed?.machines ?? []
    return old.kubernetesVersion != cluster.spec.kubernetesVersion
      || machines.contains { $0.role == .controlPlane && !$0.isUpToDate } || replacedGroups.contains(nil)
  }

  /// Whether the operation's hand-over has left them, or will.
  var holdsPools: Bool {
    let inputs = applyInputs("hand-over")
    return inputs.isEmpty ? mustHoldPools : inputs.contains { $0.holdsPools == true }
  }

  /// Whether the operation may have changed a pool, which an abort must then undo.
  var hasChangedPools: Bool {
    operation?.buildsCluster == true
      || (applyInputs("hand-over") + applyInputs("hand-over-pools")).contains { $0.holdsPools != true }
  }

  var needsSpareMachine: Bool { (try? blueprint())?.needsSpareMachine == true && !replacedGroups.isEmpty }

  var replacedGroups: [String?] {
    guard let cluster, let old = operation?.spec.before else { return [] }
    return Blueprint(of: cluster, account: before.account)?.replacedGroups(since: old) ?? []
  }

  private func applyInputs(_ stage: String) -> [ApplyInput] {
    attempts(item: cluster?.name ?? "", stage: stage).compactMap { try? TaskDefinition.applyObjects.input(of: $0) }
  }
}
