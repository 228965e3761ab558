internal import EaselModel

/// Cluster API leaves the machines of a paused cluster as they are.
extension IntentRules {
  func requireNotPaused(_ cluster: Cluster) throws {
    guard cluster.isPaused else { return }
    throw EaselError(
      .refused, .paused, "cluster \(cluster.name) is paused: its machines do not change",
      advice: "resume it first: \(easel: "resume cluster \(cluster.name)")")
  }

  /// Nothing else can change together with the pause, or during it.
  func requireOnlyPause(_ new: Cluster.Spec, of cluster: Cluster) throws {
    var paused = cluster.spec
    paused.infrastructure?.paused = true
    if new == paused { return }
    try requireNotPaused(cluster)
    throw EaselError(
      .refused, .paused, "a paused cluster does not change: only the pause itself can be set",
      advice: "make the other changes first", field: "spec.infrastructure.paused")
  }
}
