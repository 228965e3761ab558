package import EaselModel

/// What one decision is about.
package enum Scope: Hashable, Sendable {
  case cluster(UID)
  /// A host with an operation of its own.
  case host(UID)
}

/// A site's objects in memory, with what snapshots are cut by: who is free, whose machines, tasks and claims they are. The runtime
/// keeps one and feeds it from its own commits and the store's change feed; the store stays the truth.
///
/// Of operations it holds those that have not ended, and of tasks theirs and the reconcilers'.
package struct SiteState: Sendable {
  private(set) var objects = SiteIndex()
  package private(set) var claims: [UID: Claim] = [:]
  package private(set) var observations: [UID: [Observation]] = [:]
  /// Free, ready, clean, not in maintenance and without an operation of their own, in natural order of their names.
  package private(set) var freeHosts = Objects<Host>()

  private var machinesByCluster: [UID: Set<UID>] = [:]
  private var claimsByCluster: [UID: Set<UID>] = [:]
  private var operationsByTarget: [UID: Set<UID>] = [:]
  /// By operation; those of reconcilers by the cluster or host that they keep.
  private var tasksByOwner: [UID: Set<UID>] = [:]
  /// Clusters whose operation is blocked: a host that becomes free may be what they wait for.
  private var blocked: Set<UID> = []
  /// The clusters that wait for a cluster in a rollout.
  private var followersByName: [String: Set<UID>] = [:]
  private var rollouts: [Cluster.ProfileReference: RolloutProgress] = [:]

  package init() {}

  /// Reads a whole store.
  package init(reading reader: any StoreReader) throws {
    for claim in try reader.claims(cluster: nil) { insert(claim) }
    // Tasks are kept for operations that are known.
    for kind in Kind.all.filter({ $0 != .task }) + [.task] {
      try reader.each(kind) { _ = apply($0) }
    }
    for observation in try reader.observations(since: 0) { _ = apply(observation) }
    // Their profiles were read after them.
    for cluster in clusters { _ = updateRollouts(of: cluster.uid) }
  }

  package var site: Site? { objects[Site.self].first }
  package var hosts: Objects<Host> { objects[Host.self] }
  package var clusters: Objects<Cluster> { objects[Cluster.self] }
  package var machines: Objects<Machine> { objects[Machine.self] }
  package var profiles: Objects<Profile> { objects[Profile.self] }
  /// Operations that have not ended.
  package var operations: Objects<Operation> { objects[Operation.self] }
  /// Tasks of operations that have not ended, and those of reconcilers.
  package var tasks: Objects<DurableTask> { objects[DurableTask.self] }

  // MARK: Taking in changes

  /// Takes in what any process has written. Returns the scopes to decide about.
  package mutating func apply(_ changes: StoreChanges, observations: [Observation] = []) -> Set<Scope> {
    var dirty: Set<Scope> = []
    for record in changes.records { dirty.formUnion(apply(record)) }
    for (kind, uid) in changes.deleted { dirty.formUnion(remove(kind, uid)) }
    for observation in observations { dirty.formUnion(apply(observation)) }
    return dirty
  }

  /// Takes in a decision of our own that was committed. Returns the other scopes that it may have woken.
  package mutating func apply(_ decision: Decision, written: [Record]) -> Set<Scope> {
    var dirty: Set<Scope> = []
    for uid in decision.releasedClaims {
      if let claim = claims.removeValue(forKey: uid) { claimsByCluster[claim.cluster]?.remove(uid) }
    }
    for claim in decision.newClaims { insert(claim) }
    for record in written { dirty.formUnion(apply(record)) }
    for (kind, uid) in decision.deletes { dirty.formUnion(remove(kind, uid)) }
    return dirty
  }

  package mutating func apply(_ observation: Observation) -> Set<Scope> {
    var kept = observations[observation.object] ?? []
    if let index = kept.firstIndex(where: { $0.source == observation.source }) {
      if kept[index].sequence >= observation.sequence { return [] }
      kept[index] = observation
    } else {
      kept.append(observation)
    }
    if let task = tasks[observation.object] {
      if task.status.state.isFinal { return [] }
      observations[observation.object] = kept
      return scope(of: task)
    }
    observations[observation.object] = kept
    if clusters[observation.object] != nil { return [.cluster(observation.object)] }
    if hosts[observation.object] != nil { return scopes(ofHost: observation.object) }
    return []
  }

  /// Takes in one object as it was written; older versions than the known one are ignored.
  package mutating func apply(_ record: Record) -> Set<Scope> {
    switch record.object {
    case let object as Host: return apply(object)
    case let object as Operation: return apply(object).union(updateRollouts(of: object.spec.target.uid))
    case let object as Cluster:
      guard objects.putNewer(record) else { return [] }
      return updateRollouts(of: object.uid).union(followers(of: object.name)).union([.cluster(object.uid)])
    case let object as DurableTask: return apply(object)
    default:
      guard objects.putNewer(record) else { return [] }
      if let machine = record.as(Machine.self) {
        machinesByCluster[machine.spec.cluster.uid, default: []].insert(machine.uid)
      } else if let account = record.as(Account.self) {
        return Set(clusters.lazy.filter { $0.spec.infrastructure?.account == account.name }.map { .cluster($0.uid) })
      }
      return record.scope.map { [.cluster($0)] } ?? []
    }
  }

  private mutating func apply(_ task: DurableTask) -> Set<Scope> {
    if let operation = task.spec.operation, operations[operation.uid] == nil { return [] }
    guard let owner = task.owner, objects.putNewer(Record(task)) else { return [] }
    tasksByOwner[owner, default: []].insert(task.uid)
    if task.status.state.isFinal { observations[task.uid] = nil }
    return scope(of: task)
  }

  private mutating func apply(_ host: Host) -> Set<Scope> {
    guard objects.putNewer(Record(host)) else { return [] }
    var dirty = scopes(ofHost: host.uid)
    if placeInFree(host) { dirty.formUnion(blocked.map { Scope.cluster($0) }) }
    return dirty
  }

  private mutating func apply(_ operation: Operation) -> Set<Scope> {
    let target = operation.spec.target
    if operation.status.phase.isFinal {
      objects.remove(.operation, operation.uid)
      if let leader = operation.spec.follows { followersByName[leader]?.remove(target.uid) }
      operationsByTarget[target.uid]?.remove(operation.uid)
      for task in tasksByOwner.removeValue(forKey: operation.uid) ?? [] {
        objects.remove(.task, task)
        observations[task] = nil
      }
    } else {
      guard objects.putNewer(Record(operation)) else { return [] }
      operationsByTarget[target.uid, default: []].insert(operation.uid)
      if let leader = operation.spec.follows { followersByName[leader, default: []].insert(target.uid) }
    }
    noteWhetherBlocked(target)
    switch target.kind {
    case .cluster: return followers(of: target.name).union([.cluster(target.uid)])
    case .host:
      // Whether a cluster may take the host depends on whether the operation is under way.
      if let host = hosts[target.uid], placeInFree(host) {
        return Set(blocked.map { Scope.cluster($0) }).union([.host(target.uid)])
      }
      return [.host(target.uid)]
    default: return []
    }
  }

  /// An operation that has ended says nothing of another one of the same cluster, in whatever order they are read.
  private mutating func noteWhetherBlocked(_ target: ObjectReference) {
    guard target.kind == .cluster else { return }
    let isBlocked = (operationsByTarget[target.uid] ?? []).contains { operations[$0]?.status.phase == .blocked }
    if isBlocked { blocked.insert(target.uid) } else { blocked.remove(target.uid) }
  }

  private mutating func remove(_ kind: Kind, _ uid: UID) -> Set<Scope> {
    observations[uid] = nil
    let gone = objects.remove(kind, uid)
    switch gone?.object {
    case is Cluster:
      machinesByCluster[uid] = nil
      claimsByCluster[uid] = nil
      blocked.remove(uid)
      return updateRollouts(of: uid)
    case let machine as Machine: machinesByCluster[machine.spec.cluster.uid]?.remove(uid)
    case is Host: freeHosts.remove(uid)
    case let task as DurableTask: if let owner = task.owner { tasksByOwner[owner]?.remove(uid) }
    case let operation as Operation:
      operationsByTarget[operation.spec.target.uid]?.remove(uid)
      noteWhetherBlocked(operation.spec.target)
    default: break
    }
    return []
  }

  private mutating func insert(_ claim: Claim) {
    claims[claim.host] = claim
    claimsByCluster[claim.cluster, default: []].insert(claim.host)
  }

  // MARK: Free hosts

  /// Whether a cluster that found no host may find this one now: it has become free, or a free host has changed.
  private mutating func placeInFree(_ host: Host) -> Bool {
    let known = freeHosts[host.uid]
    guard host.canBeTaken, claims[host.uid] == nil, !isBusy(host.uid) else {
      if known != nil { freeHosts.remove(host.uid) }
      return false
    }
    freeHosts.put(host)
    return known?.spec != host.spec || known?.status.inventory != host.status.inventory
  }

  /// Whether an operation of the host's own is under way.
  private func isBusy(_ host: UID) -> Bool { !(operationsByTarget[host] ?? []).isEmpty }

  // MARK: Scopes

  private func followers(of cluster: String?) -> Set<Scope> {
    cluster.flatMap { followersByName[$0] }.map { Set($0.map(Scope.cluster)) } ?? []
  }

  private mutating func updateRollouts(of uid: UID) -> Set<Scope> {
    var member: RolloutProgress.Member?
    if let cluster = clusters[uid], let wave = cluster.status.rollout {
      let operation = operationsByTarget[uid]?.compactMap { operations[$0] }.first { $0.spec.isInWave == true }
      member = RolloutProgress.Member(cluster, wave: wave, operation: operation, profiles: profiles)
      if rollouts[wave.profile] == nil { rollouts[wave.profile] = RolloutProgress() }
    }
    return Set(
      Array(rollouts.keys).flatMap { rollouts[$0]?.update(uid, to: $0 == member?.wave.profile ? member : nil) ?? [] }
        .map(Scope.cluster))
  }

  private func scopes(ofHost uid: UID) -> Set<Scope> {
    var result: Set<Scope> = []
    if let claim = claims[uid] { result.insert(.cluster(claim.cluster)) } else { result.insert(.host(uid)) }
    if !(operationsByTarget[uid] ?? []).isEmpty { result.insert(.host(uid)) }
    return result
  }

  private func scope(of task: DurableTask) -> Set<Scope> {
    guard let operation = task.spec.operation else {
      return task.owner.map { task.spec.scope == nil ? [.host($0)] : [.cluster($0)] } ?? []
    }
    guard let target = operations[operation.uid]?.spec.target else { return [] }
    return target.kind == .cluster ? [.cluster(target.uid)] : [.host(target.uid)]
  }

  /// Every scope, for a new leader's first round.
  package var allScopes: [Scope] {
    clusters.map(\.uid).sorted().map { .cluster($0) }
      + hosts.filter { claims[$0.uid] == nil || isBusy($0.uid) }.map(\.uid).sorted().map { .host($0) }
  }

  /// The tasks that a new leader must ask about: handed out, or about to be, by the leader before.
  package var openTasks: [DurableTask] {
    tasks.filter { !$0.status.state.isFinal }.sorted { $0.name < $1.name }
  }

  // MARK: Snapshots

  /// The whole site as its leading engine has it, without the operations that have ended.
  func siteSnapshot(version: Int64, epoch: Int64, now: Timestamp) -> SiteSnapshot? {
    site.map {
      SiteSnapshot(
        version: version, site: $0, now: now, objects: objects, lease: Lease(epoch: epoch, holder: "", expiresAt: now),
        engineRuns: true)
    }
  }

  /// Everything that a decision about `scope` may look at; nil when it is gone.
  package func snapshot(for scope: Scope, epoch: Int64) -> Snapshot? {
    guard let site else { return nil }
    switch scope {
    case .host(let uid):
      guard let host = hosts[uid] else { return nil }
      var snapshot = Snapshot(site: site, hosts: [uid: host], epoch: epoch)
      addOperations(of: uid, to: &snapshot)
      if let seen = observations[uid], claims[uid] == nil { snapshot.observations[uid] = seen }
      return snapshot
    case .cluster(let uid):
      guard let cluster = clusters[uid] else { return nil }
      return snapshot(of: cluster, site: site, epoch: epoch)
    }
  }

  private func snapshot(of cluster: Cluster, site: Site, epoch: Int64) -> Snapshot {
    var snapshot = Snapshot(site: site, cluster: cluster, epoch: epoch)
    snapshot.profiles = profiles
    snapshot.rollout = cluster.status.rollout.flatMap { rollouts[$0.profile] }
    snapshot.profile = profiles.composed(for: cluster.spec)
    snapshot.account = cluster.spec.infrastructure.flatMap { objects[Account.self].first(named: $0.account) }
    if let seen = observations[cluster.uid] { snapshot.observations[cluster.uid] = seen }
    let (machines, hosts) = (self.machines, self.hosts)
    for uid in machinesByCluster[cluster.uid] ?? [] {
      guard let machine = machines[uid] else { continue }
      snapshot.machines[uid] = machine
    }
    for uid in claimsByCluster[cluster.uid] ?? [] {
      if let claim = claims[uid] { snapshot.claims.append(claim) }
      add(hosts[uid], to: &snapshot)
    }
    addOperations(of: cluster.uid, to: &snapshot)
    if let leader = snapshot.operations.lazy.compactMap(\.spec.follows).first.flatMap(clusters.first(named:)) {
      snapshot.predecessor = (leader, (operationsByTarget[leader.uid] ?? []).compactMap { operations[$0] })
    }
    let missing = cluster.spec.missingMachines(besides: snapshot.machines.values).reduce(0) { $0 + $1.count }
    let replacements = snapshot.operations.flatMap { $0.spec.repair?.hosts ?? [] }
    if missing > 0 || !replacements.isEmpty {
      for name in replacements + cluster.spec.controlPlane.hosts + cluster.spec.pools.flatMap(\.hosts) {
        guard let host = hosts.first(named: name) else { continue }
        let uid = host.uid
        add(host, to: &snapshot)
        if isBusy(uid) { snapshot.busyHosts.insert(uid) }
        if let claim = claims[uid], claim.cluster != cluster.uid { snapshot.claims.append(claim) }
      }
      // A few more than needed: some may be named by another part of the spec, or be of another architecture.
      for free in freeHosts.prefix(missing * 2 + 16) {
        snapshot.freeHosts.append(free.uid)
        snapshot.hosts[free.uid] = free
      }
    }
    return snapshot
  }

  private func add(_ host: Host?, to snapshot: inout Snapshot) {
    guard let host, snapshot.hosts[host.uid] == nil else { return }
    snapshot.hosts[host.uid] = host
    if let seen = observations[host.uid] { snapshot.observations[host.uid] = seen }
  }

  private func addOperations(of target: UID, to snapshot: inout Snapshot) {
    snapshot.operations = (operationsByTarget[target] ?? []).compactMap { operations[$0] }.sorted {
      ($0.spec.requestedAt, $0.uid) < ($1.spec.requestedAt, $1.uid)
    }
    let tasks = self.tasks
    for owner in snapshot.operations.map(\.uid) + [target] {
      for uid in tasksByOwner[owner] ?? [] {
        guard let task = tasks[uid] else { continue }
        snapshot.tasks[task.name] = task
        if let seen = observations[uid] { snapshot.observations[uid] = seen }
      }
    }
  }
}

extension DurableTask {
  /// The operation that it belongs to, or the cluster or host that a reconciler keeps.
  fileprivate var owner: UID? { spec.operation?.uid ?? spec.scope ?? spec.target.host?.uid }
}
