internal import EaselClusterAPI
internal import EaselModel
internal import EaselPlans

/// How far the operation of a cluster in controller mode has come.
extension DecisionState {
  var agentInput: AgentInput {
    let image = cluster?.spec.infrastructure?.agentImage ?? cluster?.status.agent?.uploadedImage ?? ""
    return AgentInput(agent: addOns.isEmpty && cluster?.status.pivotedAt == nil ? nil : agent(image))
  }

  /// Whether its objects can be on their way from one cluster to the other.
  var isMoving: Bool {
    [.pivot, .pivotBack].contains(where: hasUnfinished)
      && !succeeded(item: cluster?.name ?? "", stage: TaskVerb.settleMove.rawValue)
  }

  func hasAttempted(_ verb: TaskVerb) -> Bool { !attempts(item: cluster?.name ?? "", stage: verb.rawValue).isEmpty }

  func hasUnfinished(_ verb: TaskVerb) -> Bool {
    hasAttempted(verb) && !succeeded(item: cluster?.name ?? "", stage: verb.rawValue)
  }

  func hasSkipped(_ verb: TaskVerb) -> Bool {
    (operation?.spec.controls ?? []).contains {
      if case .skip(let name, _, _) = $0 { name.hasSuffix("/\(verb.rawValue)") } else { false }
    }
  }

  /// Whether the operator lets a deletion go on although the cluster does not respond.
  var isGivenUp: Bool {
    guard let cluster, cluster.status.adopted == nil else { return false }
    return hasAttempted(.reclaimMachines)
      || cluster.status.pivotedAt != nil && cluster.status.observed?.apiHealthy == false && hasSkipped(.checkDeletion)
        && !hasAttempted(.pivotBack)
  }

  var hasFirstControlPlane: Bool {
    guard operation?.spec.verb == .restoreCluster else { return cluster?.status.initializedAt != nil }
    return hasAttempted(.installNetwork)
      || cluster?.status.observedAt ?? .zero > lastEnd() && cluster?.status.observed?.apiHealthy == true
  }

  /// Whether an abort has a definition to hand over. A restore that has not come as far as its pivot must not grow an empty cluster.
  var changesObjects: Bool {
    operation?.spec.verb == .restoreCluster
      ? hasAttempted(.pivot) && cluster?.status.pivotedAt != nil
      : ![.backupCluster, .upgradeAgent, .upgradeProviders].contains(operation?.spec.verb)
  }

  /// False for a creation that has stopped at its checks.
  var mayHaveObjects: Bool {
    operation?.spec.verb != .createCluster
      || !attempts(item: cluster?.name ?? "", stage: "create-first-objects").isEmpty
  }

  /// There is nothing to go back to: the cluster is not its own manager yet, or its machines are being deleted.
  var isUnfinished: Bool {
    guard let operation, let cluster else { return false }
    return operation.spec.verb == .createCluster && cluster.status.pivotedAt == nil
      || hasAttempted(.deleteObjects) || operation.spec.verb == .deleteCluster && hasAttempted(.reclaimMachines)
  }

  /// What an abort returns to. A version that machines have already stays: Kubernetes cannot be downgraded. A cluster that is new
  /// and manages itself goes on to its full size.
  var definitionBefore: Cluster.Spec? {
    guard let cluster, var spec = operation?.spec.before else { return cluster?.spec }
    let abortedAt = operation?.abortedAt ?? now
    let wasApplied = attempts(item: cluster.name, stage: "hand-over").contains { $0.metadata.createdAt <= abortedAt }
    if wasApplied, Blueprint(of: cluster, account: before.account)?.keepsControlPlanes == true {
      // Cluster API would remove the oldest, which has the endpoint.
      spec.controlPlane.replicas = cluster.spec.controlPlane.replicas
    }
    guard wasApplied, spec.kubernetesVersion != cluster.spec.kubernetesVersion else { return spec }
    // With its image.
    (spec.kubernetesVersion, spec.infrastructure) = (cluster.spec.kubernetesVersion, cluster.spec.infrastructure)
    return spec
  }
}
