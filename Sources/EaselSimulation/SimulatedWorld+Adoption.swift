internal import EaselEngine
package import EaselModel

extension SimulatedWorld {
  /// Creates the kubeadm clusters that a simulated site has begun to watch, as if they had run all along.
  package mutating func addWatchedClusters(of store: any SiteStore) throws {
    let operations = try store.read { try $0.records(.operation, scope: nil) }.of(Operation.self)
    let adopted = operations.filter { $0.spec.verb == .adoptCluster && $0.status.phase == .pending }.map(
      \.spec.target.uid)
    guard !adopted.isEmpty else { return }
    let all = try SimulatedSite.snapshot(of: store, now: now)
    for cluster in all.clusters
    where cluster.isWatched && adopted.contains(cluster.uid) && cluster.status.observed == nil {
      var site = all
      site.clusters = Objects([cluster])
      site.hosts = Objects(all.hosts.filter { $0.status.cluster == cluster.name })
      mirror(site)
    }
  }
}
