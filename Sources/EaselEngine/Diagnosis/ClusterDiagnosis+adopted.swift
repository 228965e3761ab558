internal import EaselModel

/// What differs in the diagnosis of a cluster that someone else has created.
extension ClusterDiagnosis {
  var unknownNodes: [Finding] {
    let nodes = cluster.unknownNodes(among: machines)
    guard let first = nodes.first else { return [] }
    let remedy =
      cluster.isWatched
      ? Remedy(easel: "adopt cluster \(name)", "reads the nodes again, and installs the agent on those that it reaches")
      : Remedy(
        easel: "forget cluster \(name)",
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

extension DefectDiagnosis {
  /// Without any API server, other findings name the cause.
  var deadEndpoint: Finding? {
    let defects = observed.defects(.deadEndpoint)
    guard let first = defects.first, observed.apiHealthy else { return nil }
    return Finding(
      cause: .endpointDown, summary: "the endpoint \(first.subject) does not respond",
      evidence: defects.prefix(7).map { "\($0.node ?? ""): \($0.text)" } + [
        "kubectl fails there, and so does a kubelet that has to connect again"
      ],
      remedies: [
        Remedy(diagnose: cluster.name, "correct your load balancer, your DNS or /etc/hosts, then check again")
      ])
  }
}

extension Finding {
  /// What its people can do in a cluster that Easel does not change.
  func remedyByHand(in cluster: Cluster) -> Remedy {
    let (host, again) = (hosts.first ?? "HOST", "adopt cluster \(cluster.name)")
    var remedy: Remedy =
      switch cause {
      case .kubeletStopped:
        Remedy(
          shell: "ssh \(host) sudo systemctl restart kubelet", "if the node was reset on purpose, run: \(easel: again)")
      case .runtimeStopped: Remedy(shell: "ssh \(host) systemctl --failed", "start that service with systemctl")
      case .nodeNotReady:
        Remedy(easel: "logs \(host)/kubelet", "if the node was removed on purpose, run: \(easel: again)")
      case .apiServerDown: Remedy(easel: "logs \(host)/kube-apiserver", "this shows why it does not respond")
      case .componentDown:
        Remedy(
          shell: "ssh \(host) ls /etc/kubernetes/manifests",
          "put a missing manifest back, or else read the component's log")
      case .memberDamaged:
        Remedy(easel: "logs \(host)/kube-apiserver", "start its etcd; if the node has a new role, run: \(easel: again)")
      case .quorumLost, .dataLost, .etcdCorrupt:
        Remedy(easel: "backup export NAME --to DIR", "etcdutl restores the snapshot that this writes")
      case .strayManifest:
        Remedy(
          shell: "ssh \(host) ls /etc/kubernetes/manifests",
          "move the copy out of that folder, as the kubelet may run either")
      case .dnsOnOneNode:
        Remedy(
          .readPods(namespace: "kube-system"), "kubectl -n kube-system get pods -l k8s-app=kube-dns",
          "delete one of these pods")
      default: Remedy(diagnose: cluster.name, "repair the cause by hand, then check again")
      }
    remedy.advice = "Easel only watches this cluster: \(remedy.advice)"
    return remedy
  }
}
