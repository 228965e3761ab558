internal import EaselModel

/// What differs in the diagnosis of a cluster that someone else has created.
extension ClusterDiagnosis {
  var unknownNodes: [Finding] {
    let nodes = cluster.unknownNodes(among: machines)
    guard let first = nodes.first else { return [] }
    let remedy =
      cluster.isWatched
      ? Remedy("easel adopt cluster \(name)", "reads the nodes again, and installs the agent on those that it reaches")
      : Remedy(
        "easel forget cluster \(name)",
        "Easel would not upgrade that node; to include it, forget the cluster, then adopt it again with --manage")
    return [
      Finding(
        cause: .unknownNode, severity: nodes.allSatisfy(\.ready) && cluster.isWatched ? .notice : .warning,
        summary: nodes.count == 1 ? "node \(first.name) has no machine" : "\(nodes.count) nodes have no machine",
        evidence: nodes.prefix(7).map { "\($0.name) is \($0.ready ? "Ready" : "not Ready"); its host is not observed" },
        remedies: [remedy])
    ]
  }
}

extension Finding {
  /// What its people can do in a cluster that Easel does not change.
  func remedyByHand(in cluster: Cluster) -> Remedy {
    let host = hosts.first ?? "HOST"
    let advice: Advice =
      switch cause {
      case .certificatesExpired, .certificatesExpiring:
        "run kubeadm certs renew all on each control plane, restart its static pods, then run: \(easel: "adopt cluster \(cluster.name)")"
      case .kubeletStopped:
        "run systemctl restart kubelet on \(host); if it fails, see: \(easel: "logs \(host)/kubelet")"
      case .runtimeStopped: "start that service on \(host) with systemctl"
      case .nodeNotReady:
        "see: \(easel: "logs \(host)/kubelet"); if the node was removed on purpose, run: \(easel: "adopt cluster \(cluster.name)")"
      case .apiServerDown: "see: \(easel: "logs \(host)/kube-apiserver")"
      case .quorumLost, .dataLost, .etcdCorrupt:
        "etcdutl restores the snapshot that this writes: \(easel: "backup export NAME --to DIR")"
      case .dnsOnOneNode: "delete one of these pods with kubectl"
      default: "repair the cause by hand"
      }
    return Remedy("easel diagnose \(cluster.name)", "Easel only watches this cluster: \(advice)")
  }
}
