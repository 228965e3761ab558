internal import EaselClusterAPI
internal import EaselModel
internal import EaselPlans

/// Stops Cluster API from replacing control planes unattended in a cluster that would lose its endpoint by that. Objects that an earlier
/// release has applied still ask for it.
enum ControlPlaneProtection {
  private static let name = "protect-control-plane"
  private static let retrySeconds = 60.0

  static func reconcile(_ state: DecisionState) {
    guard let cluster = state.cluster, let observed = cluster.status.observed, observed.apiHealthy,
      observed.wanted?.renewsCertificates == true, state.operation?.status.phase.isFinal ?? true,
      Blueprint(of: cluster, account: state.before.account)?.keepsControlPlanes == true
    else { return }
    let last = state.lastTask(of: name)
    guard last?.status.state.isFinal ?? true else { return }
    if let end = last?.status.finishedAt, cluster.status.observedAt ?? .zero < end.adding(seconds: retrySeconds) {
      return
    }
    state.start(
      TaskRequest(.protectControlPlane, on: .api(of: cluster)), item: cluster.name, stage: name,
      attempt: (last?.spec.attempt ?? 0) + 1, for: name, "replacing a control plane would delete the cluster's endpoint"
    )
  }
}
