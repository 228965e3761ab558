internal import EaselModel
internal import EaselTerminal

/// The state of the objects in an intent when a question or a plan was opened.
///
/// Others can change the site at the same time and make the question pointless.
struct Premise: Sendable {
  /// What has changed since.
  struct Change: Sendable, Hashable {
    var words: String
    /// Whether nothing of it can be done any more.
    var isFinal = false
  }

  private let intent: Intent
  private var clusters: [Cluster] = []
  private var hosts: [Host] = []
  private var machines: [Machine] = []
  /// The name of a new object, which must be free.
  private var newCluster: String?
  private var newHost: String?
  /// The operation in the intent.
  private var operation: Operation?
  /// Operations that were already running; admission decides about them.
  private let running: Set<String>
  private let isPlanned: Bool

  /// - Parameter planned: the hosts of a plan, which also depends on the definition; nil without a plan.
  init(_ intent: Intent, hosts planned: [String]? = nil, in site: SiteView) {
    self.intent = intent
    isPlanned = planned != nil
    running = Set(site.unfinished.map(\.name))
    var names: (clusters: [String], hosts: [String], machines: [String]) = ([], planned ?? [], [])
    switch intent {
    case .createCluster(let name, _, _): newCluster = name
    case .addHost(let name, _, _): newHost = name
    case .changeCluster(let name, _, _, _), .deleteCluster(let name), .forgetCluster(let name),
      .rollOut(_, let name, _):
      names.clusters = [name]
    case .run(_, let cluster, let machine, _):
      (names.clusters, names.machines) = ([cluster], machine.map { [$0] } ?? [])
    case .removeMachine(let cluster, let machine):
      (names.clusters, names.machines) = ([cluster], [machine])
    case .removeHost(let name, _), .setSiteKey(let name, _), .setMaintenance(let name, _), .setHostKey(let name, _):
      names.hosts.append(name)
    case .changeAddresses(let specs):
      names.hosts += specs.keys.sorted()
    case .host(_, let hosts):
      names.hosts += hosts
      names.clusters = Set(hosts.compactMap { site.host($0)?.status.cluster }).sorted()
    case .retry(let name, _, _), .skip(let name, _, _), .abort(let name): operation = site.operation(name)
    case .adoptCluster, .adoptObjects, .adoptHost, .setContent, .setDownloads, .setHistory, .setBackupInterval,
      .importProfile,
      .deleteProfile, .addAccount, .removeAccount, .addManagement, .removeManagement, .setKubeconfig:
      break
    }
    clusters = names.clusters.compactMap(site.cluster)
    machines = names.machines.compactMap(site.machine)
    hosts = names.hosts.compactMap(site.host)
  }

  /// The existing cluster in the intent; nil if there is none.
  var clusterName: String? { clusters.first?.name }

  /// What prevents it now; nil if nothing has changed.
  func change(in site: SiteView) -> Change? {
    if let operation { return change(of: operation, site) }
    if let newCluster, site.cluster(newCluster) != nil {
      return Change(words: tr("cluster \(newCluster) already exists"), isFinal: true)
    }
    if let newHost, site.host(newHost) != nil {
      return Change(words: tr("host \(newHost) already exists"), isFinal: true)
    }
    for cluster in clusters { if let change = change(of: cluster, site) { return change } }
    for machine in machines where site.machine(machine.name)?.uid != machine.uid {
      return Change(words: tr("\(machine.name) is no longer a member"), isFinal: true)
    }
    for host in hosts { if let change = change(of: host, site) { return change } }
    return nil
  }

  private func change(of operation: Operation, _ site: SiteView) -> Change? {
    guard let now = site.operation(operation.name), now.uid == operation.uid else {
      return Change(words: tr("\(operation.name) no longer exists"), isFinal: true)
    }
    if now.status.phase.isFinal {
      let how = Words.word(now.status.phase)
      return Change(words: tr("\(operation.name) has ended: \(how)"), isFinal: true)
    }
    if case .abort = intent { return nil }
    return now.status.phase == .stopped
      ? nil : Change(words: tr("\(operation.name) is already running again"), isFinal: true)
  }

  private func change(of cluster: Cluster, _ site: SiteView) -> Change? {
    guard let now = site.cluster(cluster.name) else {
      return Change(words: tr("cluster \(cluster.name) no longer exists"), isFinal: true)
    }
    if now.uid != cluster.uid {
      return Change(
        words: tr("cluster \(cluster.name) was deleted, and another one of that name was created"), isFinal: true)
    }
    if let started = started(on: cluster.uid, site) { return started }
    if isPlanned, now.metadata.generation != cluster.metadata.generation {
      return Change(words: tr("the definition of \(cluster.name) was changed by someone else"))
    }
    return nil
  }

  private func change(of host: Host, _ site: SiteView) -> Change? {
    guard let now = site.host(host.name), now.uid == host.uid else {
      return Change(words: tr("host \(host.name) no longer exists"), isFinal: true)
    }
    if now.status.cluster != host.status.cluster {
      let cluster = now.status.cluster ?? host.status.cluster ?? ""
      return Change(
        words: now.status.cluster == nil
          ? tr("\(host.name) has left \(cluster)") : tr("\(host.name) now belongs to \(cluster)"))
    }
    if case .setMaintenance(_, let on) = intent {
      return now.spec.maintenance != on
        ? nil
        : Change(
          words: on ? tr("\(host.name) is already in maintenance") : tr("\(host.name) is no longer in maintenance"),
          isFinal: true)
    }
    return started(on: host.uid, site)
  }

  /// A new operation on the same object: only one is allowed at a time.
  private func started(on target: UID, _ site: SiteView) -> Change? {
    guard let other = site.unfinished.first(where: { $0.spec.target.uid == target && !running.contains($0.name) })
    else { return nil }
    return Change(words: tr("\(other.name), by \(other.spec.actor), is changing \(other.spec.target.name)"))
  }
}

extension Intent {
  /// The change of a definition, rebased onto the current one; other intents unchanged.
  func onto(_ site: SiteView, from old: Cluster.Spec?) -> Intent {
    guard case .changeCluster(let name, let wanted, _, _) = self, let old, let now = site.cluster(name) else {
      return self
    }
    return .changeCluster(
      name: name, spec: wanted.moved(from: old, onto: now.spec), expecting: now.metadata.generation)
  }
}

extension Cluster.Spec {
  /// Applies the differences between `old` and this to `new`.
  func moved(from old: Cluster.Spec, onto new: Cluster.Spec) -> Cluster.Spec {
    func take<Value: Equatable>(_ field: WritableKeyPath<Cluster.Spec, Value>, _ spec: inout Cluster.Spec) {
      if self[keyPath: field] != old[keyPath: field] { spec[keyPath: field] = self[keyPath: field] }
    }
    var spec = new
    take(\.profile, &spec)
    take(\.addOnProfiles, &spec)
    take(\.kubernetesVersion, &spec)
    take(\.controlPlane.replicas, &spec)
    take(\.controlPlane.hosts, &spec)
    let before = Dictionary(old.pools.map { ($0.name, $0) }, uniquingKeysWith: { first, _ in first })
    let wanted = Dictionary(pools.map { ($0.name, $0) }, uniquingKeysWith: { first, _ in first })
    spec.pools = new.pools.compactMap { pool in
      guard let was = before[pool.name] else { return wanted[pool.name] ?? pool }
      return wanted[pool.name]?.moved(from: was, onto: pool)
    }
    let known = Set(new.pools.map(\.name))
    spec.pools += pools.filter { !known.contains($0.name) && before[$0.name] != $0 }
    return spec
  }
}

extension Cluster.Pool {
  fileprivate func moved(from old: Cluster.Pool, onto new: Cluster.Pool) -> Cluster.Pool {
    var pool = new
    if size != old.size { pool.size = size }
    if hosts != old.hosts { pool.hosts = hosts }
    if labels != old.labels { pool.labels = labels }
    if taints != old.taints { pool.taints = taints }
    if rollout != old.rollout { pool.rollout = rollout }
    return pool
  }
}
