import EaselEngine
import EaselHosts
import EaselModel

/// Observations on request, for a user who is about to diagnose or repair.
extension LocalSiteAccess {
  private static let pollTimeoutSeconds = 45.0

  /// Has an engine poll a cluster and its hosts now, and waits for the result. After a timeout, the status says how old it is.
  package func poll(cluster name: String) throws {
    let site = try snapshot()
    // A simulated site does not change while no engine runs.
    guard let known = site.clusters.first(named: name), known.status.initializedAt != nil,
      site.site.spec.simulation == nil || site.engineRuns
    else { return }
    try store.write(epoch: nil) { writer in
      guard var cluster = try writer.object(Cluster.self, uid: known.uid) else { return }
      cluster.status.pollRequestedAt = site.now
      try writer.put(cluster, expecting: cluster.metadata.resourceVersion)
    }
    try ensureEngine()
    let deadline = Timestamp.wallClock().adding(seconds: Self.pollTimeoutSeconds)
    while Timestamp.wallClock() < deadline, try !isPolled(known.uid, in: snapshot()) {
      Wakeup().wait(milliseconds: 50)
    }
  }

  /// Polls the clusters whose observed state decides what intents do.
  package func poll(before intents: [Intent]) throws {
    for intent in intents {
      let name: String? =
        switch intent {
        case .run(let verb, let cluster, _, _) where WorkflowCommand.of(verb)?.isRepair == true: cluster
        case .removeMachine(let cluster, _): cluster
        case .changeAddresses(let specs):
          try snapshot().hosts.first { specs[$0.name] != nil && $0.status.cluster != nil }?.status.cluster
        default: nil
        }
      if let name, try snapshot().clusters.first(named: name)?.spec.has(.hosts) == true { try poll(cluster: name) }
    }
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

  /// A copy of a free host with the status that it has now. Nothing is stored.
  package func observe(_ host: Host) -> Host {
    guard host.spec.transport != .simulated else { return host }
    var host = host
    let now = Timestamp.wallClock()
    do {
      let observed = try reading.ask(host) { try await HostAccess.observe($0) }
      (host.status.phase, host.status.lastSeen) = (.ready, now)
      (host.status.inventory, host.status.leftover) = (observed.inventory, observed.ownerCluster)
      if host.status.absence?.bootID != observed.bootID { host.status.absence = nil }
    } catch {
      let failure = HostErrorMeaning(error).failure
      host.status.phase = .notReady
      host.status.conditions.set("Reachable", .no, reason: failure.code, message: failure.message, at: now)
    }
    return host
  }
}
