import FoundationEssentials
internal import EaselEngine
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
    /// What to do, if the same intent must not simply be planned again.
    var advice: String?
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
    switch intent.unscheduled {
    case .createCluster(let name, _, _): newCluster = name
    case .addHost(let name, _, _): newHost = name
    case .changeCluster(let name, _, _, _), .deleteCluster(let name), .forgetCluster(let name),
      .rollOut(_, let name, _, _), .setLabels(let name, _, _):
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
    case .retry(let name, _, _), .skip(let name, _, _), .abort(let name), .approve(let name):
      operation = site.operation(name)
    case .adoptCluster, .adoptObjects, .adoptHost, .setContent, .setDownloads, .setHistory, .setBackupInterval,
      .configureSite, .scheduled,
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
    if case .approve = intent, now.pendingSchedule != nil { return nil }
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
    if case .setLabels = intent {
      // The intent has all labels, so it would remove new ones.
      guard now.metadata.labels != cluster.metadata.labels else { return nil }
      return Change(
        words: tr("the labels of \(cluster.name) were changed by someone else"), isFinal: true,
        advice: tr("Go back and continue again, to compare theirs with yours."))
    }
    if let started = started(on: cluster.uid, site) { return started }
    if isPlanned, now.metadata.generation != cluster.metadata.generation {
      return Change(words: tr("the definition of \(cluster.name) was changed by someone else"))
    }
    if case .run(let verb, _, _, let arguments) = intent, WorkflowCommand.of(verb)?.choosesItems == true,
      case let choice = ItemChoice(arguments), choice.fingerprint(of: now) != choice.fingerprint(of: cluster)
    {
      return Change(words: tr("files or objects of \(cluster.name) were changed meanwhile"))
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
    guard case .changeCluster(let name, let wanted, _, let deleteData) = self, let old, let now = site.cluster(name)
    else {
      return self
    }
    return .changeCluster(
      name: name, spec: wanted.moved(from: old, onto: now.spec), expecting: now.metadata.generation,
      deleteData: deleteData)
  }
}

extension Cluster.Spec {
  var json: JSON { (try? JSON(parsing: JSONWriter.encode(self))) ?? .null }

  /// Applies the differences between `old` and this to `new`.
  func moved(from old: Cluster.Spec, onto new: Cluster.Spec) -> Cluster.Spec {
    (try? json.moved(from: old.json, onto: new.json).decoded()) ?? self
  }
}

extension JSON {
  /// Objects are merged by field, and lists of named entries by entry. Any other value that has changed replaces the new one.
  fileprivate func moved(from old: JSON, onto new: JSON) -> JSON {
    if self == old { return new }
    if new == old { return self }
    func name(_ entry: JSON) -> JSON { entry.name == .null ? entry.host : entry.name }
    let versions = [self, old, new]
    if new != .null, versions.allSatisfy({ $0 == .null || $0.object != nil }) {
      // An entry that was removed stays removed; an empty group is not written.
      if self == .null, name(old) != .null { return .null }
      return Set(versions.flatMap { $0.object ?? [:] }.map(\.key)).reduce(into: JSON.object([:])) {
        $0[$1] = self[$1].moved(from: old[$1], onto: new[$1])
      }
    }
    let entries = [new, self].flatMap { $0.array ?? [] }
    guard !entries.isEmpty, entries.allSatisfy({ name($0) != .null }) else { return self }
    var listed: Set<JSON> = []
    return .array(
      entries.map(name).filter { listed.insert($0).inserted }.map { key in
        let each = versions.map { $0.array?.first { name($0) == key } ?? .null }
        return each[0].moved(from: each[1], onto: each[2])
      }.filter { $0 != .null })
  }
}
