internal import EaselEngine
internal import EaselModel
internal import EaselPlans
internal import EaselSimulation
internal import EaselSiteAPI
internal import EaselTerminal

/// A snapshot with indexes for the screens. Created outside the UI thread; immutable.
struct SiteView: Sendable {
  /// What the site reports beside its objects.
  struct Details: Equatable {
    var user: SiteUser?
    var leader: EngineLeader?
    var content: StoredVersions? { didSet { content?.adoptVersionTable() } }
    /// Why it is a read-only copy.
    var writeError: EaselError?
    var monitoring = Monitoring()
  }

  private(set) var snapshot: SiteSnapshot
  var details = Details() {
    didSet { attention = (findings + Attention.list(details, siteName: siteName)).sorted { $0.severity < $1.severity } }
  }
  /// Newest first; at most `SiteFeed.keptEvents`.
  let events: [EaselModel.Event]
  /// Newest first.
  let audit: [AuditRecord]
  /// The problems, most urgent first.
  private(set) var attention: [Attention]
  /// Those of the engine.
  private let findings: [Attention]
  /// The capacity of the hosts, and how much of it is in clusters.
  let capacity: HostCapacity
  private let busyHosts: Set<UID>
  /// The hosts with cordoned nodes.
  private let cordonedHosts: Set<UID>
  /// The clusters with the certificates that expire first, each with its first; at most five.
  let certificates: [(cluster: String, certificate: ClusterObservation.Certificate)]
  /// The unfinished operations, oldest first.
  let unfinished: [Operation]
  /// The durations of earlier operations of the same kinds as the unfinished ones.
  let learnt: [Operation.Verb: LearntTimes]
  /// The expected durations of operations confirmed here, and their progress; see `ConsoleApp`.
  var plans: [String: [PlanPreview.Timing]] = [:]
  var reached: [String: Double] = [:]
  /// Their indices in the snapshot.
  private let machinesByCluster: [UID: [Int]]

  /// - Parameter last: an earlier view; parts based on unchanged lists are reused.
  init(
    _ snapshot: SiteSnapshot, events: [EaselModel.Event] = [], audit: [AuditRecord] = [], after last: SiteView? = nil
  ) {
    self.snapshot = snapshot
    self.events = events
    self.audit = audit
    let old = last?.snapshot
    let sameHosts = old?.hosts.isSame(as: snapshot.hosts) == true
    let sameMachines = old?.machines.isSame(as: snapshot.machines) == true
    let sameClusters = old?.clusters.isSame(as: snapshot.clusters) == true
    if let last, sameMachines {
      machinesByCluster = last.machinesByCluster
    } else {
      let list = snapshot.machines
      machinesByCluster = Dictionary(grouping: list.indices) { list[$0].spec.cluster.uid }
    }
    if let last, sameMachines, sameClusters {
      cordonedHosts = last.cordonedHosts
    } else {
      cordonedHosts = Self.cordoned(snapshot, machinesByCluster)
    }
    busyHosts = snapshot.busyHosts
    if let last, sameHosts, last.busyHosts == busyHosts, last.cordonedHosts == cordonedHosts {
      capacity = last.capacity
    } else {
      capacity = HostCapacity(snapshot.hosts, busy: busyHosts, cordoned: cordonedHosts)
    }
    if let last, sameClusters {
      certificates = last.certificates
    } else {
      certificates = Self.endingFirst(snapshot.clusters)
    }
    if let last, last.snapshot.operations.isSame(as: snapshot.operations) {
      learnt = last.learnt
      unfinished = last.unfinished
    } else {
      unfinished = snapshot.operations.filter { !$0.status.phase.isFinal }.sorted {
        $0.spec.requestedAt < $1.spec.requestedAt
      }
      let verbs = Set(unfinished.map(\.spec.verb))
      learnt = Dictionary(uniqueKeysWithValues: verbs.map { ($0, LearntTimes($0, in: snapshot.operations)) })
    }
    findings = Attention.list(snapshot)
    attention = findings
  }

  private static func cordoned(_ snapshot: SiteSnapshot, _ machines: [UID: [Int]]) -> Set<UID> {
    var hosts: Set<UID> = []
    let all = snapshot.machines
    for cluster in snapshot.clusters {
      let nodes = Set((cluster.status.observed?.nodes ?? []).lazy.filter(\.cordoned).map(\.name))
      if nodes.isEmpty { continue }
      for machine in (machines[cluster.uid] ?? []).map({ all[$0] }) {
        if nodes.contains(machine.spec.nodeName), let host = machine.host { hosts.insert(host.uid) }
      }
    }
    return hosts
  }

  private static func endingFirst(
    _ clusters: Objects<Cluster>
  ) -> [(cluster: String, certificate: ClusterObservation.Certificate)] {
    let first = clusters.compactMap { cluster in
      cluster.status.observed?.certificates.min { $0.expiresAt < $1.expiresAt }.map { (cluster.name, $0) }
    }
    return Array(first.sorted { ($0.1.expiresAt, $0.0) < ($1.1.expiresAt, $1.0) }.prefix(5))
  }

  /// The same site at a later time; nothing is recomputed.
  func at(_ snapshot: SiteSnapshot) -> SiteView {
    var view = self
    view.snapshot = snapshot
    return view
  }

  /// The leading engine, if it has another build than the site's program.
  var otherBuild: EngineLeader? { details.leader.flatMap { $0.build == $0.siteBuild ? nil : $0 } }
  var copyNotice: String? {
    details.writeError.map {
      $0.is(.diskFull)
        ? tr("the state disk is full: this is a read-only copy") : tr("the state disk is read-only: this is a copy")
    }
  }
  var now: Timestamp { snapshot.now }
  var siteName: String { snapshot.site.name }
  var isSimulated: Bool { snapshot.site.spec.simulation != nil }

  /// Whether a host's node is cordoned.
  func isCordoned(_ host: Host) -> Bool { cordonedHosts.contains(host.uid) }

  /// Whether the node is cordoned; nil if that may have changed since the last observation.
  func isSurelyCordoned(_ host: Host) -> Bool? {
    guard let cluster = host.status.cluster.flatMap(cluster), let seen = snapshot.observedAt(cluster),
      cluster.status.operation == nil
    else { return nil }
    let last = snapshot.tasks.lazy.filter { task in
      [.cordon, .uncordon, .drain].contains(task.spec.verb) && task.spec.scope == cluster.uid
        && (task.spec.item == host.status.machine || task.spec.item == host.name)
    }.compactMap(\.status.finishedAt).max()
    return last.map { $0 > seen } == true ? nil : isCordoned(host)
  }

  func host(_ name: String) -> Host? { snapshot.hosts.first(named: name) }
  func cluster(_ name: String) -> Cluster? { snapshot.clusters.first(named: name) }
  func operation(_ name: String) -> Operation? { snapshot.operations.first(named: name) }
  func task(_ name: String) -> DurableTask? { snapshot.tasks.first(named: name) }
  func machine(_ name: String) -> Machine? { snapshot.machines.first(named: name) }

  /// The members of a cluster, control plane first, by name.
  func machines(of cluster: Cluster) -> [Machine] {
    let members = (machinesByCluster[cluster.uid] ?? []).map { snapshot.machines[$0] }
    return members.sorted { a, b in
      a.isControlPlane == b.isControlPlane ? NaturalOrder.precedes(a.name, b.name) : a.isControlPlane
    }
  }

  /// The role of a host in its cluster; empty if it is free.
  func role(of host: Host) -> String {
    guard let name = host.status.machine, let machine = snapshot.machines.first(named: name) else {
      return ""
    }
    let spec = machine.spec
    return spec.pool ?? Words.word(spec.role)
  }

  /// The operations on a cluster or host, newest first.
  func operations(on target: UID) -> [Operation] {
    snapshot.operations.filter { $0.spec.target.uid == target || $0.spec.subject?.uid == target }
      .sorted { $0.spec.requestedAt > $1.spec.requestedAt }
  }

  /// The events of an object, newest first.
  func events(about name: String, kind: Kind) -> [EaselModel.Event] {
    let names = Set(operations(onNamed: name).map(\.name))
    return events.filter { event in
      event.object.kind == kind && event.object.name == name || event.operation.map(names.contains) == true
    }
  }

  private func operations(onNamed name: String) -> [Operation] {
    snapshot.operations.filter { $0.spec.target.name == name || $0.spec.subject?.name == name }
  }

  /// The profile of a cluster.
  func profile(_ reference: Cluster.ProfileReference) -> Profile? {
    snapshot.profiles.first(reference)
  }

  /// A cluster's profile with its add-on profiles.
  func profile(of spec: Cluster.Spec) -> Profile? { snapshot.profiles.composed(for: spec) }
}
