internal import EaselClusterAPI
internal import EaselModel

/// Reads the last observation of a cluster in controller mode; alone writes its conditions `KubeconfigValid` and `DNSReady`.
enum ManagedConditions {
  static func reconcile(_ state: DecisionState) {
    guard let cluster = state.cluster, let observed = cluster.status.observed else { return }
    var conditions = cluster.status.conditions
    conditions.report(
      "DNSReady", problem: observed.dns?.problem.map { ("NoReadyPod", $0) }, isObserved: observed.dns != nil,
      at: state.now)
    if let end = SiteCertificate.kubeconfig.expiry(in: observed) {
      let advice = SiteCertificate.advice(for: cluster.name)
      let (status, reason, message): (Condition.Status, String, String) =
        if SiteCertificate.authority.expiry(in: observed) != nil {
          (.yes, "Renewable", "it expires at \(end); the site has the CA and renews it")
        } else if end > state.now {
          (
            .yes, "NotRenewable",
            "it expires at \(end); the site does not have the CA, and must poll the cluster before then"
          )
        } else {
          (.no, "Expired", "it expired at \(end); \(advice)")
        }
      conditions.set("KubeconfigValid", status, reason: reason, message: message, at: state.now)
    }
    state.updateCluster { $0.status.conditions = conditions }
  }
}
