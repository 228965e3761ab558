internal import EaselEngine
internal import EaselModel

/// The invariant of status: within 30 s of a change in the world, a cluster's status agrees with it or says Unknown.
struct StatusChecker: Sendable {
  private static let toleranceSeconds = 30.0

  /// Since when each untrue statement has been made.
  private var untrue: [String: Timestamp] = [:]

  mutating func check(_ site: SimulatedSite) {
    guard site.checksStatus else { return }
    let found = site.leader.state.clusters.flatMap { untrueStatements(of: $0, site) }
    untrue = Dictionary(found.map { ($0, untrue[$0] ?? site.now) }) { first, _ in first }
    for (statement, since) in untrue where site.now.seconds(since: since) > Self.toleranceSeconds {
      site.violate("for more than 30 s, \(statement)")
    }
  }

  private func untrueStatements(of cluster: Cluster, _ site: SimulatedSite) -> [String] {
    let world = site.world
    guard let truth = world.clusters[cluster.uid], let observed = cluster.status.observed,
      cluster.status.phase != .deleting
    else { return [] }
    var found: [String] = []
    func compare(_ type: String, with value: Bool) {
      guard let status = cluster.status.conditions[type]?.status, status != .unknown, (status == .yes) != value else {
        return
      }
      found.append("\(cluster.name) says \(type) is \(status.rawValue)")
    }
    // A host that went down on request counts as down until it responds, which one that is cut off cannot.
    let mayBeBack = site.leader.state.hosts.contains {
      $0.status.absence != nil && world.hosts[$0.uid]?.partitioned == true
    }
    if !mayBeBack || !world.hasQuorum(truth) { compare("EtcdQuorum", with: world.hasQuorum(truth)) }
    // A site cannot know of an API server on a host that it cannot reach.
    if !world.hosts.values.contains(where: \.partitioned) || !world.servesAPI(truth) {
      compare("APIServing", with: world.servesAPI(truth))
    }
    // Status does not count a machine whose host is known to be silent, and a simulated site has no news of one that is cut off.
    let silent = Set(site.leader.state.hosts.filter { $0.status.phase != .ready }.map(\.uid))
    let staying = Set(
      site.machines.filter { machine in
        machine.status.phase != .deleting && machine.status.joinedAt != nil
          && machine.host.flatMap { world.hosts[$0.uid] }?.partitioned != true
          && machine.host.map { silent.contains($0.uid) } != true
      }.map(\.spec.nodeName))
    for member in observed.etcd where member.healthy && staying.contains(member.name) {
      if !truth.members.contains(where: { $0.node == member.name && world.isHealthy($0, of: truth) }) {
        found.append("\(cluster.name) says that the etcd member \(member.name) is healthy")
      }
    }
    for node in observed.nodes where node.ready && staying.contains(node.name) {
      if truth.nodes[node.name].map({ world.isReady($0, of: truth) }) != true {
        found.append("\(cluster.name) says that \(node.name) is ready")
      }
    }
    return found
  }
}
