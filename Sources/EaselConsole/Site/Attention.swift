internal import EaselAgentProtocol
internal import EaselEngine
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// A problem that needs the user: reason, time, and the page to act on it.
struct Attention: Sendable, Hashable {
  enum Urgency: Int, Sendable, Comparable {
    case critical, warning, notice
    static func < (a: Urgency, b: Urgency) -> Bool { a.rawValue < b.rawValue }

    var mark: (text: String, style: Style) {
      switch self {
      case .critical: ("!! ", .critical)
      case .warning: ("!  ", .warning)
      case .notice: ("i  ", .info)
      }
    }
  }

  /// The page that Enter opens.
  enum Place: Sendable, Hashable {
    case cluster(String, tab: String)
    case host(String)
    /// The plan of its remedy.
    case finding(String, cluster: String)
    case operation(String)
    case pod(Pod, cluster: String)
    case engine
    case settings
    /// The form of a `Shortcut`.
    case shortcut(ActionID)
  }

  var urgency: Urgency
  /// The object's name.
  var subject: String
  var text: String
  var since: Timestamp?
  var place: Place
  /// A host that Easel can power on.
  var powersOn: String?

  /// The key to press.
  var key: String {
    if case .operation = place, urgency == .critical { return tr("r retry") }
    if case .host = place, powersOn != nil { return tr("P power on") }
    if case .pod = place { return tr("L logs") }
    return tr("Enter")
  }

  /// All problems, by urgency, then oldest first.
  static func list(_ site: SiteSnapshot, machines: (Cluster) -> [Machine]) -> [Attention] {
    var found = engine(site) + unattended(site)
    for operation in site.operations { found += self.operation(operation, site.tasks) }
    let troubled = Set(
      site.hosts.lazy.filter { $0.status.phase != .ready || Diagnosis.hasProblem($0) || runsOtherImage($0, in: site) }
        .compactMap(\.status.cluster))
    var explained: Set<String> = []
    for cluster in site.clusters {
      let findings =
        troubled.contains(cluster.name) || hasSymptoms(cluster, in: site)
        ? causes(of: cluster, machines(cluster), in: site) : []
      explained.formUnion(findings.flatMap(\.hosts))
      found += findings.map { Attention($0, of: cluster, in: site) }
      found += self.cluster(cluster, now: site.now, isExplained: findings.contains(where: \.explainsSymptoms))
    }
    for host in site.hosts where !explained.contains(host.name) || host.status.absence != nil {
      found += self.host(host)
    }
    for host in site.hosts {
      if host.status.inventory?.rebootRequired == true, host.status.absence == nil {
        found.append(
          Attention(urgency: .notice, subject: host.name, text: tr("reboot required"), place: .host(host.name)))
      }
      found += (host.appliance?.problems ?? []).map {
        Attention(urgency: .warning, subject: host.name, text: $0, place: .host(host.name))
      }
    }
    return found.sorted {
      ($0.urgency, $0.since ?? .zero, $0.subject, $0.text) < ($1.urgency, $1.since ?? .zero, $1.subject, $1.text)
    }
  }

  /// The failing pods, by cluster.
  static func pods(_ monitoring: Monitoring) -> [Attention] {
    monitoring.pods.sorted { $0.key < $1.key }.flatMap { cluster, summary in
      let rest = summary.total.failing - summary.failing.count
      let text = tr(rest, one: "\(rest) more pod fails", other: "\(rest) more pods fail")
      return summary.failing.map {
        Attention(
          urgency: .warning, subject: cluster, text: $0.summary, since: $0.unreadySince,
          place: .pod($0, cluster: cluster))
      }
        + (rest > 0
          ? [Attention(urgency: .warning, subject: cluster, text: text, place: .cluster(cluster, tab: "workloads"))]
          : [])
    }
  }

  private static func engine(_ site: SiteSnapshot) -> [Attention] {
    // Blocked and stopped operations show their own reason: an engine alone does not help them.
    let waiting = site.operations.filter(\.status.phase.isMoving)
    guard site.lacksEngine, !waiting.isEmpty else { return [] }
    let count = waiting.count
    let why = site.engineEnd?.gist.prefixed(": ") ?? ""
    let text = tr(
      count, one: "no engine is running\(why); \(count) operation is waiting",
      other: "no engine is running\(why); \(count) operations are waiting")
    return [Attention(urgency: .critical, subject: tr("engine"), text: text, since: nil, place: .engine)]
  }

  /// A leading engine of another build, possibly with other rules.
  static func engine(_ other: EngineLeader) -> Attention {
    let text =
      other.build.map { tr("the engine runs Easel \($0.description), this is \(other.siteBuild.description)") }
      ?? tr("the engine runs an older Easel, this is \(other.siteBuild.description)")
    return Attention(urgency: .notice, subject: tr("engine"), text: text, since: nil, place: .settings)
  }

  private static func operation(_ operation: Operation, _ tasks: Objects<DurableTask>) -> [Attention] {
    guard operation.status.phase == .stopped || operation.status.phase == .blocked else { return [] }
    let step = operation.currentStep
    let item = step?.items.first { $0.state == .stopped || $0.state == .blocked }
    let place = Place.operation(operation.name)
    // Counted from the end of the failed task.
    let ended = item?.task.flatMap { name in tasks.first(named: name)?.status.finishedAt }
    let since = ended ?? item?.startedAt ?? step?.startedAt ?? operation.status.startedAt
    switch operation.status.phase {
    case .stopped:
      let stopped =
        if let step, let item {
          tr("\(operation.name) stopped at \"\(step.title)\" on \(item.name)")
        } else if let step {
          tr("\(operation.name) stopped at \"\(step.title)\"")
        } else {
          tr("\(operation.name) stopped")
        }
      let why = [item?.message, step?.message, operation.status.message].compactMap { $0 }.first { !$0.isEmpty } ?? ""
      return [
        Attention(
          urgency: .critical, subject: operation.spec.target.name,
          text: stopped + why.prefixed(": "), since: since, place: place)
      ]
    case .blocked where operation.heldAt == .schedule:
      let text =
        operation.spec.schedule == .approval
        ? tr("\(operation.name) waits for approval") : "\(operation.name) \(item?.message ?? "")"
      return [Attention(urgency: .notice, subject: operation.spec.target.name, text: text, since: since, place: place)]
    case .blocked:
      let why = [operation.status.message, step?.message].compactMap { $0 }.first { !$0.isEmpty } ?? ""
      return [
        Attention(
          urgency: .warning, subject: operation.spec.target.name,
          text: tr("\(operation.name) is blocked") + why.prefixed(": "), since: since, place: place)
      ]
    default: return []
    }
  }

  /// - Parameter isExplained: whether findings name the causes of its bad conditions.
  private static func cluster(_ cluster: Cluster, now: Timestamp, isExplained: Bool) -> [Attention] {
    var found: [Attention] = []
    func add(_ urgency: Urgency, _ text: String, _ since: Timestamp?, _ tab: String) {
      found.append(
        Attention(
          urgency: urgency, subject: cluster.name, text: text, since: since, place: .cluster(cluster.name, tab: tab)))
    }
    let quorum = EtcdHealth(cluster.status.observed)
    let isAwayOnRequest = cluster.status.conditions["ControlPlaneReady"]?.reason == Condition.awayOnRequest
    // Do not report what a running operation is about to fix.
    if cluster.status.operation == nil, !isExplained {
      let bad = cluster.status.conditions.filter { $0.isBad && $0.type != "CertificatesValid" }
      // "Ready" only summarises the others.
      for condition in bad where condition.type != "Ready" || bad.count == 1 {
        // A worker that is offline on request is reported as a host.
        if condition.type == "WorkersReady", condition.reason == Condition.awayOnRequest { continue }
        // A requested absence is not a problem, but a cluster without fault tolerance is.
        let isUrgent = condition.reason != Condition.awayOnRequest || quorum.margin <= 0
        add(isUrgent ? .warning : .notice, "\(condition.type): \(condition.said)", condition.since, "overview")
      }
    }
    let wanted = cluster.spec.kubernetesVersion
    if cluster.status.operation == nil, let lowest = cluster.status.kubernetesVersion, lowest < wanted {
      add(.notice, tr("some nodes run \(lowest): upgrade to \(wanted) again to complete them"), nil, "nodes")
    }
    let planes = cluster.spec.controlPlane.replicas
    if planes > 1, planes % 2 == 0, cluster.status.operation == nil {
      let text = tr("\(planes) control planes tolerate no more failures than \(planes - 1): add or remove one")
      add(.notice, text, nil, "etcd")
    }
    guard let observed = cluster.status.observed else { return found }
    // An operation waits for its own add-ons and reports them itself.
    for addOn in cluster.status.operation == nil ? observed.addOns ?? [] : [] {
      // A healthy one has a message only if another controller keeps changing its objects.
      if addOn.phase == .healthy, !addOn.message.isEmpty {
        add(.warning, tr("add-on \(addOn.name): \(addOn.message)"), nil, "profile")
      }
      guard addOn.phase == .degraded || addOn.phase == .failed else { continue }
      let state = Words.word(addOn.phase)
      add(.warning, tr("add-on \(addOn.name) is \(state)") + addOn.message.prefixed(": "), nil, "profile")
    }
    func isSaid(_ type: String) -> Bool { isExplained || cluster.status.conditions[type]?.isBad == true }
    // Operations uncordon the nodes that they cordoned.
    let cordoned = cluster.status.operation == nil ? observed.nodes.filter { $0.cordoned && $0.ready }.map(\.name) : []
    if let first = cordoned.first {
      let (count, names) = (
        cordoned.count, cordoned.prefix(4).joined(separator: ", ") + (cordoned.count > 4 ? ", ..." : "")
      )
      add(
        .notice,
        tr(
          count, one: "node \(first) is cordoned: no new pods are scheduled on it",
          other: "\(count) nodes are cordoned, no new pods are scheduled on them: \(names)"), nil, "nodes")
    }
    if !observed.apiHealthy, cluster.status.operation == nil, !isSaid("APIServing") {
      add(
        .critical, tr("the API does not respond") + observed.message.prefixed(": "), cluster.status.observedAt,
        "overview")
    }
    for member in isSaid("EtcdQuorum") || isAwayOnRequest ? [] : quorum.unhealthy {
      let text = tr("etcd member \(member.name) is down; \(quorum.sentence)")
      add(quorum.margin < 0 ? .critical : .warning, text, nil, "etcd")
    }
    if let first = observed.certificates.min(by: { $0.expiresAt < $1.expiresAt }) {
      let life = CertificateLife(first, at: now)
      let (days, name, node) = (life.days, first.name, first.node)
      if life.hasEnded {
        if !isExplained {
          add(.critical, tr("certificate \(name) on \(node) has expired"), first.expiresAt, "certificates")
        }
      } else if life.isShort {
        let text = tr(
          days, one: "certificate \(name) on \(node) expires in \(days) day",
          other: "certificate \(name) on \(node) expires in \(days) days")
        add(days <= 7 ? .warning : .notice, text, nil, "certificates")
      }
    }
    return found
  }

  private static func host(_ host: Host) -> [Attention] {
    let status = host.status
    // A requested absence is not a problem, but a member that stays off is missing until it is powered on.
    if let absence = status.absence {
      guard absence.isOff, status.phase != .ready, let cluster = status.cluster else { return [] }
      return [
        Attention(
          urgency: .notice, subject: host.name, text: tr("host is shut down (member of \(cluster))"),
          since: absence.since, place: .host(host.name), powersOn: host.canBePoweredOn ? host.name : nil)
      ]
    }
    // For members, the cluster reports it once for all hosts.
    if status.cluster == nil, let owned = status.conditions[Host.owned], owned.status == .no {
      return [
        Attention(
          urgency: .warning, subject: host.name, text: tr("host belongs to another site: \(owned.message)"),
          since: owned.since, place: .host(host.name))
      ]
    }
    if let fence = status.fence, fence.isServing == true, status.phase == .ready {
      let text = tr("runs a second cluster beside \(fence.cluster.name): see its diagnosis")
      return [
        Attention(urgency: .critical, subject: host.name, text: text, since: fence.since, place: .host(host.name))
      ]
    }
    if let owner = status.leftover, status.phase == .ready {
      let text =
        status.fence == nil
        ? tr("belongs to cluster \(owner) of another site: adopt the cluster, or reset the host")
        : tr("has the data of an old member: reset the host")
      let since = status.conditions["Clean"]?.since
      return [Attention(urgency: .notice, subject: host.name, text: text, since: since, place: .host(host.name))]
    }
    guard status.phase != .ready else { return [] }
    let urgency: Urgency = status.cluster == nil ? .notice : .warning
    let bad = status.conditions.first { $0.isBad }
    let isHeard = status.phase == .notReady
    let text =
      if let cluster = status.cluster {
        isHeard ? tr("host not ready (member of \(cluster))") : tr("host not seen yet (member of \(cluster))")
      } else {
        isHeard ? tr("host not ready") : tr("host not seen yet")
      }
    return [
      Attention(
        urgency: urgency, subject: host.name, text: text + (bad.map { ": \($0.said)" } ?? ""),
        since: bad?.since ?? status.lastSeen, place: .host(host.name))
    ]
  }
}

extension String {
  func prefixed(_ prefix: String) -> String { isEmpty ? "" : prefix + self }
}

extension EngineEnd {
  /// The cause in one line, without context and consequences.
  fileprivate var gist: String {
    let first = cause.split(separator: ";").first.map(String.init) ?? cause
    return first.split(separator: ": ").last.map(String.init) ?? first
  }
}
