/// Why no engine brings a site forward.
package struct EngineEnd: Codable, Sendable, Hashable {
  /// In real time.
  package var at: Timestamp
  package var cause: String
  /// The cause as a sentence of its own.
  package var reason: String

  /// An engine that leads and does nothing.
  package init(at: Timestamp, reason: String) { (self.at, cause, self.reason) = (at, reason, reason) }

  /// One that ended although it had not been told to and had not done its work.
  package init(at: Timestamp, endedBy cause: String) {
    (self.at, self.cause, reason) = (at, cause, "the last one ended: \(cause)")
  }
}

/// An immutable snapshot of a site.
package struct SiteSnapshot: Codable, Sendable {
  package var version: Int64
  package var site: Site
  /// The site's time: simulated on a simulated site.
  package var now: Timestamp
  package var objects: SiteIndex
  package var lease: Lease
  /// Whether an engine holds the lease now.
  package var engineRuns: Bool
  /// Whether hosts and machines were left out.
  package var isGlance = false
  /// How many clusters a glance has left out.
  package var omittedClusters: Int?
  /// Until when an engine that was started a moment ago may still be on its way to the lease; nil where none is.
  package var engineExpectedUntil: Timestamp?
  /// Why the last engine exited, if that was unexpected and none is running now.
  package var engineEnd: EngineEnd?
  /// The file with the host keys that were confirmed for the site, for ssh commands that are advised.
  package var knownHosts: String?
  /// On the disk of the state directory, if that is known.
  package var freeBytes: Int64?

  package init(
    version: Int64, site: Site, now: Timestamp, objects: SiteIndex = SiteIndex(), lease: Lease, engineRuns: Bool
  ) {
    self.version = version
    self.site = site
    self.now = now
    self.objects = objects
    self.lease = lease
    self.engineRuns = engineRuns
  }

  /// Whether no engine is running or starting.
  package var lacksEngine: Bool { !engineRuns && engineExpectedUntil == nil }

  /// The claims by host, derived from the machines: a claim is stored and released in the same transaction as its
  /// machine.
  package var claims: [UID: Claim] {
    var claims: [UID: Claim] = [:]
    for machine in machines {
      guard let host = machine.host?.uid else { continue }
      claims[host] = Claim(
        host: host, cluster: machine.spec.cluster.uid, machine: machine.uid, podCIDR: machine.podCIDR,
        claimedAt: machine.metadata.createdAt)
    }
    return claims
  }

  /// The hosts with a running operation of their own.
  package var busyHosts: Set<UID> {
    Set(operations.lazy.filter { $0.spec.target.kind == .host && !$0.status.phase.isFinal }.map(\.spec.target.uid))
  }

  /// The free hosts that a cluster can use.
  package var freeHosts: [Host] {
    let busy = busyHosts
    return hosts.filter { $0.status.cluster == nil && $0.canBeTaken && !busy.contains($0.uid) }
  }

  /// The names of a cluster's machines that have joined but run another version, for example after an abort or a skip.
  package func behind(_ cluster: Cluster) -> [Machine] {
    guard cluster.status.initializedAt != nil else { return [] }
    return machines.filter { machine in
      guard machine.spec.cluster.uid == cluster.uid else { return false }
      if machine.differs(from: cluster.spec.kubernetesVersion) { return true }
      guard let image = cluster.spec.image, machine.status.joinedAt != nil else { return false }
      return machine.host.flatMap { hosts.first($0.uid)?.appliance }.map { $0.image.version < image.version } ?? false
    }.sorted { $0.name < $1.name }
  }

  /// Whether an operation needs an engine to continue.
  package var isMoving: Bool { operations.contains { $0.status.phase.isMoving } }

  /// The snapshot at another real time, if nothing has been written since.
  package func at(_ real: Timestamp) -> SiteSnapshot {
    var later = self
    later.now = site.status.simulatedNow ?? real
    later.engineRuns = engineRuns && lease.isHeld(at: real)
    if let until = engineExpectedUntil, until <= real { later.engineExpectedUntil = nil }
    return later
  }
}

extension SiteSnapshot {
  package var hosts: Objects<Host> {
    get { objects[Host.self] }
    set { objects[Host.self] = newValue }
  }
  package var clusters: Objects<Cluster> {
    get { objects[Cluster.self] }
    set { objects[Cluster.self] = newValue }
  }
  package var machines: Objects<Machine> {
    get { objects[Machine.self] }
    set { objects[Machine.self] = newValue }
  }
  package var profiles: Objects<Profile> {
    get { objects[Profile.self] }
    set { objects[Profile.self] = newValue }
  }
  package var operations: Objects<Operation> {
    get { objects[Operation.self] }
    set { objects[Operation.self] = newValue }
  }
  /// The tasks of unfinished operations, and the latest tasks of finished ones.
  package var tasks: Objects<DurableTask> {
    get { objects[DurableTask.self] }
    set { objects[DurableTask.self] = newValue }
  }
}
