internal import EaselModel

extension Host {
  /// The reason of `Reachable` from a change of the address until the next poll.
  static let moved = "Moved"
}

/// The intent that gives hosts other addresses.
extension IntentRules {
  func changeAddresses(_ specs: [String: Host.Spec], operationUID: UID) throws -> Admitted {
    var changed = site
    var hosts: [Host] = []
    for (name, spec) in specs.sorted(by: { NaturalOrder.precedes($0.key, $1.key) }) {
      var host = try self.host(name)
      try requireOwned(host)
      try requireIdle(ObjectReference(host))
      try throwAll(HostValidation.check(name: name, spec: spec))
      if host.spec != spec { host.metadata.generation += 1 }
      if host.spec != spec, host.status.phase == .notReady {
        host.status.conditions.set(
          "Reachable", .no, reason: Host.moved, message: "it was not polled at \(spec.address) yet", at: now)
      }
      host.spec = spec
      hosts.append(host)
      changed.hosts.put(host)
    }
    guard let first = hosts.first else { throw EaselError(.usage, .noHost, "no host was given") }
    for host in hosts {
      // A DHCP server gives away the address of a host that is off. Its new owner must not be known to ssh by that address.
      let isKnownByAddress = host.spec.transport == .ssh && host.spec.sshHost == nil && host.spec.hostKeyAlias == nil
      let others = changed.hosts.lazy.filter {
        isKnownByAddress || $0.status.phase != .notReady || $0.status.cluster == host.status.cluster
          || specs[$0.name] != nil
      }
      if let other = others.first(where: { $0.uid != host.uid && $0.spec.address == host.spec.address }) {
        throw EaselError(
          .conflict, .addressTaken, "host \(other.name) already has the address \(host.spec.address)",
          field: "spec.address")
      }
    }
    let clusters = Set(hosts.compactMap(\.status.cluster))
    guard clusters.count <= 1 else {
      throw EaselError(
        .refused, .differentClusters, "the hosts are members of \(list(Array(clusters)))",
        advice: "give those of one cluster at a time")
    }
    let words = hosts.map { "\($0.name) to \($0.spec.address)" }.joined(separator: ", ")
    var stored = nothing(ObjectReference(first), "host-set", "set the address of \(words)")
    stored.writes = hosts.map { Record($0) }
    guard let cluster = try clusters.first.map(cluster) else { return stored }
    let rules = IntentRules(site: changed, actor: actor, content: content, sealed: sealed, now: now, isTaken: isTaken)
    return try rules.moveMembers(of: cluster, stored, operationUID: operationUID)
  }

  /// - Parameter stored: what is admitted if no operation starts.
  private func moveMembers(of cluster: Cluster, _ stored: Admitted, operationUID: UID) throws -> Admitted {
    try requireOwned(cluster)
    var request = RepairRequest(rules: self, cluster: cluster)
    let unfinished = running(on: cluster.uid).flatMap {
      $0.spec.verb == .changeAddresses && $0.abortedAt == nil ? $0 : nil
    }
    let moved = request.machines.filter {
      $0.status.hasStaleAddress == true || request.host(of: $0)?.spec.address != $0.address
        || unfinished != nil && $0.status.hasStaleEtcd == true
    }
    guard !moved.isEmpty else { return stored }
    for machine in moved { try requireUsableAddress(of: machine, request) }
    var stored = stored
    // A move has decided whether etcd keeps its quorum. That does not hold for one more control plane.
    if let operation = unfinished, operation.status.phase.isMoving,
      request.controlPlanes.allSatisfy({ request.host(of: $0)?.spec.address == $0.address })
    {
      // Writing it makes an engine that is about to end it decide again.
      stored.writes.append(Record(operation))
      stored.submission = Submission(
        operation: ObjectReference(operation), message: "\(stored.auditDetail) (operation \(operation.name))")
      return stored
    }
    let superseded = supersede(on: cluster, evenIfMoving: unfinished != nil)
    if superseded.isEmpty { try requireIdle(ObjectReference(cluster)) }
    let others = request.controlPlanes.filter { plane in !moved.contains { $0.uid == plane.uid } }
    let failed = others.filter { !request.isHealthyMember($0) }
    if others.count - failed.count <= request.controlPlanes.count / 2 {
      let silent = others.compactMap(request.host(of:)).filter { $0.status.phase != .ready }.map(\.name)
      if let next = silent.first {
        stored.submission.message +=
          "; cluster \(cluster.name) follows when \(list(silent)) \(silent.count == 1 ? "has its" : "have their") new address too: "
          + "easel host set \(next) --address IP. Without them: easel recover cluster \(cluster.name)"
        return stored
      }
      request.repair.rebuildsEtcd = moved.contains(where: \.isControlPlane)
    } else if let other = failed.first, moved.contains(where: \.isControlPlane) {
      throw EaselError(
        .refused, .memberUnhealthy,
        "no control plane can join etcd again while the member of \(other.name) is not healthy",
        advice: "give its new address too, or remove it first: \(easel: "remove machine \(other.name)")")
    }
    try request.requireUsualDataDirectory(on: moved + (request.repair.rebuildsEtcd ? others : []))
    request.markRepaired((moved + (request.repair.rebuildsEtcd ? others : [])).map(\.name))
    var operation = makeOperation(
      .changeAddresses, "address", on: ObjectReference(cluster), generation: cluster.metadata.generation,
      before: cluster.spec, uid: operationUID)
    operation.spec.repair = request.repair.superseding(superseded)
    return accept(
      operation, "host-set", "\(stored.auditDetail) in cluster \(cluster.name)", writing: stored.writes + superseded)
  }

  private func requireUsableAddress(of machine: Machine, _ request: RepairRequest) throws {
    guard let host = request.host(of: machine) else { return }
    let cluster = request.cluster
    if let (_, network) = ClusterValidation.ownNetwork(of: cluster.spec, holding: host) {
      throw EaselError(
        .refused, .overlap, "\(host.spec.address) is inside the network \(network) of cluster \(cluster.name)",
        advice: "choose another address")
    }
    guard IPAddress(host.spec.address)?.family == IPAddress(machine.address)?.family else {
      throw EaselError(.refused, .invalidAddress, "a member needs an IPv4 address, not \(host.spec.address)")
    }
    guard cluster.endpointHost == machine.address, host.spec.address != machine.address else { return }
    throw EaselError(
      .refused, .endpointFixed,
      "\(machine.address) is the endpoint of cluster \(cluster.name), which cannot be changed",
      advice: "give \(host.name) its old address again")
  }
}
