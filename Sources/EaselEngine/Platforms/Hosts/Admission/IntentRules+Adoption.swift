internal import EaselModel

/// Intents that take over what another site owns, and that let go of what another site has taken.
extension IntentRules {
  /// A cluster that another site has adopted is not ours to change.
  func requireOwned(_ cluster: Cluster) throws {
    guard let condition = cluster.status.conditions[Host.owned], condition.status == .no else { return }
    throw EaselError(
      .refused, .adoptedByAnotherSite, "cluster \(cluster.name) has another owner: \(condition.message)",
      advice:
        "change it there, adopt it with: \(easel: "adopt cluster \(cluster.name) --via HOST"), or forget it with: \(easel: "forget cluster \(cluster.name)")"
    )
  }

  func requireOwned(_ machine: Machine) throws {
    if let host = machine.host.flatMap({ site.hosts.first($0.uid) }) { try requireOwned(host) }
  }

  /// A host that another site has adopted takes nothing from us.
  func requireOwned(_ host: Host) throws {
    guard let condition = host.status.conditions[Host.owned], condition.status == .no else { return }
    let advice: Advice =
      if let cluster = host.status.cluster {
        "change it there, or adopt it with its cluster: \(easel: "adopt cluster \(cluster) --via HOST")"
      } else {
        "change it there, adopt it with: \(easel: "adopt host \(host.name)"), or forget it with: \(easel: "host remove \(host.name) --force")"
      }
    throw EaselError(
      .refused, .adoptedByAnotherSite, "host \(host.name) has another owner: \(condition.message)",
      advice: advice)
  }

  func adopt(_ adoption: Adoption, operationUID: UID, newUID: () -> UID) throws -> Admitted {
    let wanted = adoption.cluster
    try check(adoption)
    let known = site.clusters.first(wanted.uid)
    var cluster = Cluster(
      metadata: Metadata(
        name: wanted.name, uid: wanted.uid, generation: wanted.generation, createdAt: wanted.createdAt,
        labels: wanted.labels), spec: wanted.spec)
    if let known {
      cluster.metadata.resourceVersion = known.metadata.resourceVersion
      cluster.metadata.generation = max(wanted.generation, known.metadata.generation + 1)
      cluster.status = known.status
    }
    cluster.status.phase = .running
    cluster.status.initializedAt = wanted.initializedAt
    cluster.status.observedGeneration = cluster.metadata.generation
    cluster.status.kubernetesVersion = wanted.members.compactMap(\.status.kubeletVersion).min()
    cluster.status.watch = adoption.watch
    if adoption.watch != nil { cluster.status.kubernetesVersion = wanted.spec.kubernetesVersion }
    // What a former owner has minted is not here, and what we had minted before may be void.
    if known?.isWatched != true { cluster.status.secrets = [:] }

    var writes = [Record(cluster)]
    var deletes: [(kind: Kind, uid: UID)] = []
    var claims: [Claim] = []
    var released: [UID] = []
    let old = site.machines.of(wanted.uid)
    for machine in old where !wanted.members.contains(where: { $0.uid == machine.uid }) {
      deletes.append((.machine, machine.uid))
      guard let host = machine.host else { continue }
      released.append(host.uid)
      if var free = site.hosts.first(host.uid), !wanted.members.contains(where: { same($0, free) }) {
        (free.status.cluster, free.status.machine) = (nil, nil)
        // It has left a watched cluster, and may have joined another one: no new cluster must take it unasked.
        if adoption.watch != nil { free.spec.maintenance = true }
        writes.append(Record(free))
      }
    }
    var later: [Host] = []
    let standing = site.claims
    for member in wanted.members {
      let isAbsent = adoption.absent.contains(member.host.name)
      let host = try host(of: member, in: cluster, standing, absent: isAbsent)
      writes.append(Record(host))
      if host.metadata.annotations[Host.adoptsLater] != nil { later.append(host) }
      let before = old.first { $0.uid == member.uid }
      var machine = Machine(
        metadata: Metadata(
          name: member.name, uid: member.uid, resourceVersion: before?.metadata.resourceVersion ?? 0,
          createdAt: before?.metadata.createdAt ?? now, labels: member.labels),
        spec: Machine.Spec(
          cluster: ObjectReference(cluster), role: member.role, pool: member.pool,
          binding: .host(ObjectReference(host), address: member.address, podCIDR: member.podCIDR),
          nodeName: member.nodeName), status: member.status)
      machine.status.phase = .running
      writes.append(Record(machine))
      let claim = Claim(
        host: host.uid, cluster: cluster.uid, machine: machine.uid, podCIDR: member.podCIDR, claimedAt: now)
      if let stands = standing[host.uid] {
        if stands.machine == claim.machine, stands.podCIDR == claim.podCIDR { continue }
        if !released.contains(host.uid) { released.append(host.uid) }
      }
      claims.append(claim)
    }
    writes += closeOpen(on: wanted.uid)
    for host in later where running(on: host.uid) == nil {
      writes.append(
        Record(
          makeOperation(.adoptHost, "adopt", on: ObjectReference(host), generation: 1, uid: newUID())))
    }
    let manages = adoption.manages == true
    var operation = makeOperation(
      manages ? .manageCluster : .adoptCluster, manages ? "manage" : "adopt", on: ObjectReference(cluster),
      generation: cluster.metadata.generation, uid: operationUID)
    if manages { operation.spec.fetches = try fetches(for: cluster.spec, cluster) }
    let planes = wanted.members.count { $0.role == .controlPlane }
    let owner = wanted.owner.name.isEmpty ? "site \(wanted.owner.site)" : "site \(wanted.owner.name)"
    let subject =
      "cluster \(wanted.name) with \(count(wanted.members.count, "host")), \(count(planes, "control plane"))"
    let detail =
      adoption.watch != nil
      ? "\(manages ? "manage" : "watch") \(subject)"
      : "adopt \(subject), from \(owner)" + (later.isEmpty ? "" : "; when they come back: \(list(later.map(\.name)))")
    var admitted = accept(operation, manages ? "manage" : "adopt", detail, writing: writes)
    (admitted.deletes, admitted.newClaims, admitted.releasedClaims) = (deletes, claims, released)
    admitted.leastEpoch = adoption.ownerEpoch
    return admitted
  }

  func adopt(
    host name: String, _ spec: Host.Spec, _ labels: [String: String], ownerEpoch: Int64, hostUID: UID, operationUID: UID
  ) throws -> Admitted {
    try requireReachable(ownerEpoch)
    let host: Host
    var writes: [Record] = []
    if let known = site.hosts.first(named: name) {
      try requireIdle(ObjectReference(known))
      host = known
    } else {
      try checkNew(host: name, spec)
      host = Host(metadata: Metadata(name: name, uid: hostUID, createdAt: now, labels: labels), spec: spec)
      writes = [Record(host)]
    }
    let operation = makeOperation(.adoptHost, "adopt", on: ObjectReference(host), generation: 1, uid: operationUID)
    var admitted = accept(operation, "adopt", "adopt host".naming(name) + " at \(host.spec.address)", writing: writes)
    admitted.leastEpoch = ownerEpoch
    return admitted
  }

  /// Only what another site has adopted is forgotten just so, or what Cluster API keeps: it goes on without us. Its hosts are forgotten with
  /// it.
  func forget(_ name: String, operationUID: UID) throws -> Admitted {
    let cluster = try self.cluster(name)
    if cluster.spec.origin != nil, cluster.status.conditions[Host.owned]?.status != .no, !hasLeftItsHosts(cluster.uid) {
      try requireIdle(ObjectReference(cluster))
      let operation = makeOperation(
        .releaseCluster, "forget", on: ObjectReference(cluster), generation: cluster.metadata.generation,
        uid: operationUID)
      let staying = site.machines.of(cluster.uid).compactMap { $0.host.flatMap { site.hosts.first($0.uid) } }
        .filter(\.precedesCluster).map(\.name)
      return accept(
        operation, "forget",
        "forget cluster \(name), which keeps running"
          + (staying.isEmpty ? "" : "; the site had \(list(staying)) before, and keeps them with their agents"),
        writing: [])
    }
    let isAdopted = cluster.status.adopted != nil
    if isAdopted { try requireIdle(ObjectReference(cluster)) }
    guard isAdopted || hasLeftItsHosts(cluster.uid) || cluster.status.conditions[Host.owned]?.status == .no else {
      throw EaselError(
        .refused, .stillOwned, "cluster \(name) is owned by this site and cannot be forgotten",
        advice:
          "delete it with: \(easel: "delete cluster \(name)"); to move it to another site, run there: easel adopt cluster \(name) --via HOST"
      )
    }
    let machines = site.machines.of(cluster.uid)
    var admitted = nothing(
      ObjectReference(cluster), "forget",
      hasLeftItsHosts(cluster.uid)
        ? "forget cluster \(name); none of its hosts runs it any more"
        : "forget cluster \(name); \(isAdopted ? "Cluster API" : "its owner") keeps it")
    if isAdopted { admitted.forgottenSecrets = [ObjectReference(cluster).secret("")] }
    admitted.leastEpoch = 0
    admitted.writes = closeOpen(on: cluster.uid)
    admitted.deletes = machines.map { (.machine, $0.uid) } + [(.cluster, cluster.uid)]
    for reference in machines.compactMap(\.host) {
      admitted.releasedClaims.append(reference.uid)
      guard var host = site.hosts.first(reference.uid) else { continue }
      if host.belongsToAnotherSite {
        admitted.deletes.append((.host, host.uid))
      } else {
        (host.status.cluster, host.status.machine) = (nil, nil)
        admitted.writes.append(Record(host))
      }
    }
    admitted.events = [
      Event(
        at: now, reason: "Forgotten", message: "removed cluster \(name) from this site",
        object: ObjectReference(cluster))
    ]
    return admitted
  }

  // MARK: Rules

  /// Whether every host of a cluster reports that it is not a member: the cluster was deleted after the site's backup.
  private func hasLeftItsHosts(_ cluster: UID) -> Bool {
    let machines = site.machines.of(cluster)
    return !machines.isEmpty && machines.allSatisfy { $0.status.conditions["HostOwned"]?.status == .no }
  }

  /// The highest epoch or generation that is believed: sites count one by one, and a host may say anything.
  private static let highest: Int64 = 1 << 52

  private func requireReachable(_ epoch: Int64) throws {
    guard !(0...Self.highest).contains(epoch) else { return }
    throw EaselError(
      .refused, .unbelievableEpoch, "a host reports the invalid epoch \(epoch)",
      advice: "its agent's owner record is damaged or forged: reinstall that host, then adopt again")
  }

  private func check(_ adoption: Adoption) throws {
    let wanted = adoption.cluster
    try requireReachable(adoption.ownerEpoch)
    guard (0...Self.highest).contains(wanted.generation) else {
      throw EaselError(
        .refused, .definitionDamaged,
        "the definition in cluster \(wanted.name) has the invalid generation \(wanted.generation)",
        advice: "it was changed in the cluster: check who can write to its namespace")
    }
    let profile = site.profiles.composed(for: wanted.spec)
    // What stands is taken as it stands: an even control plane is no reason to leave it to nobody.
    let problems = ClusterValidation.check(name: wanted.name, spec: wanted.spec, profile: profile).filter {
      !$0.is(.controlPlaneSize) && !(adoption.watch != nil && $0.is(.versionNotAllowed))
    }
    try throwAll(problems)
    let known = site.clusters.first(wanted.uid)
    if adoption.watch != nil, let known, known.name != wanted.name || !known.isWatched {
      throw EaselError(
        .conflict, .clusterExists,
        "this site already \(known.isWatched ? "watches" : "manages") that cluster, as \(known.name)",
        advice: "to give it another name, first run: \(easel: "forget cluster \(known.name)")")
    }
    if adoption.manages == true, known?.isWatched != true {
      throw EaselError(
        .refused, .cannotManage, "cluster \(wanted.name) is not watched",
        advice: "watch it first: \(easel: "adopt cluster \(wanted.name) --via HOST")")
    }
    if let other = site.clusters.first(named: wanted.name), other.uid != wanted.uid {
      throw EaselError(
        .conflict, .clusterExists, "this site already has another cluster \"\(wanted.name)\"",
        advice: hasLeftItsHosts(other.uid)
          ? "no host runs that one any more: \(easel: "forget cluster \(other.name)")"
          : adoption.watch != nil ? "choose another name" : "adopt it into a new site: choose another --state")
    }
    let planes = wanted.members.filter { $0.role == .controlPlane }
    let present = planes.filter { !adoption.absent.contains($0.host.name) }
    guard present.count > planes.count / 2 else {
      throw EaselError(
        .refused, .noMajority, "\(present.count) of \(planes.count) control-plane hosts of \(wanted.name) respond",
        advice: "a majority must accept this site as owner before the first change: bring them back first")
    }
    for operation in site.operations where operation.spec.target.uid == wanted.uid {
      if operation.status.phase == .running || operation.status.phase == .pending {
        throw EaselError(
          .refused, .operationRunning, "operation \(operation.name) is still changing \(wanted.name)",
          advice: "abort it: \(easel: "abort \(operation.name)")")
      }
    }
  }

  private func same(_ member: PublishedCluster.Member, _ host: Host) -> Bool {
    host.uid == member.host.uid
      || host.spec.address == member.host.spec.address && host.spec.transport == member.host.spec.transport
  }

  /// The host that a member is on: the one that this site knows, or one with the identity that it had.
  private func host(
    of member: PublishedCluster.Member, in cluster: Cluster, _ claims: [UID: Claim], absent: Bool
  ) throws -> Host {
    var host: Host
    if let known = site.hosts.first(where: { same(member, $0) }) {
      host = known
      if let claim = claims[host.uid], claim.cluster != cluster.uid {
        throw EaselError(
          .refused, .hostClaimed,
          "host \(host.name) is in use by cluster \(host.status.cluster ?? claim.cluster.text)",
          advice: hasLeftItsHosts(claim.cluster)
            ? "no host runs that one any more: \(easel: "forget cluster \(host.status.cluster ?? "NAME")")"
            : "remove it from there first")
      }
      try requireIdle(ObjectReference(host), orWith: .adoptHost)
      if cluster.isWatched, claims[host.uid] == nil { host.metadata.annotations[Host.precedesClusterKey] = "true" }
    } else {
      try checkNew(host: member.host.name, member.host.spec)
      host = Host(
        metadata: Metadata(name: member.host.name, uid: member.host.uid, createdAt: now, labels: member.host.labels),
        spec: member.host.spec)
    }
    host.status.cluster = cluster.name
    host.status.machine = member.name
    // Known to carry an agent: it is asked how it is from now on.
    if host.status.agentVersion == nil, !cluster.isWatched {
      host.status.agentVersion = member.host.agentVersion ?? "unknown"
    }
    host.metadata.annotations[Host.adoptsLater] = absent ? "true" : nil
    return host
  }

  private func requireIdle(_ host: ObjectReference, orWith verb: Operation.Verb) throws {
    if let operation = running(on: host.uid), operation.spec.verb == verb { return }
    try requireIdle(host)
  }

  /// Operations on a cluster that was somebody else's meanwhile have stopped or wait, and cannot go on: what they meant to change is
  /// not so any more.
  private func closeOpen(on cluster: UID) -> [Record] {
    site.operations.of(cluster).filter { !$0.status.phase.isFinal }.flatMap {
      close($0, reason: "Adopted", message: "closed: the cluster had another owner meanwhile")
    }
  }
}
