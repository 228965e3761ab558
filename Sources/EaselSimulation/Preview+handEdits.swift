internal import EaselEngine
internal import EaselModel

extension Preview {
  /// The objects with changes by hand that kubeadm writes again in an upgrade. It keeps the contents of ConfigMaps.
  ///
  /// - Parameter site: before the operation.
  static func overwrittenObjects(_ operation: Operation, in site: SiteSnapshot) -> [String] {
    guard operation.spec.verb == .upgradeCluster, let cluster = site.clusters.first(operation.spec.target.uid) else {
      return []
    }
    let earlier = site.operations.filter { $0.spec.target.uid == cluster.uid && $0.status.phase == .succeeded }
    let upgradedAt = earlier.filter { $0.spec.verb == .upgradeCluster }.map(\.spec.requestedAt).max() ?? .zero
    let accepted = earlier.filter { $0.spec.verb == .acceptChanges && $0.spec.requestedAt > upgradedAt }
      .flatMap { $0.spec.repair?.items?[cluster.name] ?? [] }
    let changed = (cluster.status.observed?.defects(.changed) ?? []).filter { $0.node == nil }.map(\.subject)
    let objects = Set(accepted + changed).filter { $0.first?.isUppercase == true }
    var warnings = objects.filter { !$0.hasPrefix("ConfigMap ") && !$0.hasSuffix("easel-agent") }.sorted().map {
      "\($0) was changed by hand, and kubeadm may write it again: save it with kubectl, and repeat the change afterwards"
    }
    // The changes from before an adoption are part of the baseline.
    if cluster.spec.origin != nil, upgradedAt == .zero {
      warnings.append(
        "kubeadm writes the Deployment coredns and the DaemonSet kube-proxy again: if you have ever changed them, save them with kubectl, and repeat the change afterwards"
      )
    }
    return warnings
  }
}
