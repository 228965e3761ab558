internal import EaselModel
internal import EaselPlans

/// Gives a cluster the credentials of its account when these have been replaced. Alone writes the condition `CredentialsUpdated`.
struct AccountCredentials {
  static let name = "update-credentials"
  private static let retrySeconds = 60.0

  static func reconcile(_ state: DecisionState) {
    guard let cluster = state.cluster, cluster.status.adopted == nil,
      let updatedAt = state.before.account?.spec.updatedAt,
      cluster.metadata.createdAt < updatedAt
    else { return }
    let last = state.lastTask(of: name)
    if let last, last.metadata.createdAt >= updatedAt {
      note(last, in: state)
      guard last.status.state == .failed else { return }
    }
    let retry = last?.status.finishedAt?.adding(seconds: retrySeconds) ?? .zero
    // A move must not lose it on its way.
    guard state.now >= retry, state.openTasks.isEmpty, !state.isMoving else { return }
    state.start(
      TaskRequest(.applyObjects, ApplyInput(definition: nil), on: .api(of: cluster)), item: cluster.name,
      stage: "credentials", attempt: 1, for: name, "the credentials of its account were replaced")
  }

  private static func note(_ task: DurableTask, in state: DecisionState) {
    guard task.status.state.isFinal else { return }
    let failure = task.status.failure
    state.updateCluster {
      $0.status.conditions.set(
        "CredentialsUpdated", failure == nil ? .yes : .no, reason: failure?.code ?? "Updated",
        message: failure?.message ?? "", at: state.now)
    }
  }
}
