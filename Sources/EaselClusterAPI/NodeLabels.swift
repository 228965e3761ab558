internal import EaselModel

/// Who puts a pool's label on its nodes.
enum LabelSetter {
  /// With `--node-labels`, when the node registers. A change replaces the machines.
  case kubelet
  /// It copies the label from the Machine, also to nodes that exist.
  case clusterAPI

  /// `IsKubeletLabel` in k8s.io/kubelet, pkg/apis/well_known_labels.go.
  private static let kubeletKeys: Set = [
    "kubernetes.io/hostname", "kubernetes.io/os", "kubernetes.io/arch", "beta.kubernetes.io/os",
    "beta.kubernetes.io/arch",
    "beta.kubernetes.io/instance-type", "topology.kubernetes.io/zone", "topology.kubernetes.io/region",
    "failure-domain.beta.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/region",
  ]

  /// Nil if nobody can set it. A kubelet exits when it is given a label of Kubernetes' own domains that it may not set.
  init?(of key: String) {
    let domain = key.contains("/") ? key.prefix { $0 != "/" } : ""
    func isWithin(_ parents: String...) -> Bool { parents.contains { domain == $0 || domain.hasSuffix(".\($0)") } }
    if !isWithin("kubernetes.io", "k8s.io") || isWithin("kubelet.kubernetes.io", "node.kubernetes.io")
      || Self.kubeletKeys.contains(key)
    {
      self = .kubelet
    } else if key == "node-role.kubernetes.io/control-plane" {
      // Cluster API would expect an etcd member on the worker.
      return nil
    } else if domain == "node-role.kubernetes.io" || isWithin("node-restriction.kubernetes.io") {
      // `GetManagedLabels` in Cluster API's util/labels.
      self = .clusterAPI
    } else {
      return nil
    }
  }
}

extension Cluster.Pool {
  func labels(setBy setter: LabelSetter) -> [String: String] { labels.filter { LabelSetter(of: $0.key) == setter } }
}

extension Blueprint {
  /// A label that an earlier release has stored does not block other changes: the objects leave it out.
  func labelProblems(replacing old: Cluster.Spec?) -> [EaselError] {
    spec.pools.enumerated().flatMap { index, pool in
      let stored = old?.pools.first { $0.name == pool.name }?.labels ?? [:]
      return pool.labels.keys.sorted().filter { LabelSetter(of: $0) == nil && stored[$0] != pool.labels[$0] }.map {
        key in
        EaselError(
          .refused, .reservedLabel, "Kubernetes reserves the label \(key): a worker in controller mode cannot have it",
          advice: "use a domain of your own, such as example.com/tier, or node-restriction.kubernetes.io/NAME",
          field: "spec.pools[\(index)].labels[\(key)]")
      }
    }
  }
}
