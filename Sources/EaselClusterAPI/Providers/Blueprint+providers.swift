package import EaselModel

/// The providers that a cluster has itself. They were copied from its management cluster, and can be older than those that Easel pins.
extension Blueprint {
  /// By minor of Kubernetes, the first release of each series of Cluster API that supports it; all later series do (its book, "Version support").
  static let firstSupport = [
    33: ["v1.11.0"], 34: ["v1.11.1"], 35: ["v1.12.1"], 36: ["v1.12.8", "v1.13.1"], 37: ["v1.14.1"],
  ]

  /// What `easel upgrade providers` installs: the releases of which the cluster has an older version, or the same one broken.
  package func providerUpgrades(from controllers: [ClusterObservation.Controller]) -> [(
    from: String, to: ProviderRelease
  )] {
    releases.compactMap { release in
      guard let own = controllers.first(where: { $0.name == release.name }),
        let old = own.version.flatMap(KubernetesVersion.init),
        let new = KubernetesVersion(release.version), old < new || old == new && own.problem != nil
      else { return nil }
      return (old.description, release)
    }
  }

  /// - Throws: `ProvidersOutdated` if the cluster's Cluster API does not support the version of Kubernetes.
  package func requireSupport(by controllers: [ClusterObservation.Controller]) throws {
    let firsts = (Self.firstSupport[spec.kubernetesVersion.minor] ?? []).compactMap(KubernetesVersion.init)
    guard let own = controllers.first(where: { $0.name == "cluster-api" })?.version.flatMap(KubernetesVersion.init),
      let first = firsts.first(where: { $0.minor == own.minor }) ?? firsts.last, own < first
    else { return }
    throw EaselError(
      .refused, .providersOutdated,
      "\(name) has Cluster API \(own), and Kubernetes \(spec.kubernetesVersion) needs \(first)",
      advice: "run this first: \(easel: "upgrade providers \(name)")", field: "spec.kubernetesVersion")
  }
}

extension ClusterObservation.Controller {
  /// What its release is known to break; nil for nothing.
  package var knownFault: String? {
    // kubernetes-sigs/cluster-api#14197
    guard name == "control-plane-kubeadm", let version, ["v1.14.0", "v1.14.1"].contains(version) else { return nil }
    return "Cluster API \(version) can remove a joining control plane from etcd, which blocks an upgrade or a scale-up"
  }
}
