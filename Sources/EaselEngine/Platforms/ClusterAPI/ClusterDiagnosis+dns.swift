internal import EaselModel

extension ClusterDiagnosis {
  /// The site cannot repair it in controller mode.
  func managedDNS(_ observed: ClusterObservation) -> Finding? {
    guard let problem = observed.dns?.problem else { return nil }
    return Finding(
      cause: .dnsDown, summary: "cluster DNS is down", evidence: [problem],
      since: cluster.status.conditions["DNSReady"]?.since,
      remedies: [
        Remedy(
          "easel kubeconfig \(cluster.name) --file kubeconfig && kubectl --kubeconfig kubeconfig -n kube-system logs -l k8s-app=kube-dns",
          "shows the log of CoreDNS; it exits on machines that have no name server")
      ])
  }
}
