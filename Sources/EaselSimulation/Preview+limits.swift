internal import EaselEngine
internal import EaselModel
internal import EaselPlans

extension Preview {
  /// A cluster keeps its network for good.
  static func networkLimits(_ operation: Operation, in site: SiteSnapshot) -> [String] {
    guard operation.spec.verb == .createCluster, let spec = site.clusters.first(operation.spec.target.uid)?.spec,
      spec.has(.hosts),
      let profile = site.profiles.composed(for: spec)?.spec, profile.networkLayer == nil
    else { return [] }
    let enforces = profile.layers.contains { $0.name == "network-policies" }
    return [
      "the built-in pod network"
        + (enforces ? "" : ", which enforces no NetworkPolicy without the pack network-policies")
    ]
  }

  /// For an operation that installs an unknown minor.
  static func versionWarnings(_ operation: Operation, in site: SiteSnapshot) -> [String] {
    guard let version = site.clusters.first(operation.spec.target.uid)?.spec.kubernetesVersion else { return [] }
    let isNew =
      operation.spec.verb == .createCluster || operation.spec.before.map { $0.kubernetesVersion != version } ?? false
    return isNew ? [version.untestedWarning].compactMap(\.self) : []
  }
}
