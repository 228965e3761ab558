internal import EaselEngine
internal import EaselModel
internal import EaselPlans

extension Preview {
  /// For an operation that installs an unknown minor.
  static func versionWarnings(_ operation: Operation, in site: SiteSnapshot) -> [String] {
    guard let version = site.clusters.first(operation.spec.target.uid)?.spec.kubernetesVersion else { return [] }
    let isNew =
      operation.spec.verb == .createCluster || operation.spec.before.map { $0.kubernetesVersion != version } ?? false
    return isNew ? [version.untestedWarning].compactMap(\.self) : []
  }
}
