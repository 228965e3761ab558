import EaselEngine
import EaselModel
import EaselPlans
import EaselProcess

/// Observations on request, for a user who is about to diagnose or repair.
extension LocalSite {
  /// A check whose pods do not start takes this long.
  private static let checkTimeoutSeconds = 180.0

  /// Has an engine poll a cluster and its hosts and run its check now, and waits for the result. After a timeout, the status says how old it is.
  ///
  /// - Parameters:
  ///   - resumes: whether an engine may be started that would also continue interrupted operations.
  ///   - alsoSimulated: whether one is started for a simulated site too.
  ///   - onDelay: called once if the result is not there after a few seconds.
  package func poll(cluster name: String, resumes: Bool, alsoSimulated: Bool = false, onDelay: () -> Void) throws {
    let site = try snapshot()
    // A simulated site does not change while no engine runs.
    guard let known = site.clusters.first(named: name), known.status.initializedAt != nil,
      site.engineRuns || (site.site.spec.simulation == nil || alsoSimulated) && (resumes || !site.isMoving)
    else { return }
    try store.write(epoch: nil) { writer in
      guard var cluster = try writer.object(Cluster.self, uid: known.uid) else { return }
      cluster.status.pollRequestedAt = site.now
      try writer.put(cluster, expecting: cluster.metadata.resourceVersion)
    }
    try ensureEngine()
    let start = Timestamp.wallClock()
    func wait(seconds: Double) throws -> Bool {
      while try !isPolled(known.uid, in: snapshot()) {
        guard Timestamp.wallClock().seconds(since: start) < seconds else { return false }
        Wakeup().wait(milliseconds: 100)
      }
      return true
    }
    guard try !wait(seconds: 10) else { return }
    onDelay()
    guard try !wait(seconds: Cluster.pollTimeoutSeconds),
      try snapshot().tasks.contains(where: {
        $0.scope == known.uid && $0.spec.verb == .checkCluster && !$0.status.state.isFinal
      })
    else { return }
    _ = try wait(seconds: Self.checkTimeoutSeconds)
  }

  /// The clusters whose observed state decides what intents do.
  package func clustersToPoll(before intents: [Intent]) throws -> [String] {
    var names: Set<String> = []
    var managed: Set<String> = []
    for case .run(.upgradeProviders, let cluster, _, _) in intents { managed.insert(cluster) }
    for intent in intents {
      switch intent.unscheduled {
      case .run(let verb, let cluster, _, _) where WorkflowCommand.of(verb)?.isRepair == true: names.insert(cluster)
      case .removeMachine(let cluster, _): names.insert(cluster)
      case .changeAddresses(let specs):
        names.formUnion(try snapshot().hosts.filter { specs[$0.name] != nil }.compactMap(\.status.cluster))
      default: break
      }
    }
    return names.isEmpty
      ? []
      : try snapshot().clusters.filter { names.contains($0.name) && ($0.spec.has(.hosts) || managed.contains($0.name)) }
        .map(\.name)
  }

  /// A host is called silent only after several attempts of its own poll.
  private func isPolled(_ uid: UID, in site: SiteSnapshot) -> Bool {
    guard let cluster = site.clusters.first(uid) else { return true }
    guard cluster.status.pollRequestedAt == nil else { return false }
    guard let probes = cluster.status.observed?.probes, site.site.spec.simulation == nil else { return true }
    let failed = Set(probes.filter { $0.error != nil }.map(\.node))
    return site.machines.allSatisfy { machine in
      guard machine.scope == uid, machine.status.joinedAt != nil, !machine.status.leftEtcd,
        let host = machine.host.flatMap({ site.hosts.first($0.uid) })
      else { return true }
      return failed.contains(machine.spec.nodeName) == (host.status.phase != .ready)
    }
  }

}
