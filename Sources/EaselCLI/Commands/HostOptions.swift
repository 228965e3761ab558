import EaselModel
import EaselSiteAPI

/// Which hosts a cluster takes when it is created or grows.
let hostOptions: [OptionDefinition] = [
  .value(
    "control-plane-hosts", "HOSTS", "Hosts to use for the control plane, separated by commas", completes: .hosts,
    field: FormField("Hosts of the control plane", example: "node1,node2,node3")),
  .value(
    "worker-hosts", "HOSTS", "Hosts to use for the pool workers, separated by commas", completes: .hosts,
    field: FormField("Hosts of the workers", example: "node4,node5")),
  .value(
    "pool-hosts", "NAME=HOSTS", "Hosts to use for a pool, separated by commas", repeats: true,
    field: FormField("Hosts of other pools", example: "gpu=node6,node7")),
]

extension Invocation {
  /// Puts the hosts of `hostOptions` before those that a definition names already.
  func preferHosts(controlPlane: inout [String], pools: inout [Cluster.Pool]) throws {
    func prefer(_ text: String?, to hosts: inout [String]) {
      let given = commaList(text)
      hosts = given + hosts.filter { !given.contains($0) }
    }
    prefer(value("control-plane-hosts"), to: &controlPlane)
    for (pool, hosts) in try pairs(self, "pool-hosts") {
      guard let index = pools.firstIndex(where: { $0.name == pool }) else {
        throw usage("--pool-hosts names the pool \"\(pool)\", which does not exist")
      }
      prefer(hosts, to: &pools[index].hosts)
    }
    guard !commaList(value("worker-hosts")).isEmpty else { return }
    guard let index = pools.firstIndex(where: { $0.name == ClusterDefaults.poolName }) else {
      throw usage("--worker-hosts needs --workers N")
    }
    prefer(value("worker-hosts"), to: &pools[index].hosts)
  }

  /// Refuses a host of `hostOptions` that no new machine would take.
  func requireRoom(forHostsOf spec: Cluster.Spec, besides old: Cluster.Spec, among machines: [Machine]) throws {
    let known = old.controlPlane.hosts + old.pools.flatMap(\.hosts) + machines.compactMap(\.host?.name)
    var groups = [(pool: String?.none, size: spec.controlPlane.replicas, hosts: spec.controlPlane.hosts)]
    groups += spec.pools.map { ($0.name, $0.replicas, $0.hosts) }
    for (pool, size, hosts) in groups where machines.count(where: { $0.spec.pool == pool }) >= size {
      guard let host = hosts.first(where: { !known.contains($0) }) else { continue }
      throw usage("\(host) would not join, as \(pool.map { "the pool \($0)" } ?? "the control plane") does not grow")
    }
  }
}
