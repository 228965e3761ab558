package import EaselModel

extension IntentRules {
  /// After an aborted upgrade the definition has the lowest version, so it alone does not tell what would be a downgrade.
  func requireNoDowngrade(of cluster: Cluster, to version: KubernetesVersion) throws {
    let machines = site.machines.of(cluster.uid)
    guard let newest = machines.compactMap({ $0.version(above: version) }).max() else { return }
    let names = machines.filter { $0.version(above: version) == newest }.map(\.name).sorted()
    throw EaselError(
      .refused, .downgrade,
      "\(newest) already runs on \(list(names)), and Kubernetes cannot be downgraded to \(version)",
      advice: "complete that upgrade: \(easel: "upgrade cluster \(cluster.name) --version \(newest)")")
  }
}

extension Cluster {
  /// The version that completes an interrupted upgrade: the newest of its definition and its machines.
  package func targetVersion(of machines: [Machine]) -> KubernetesVersion {
    machines.compactMap { $0.version(above: spec.kubernetesVersion) }.max() ?? spec.kubernetesVersion
  }
}

extension Machine {
  /// The version of its kubelet or its components, if that is newer.
  func version(above limit: KubernetesVersion) -> KubernetesVersion? {
    guard differs(from: limit) else { return nil }
    return [status.componentVersion, status.kubeletVersion].compactMap(\.self).filter { $0 > limit }.max()
  }
}
