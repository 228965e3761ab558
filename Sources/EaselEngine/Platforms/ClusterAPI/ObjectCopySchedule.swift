internal import EaselModel
internal import EaselPlans

/// Keeps the site's copy of a cluster's Cluster API objects as new as the cluster's newest machine. Like backups, it begins when the
/// cluster gets the agent, and not for all clusters of a site at once.
enum ObjectCopySchedule {
  private static let name = "save-objects"
  private static let retrySeconds = 600.0

  static func reconcile(_ state: DecisionState) {
    guard let cluster = state.cluster, cluster.hasHostPods, let pivotedAt = cluster.status.pivotedAt,
      cluster.status.observed?.apiHealthy == true, state.operation?.status.phase.isMoving != true
    else { return }
    let last = state.lastTask(of: name)
    if let last {
      guard let end = last.status.finishedAt else { return }
      let changedAt = state.machines.values.map { $0.status.joinedAt ?? $0.metadata.createdAt }.reduce(pivotedAt, max)
      guard
        last.status.state == .succeeded
          ? changedAt > last.metadata.createdAt : state.now.seconds(since: end) >= retrySeconds
      else { return }
    }
    state.start(
      TaskRequest(.saveObjects, on: .api(of: cluster)), item: cluster.name, stage: name,
      attempt: (last?.spec.attempt ?? 0) + 1,
      for: name, "the cluster has new machines")
  }
}
