internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

extension Condition {
  /// Whether the condition reports a problem. Most types describe the good state, some a problem.
  var isBad: Bool {
    switch status {
    case .yes: namesTrouble
    // What a cluster cannot have is no fault of it.
    case .no: !namesTrouble && reason != "NotSupported"
    case .unknown: false
    }
  }

  private static let troubles = [
    "Pressure", "Degraded", "Failed", "Failing", "Drift", "Expiring", "Expired", "Stalled", "Unreachable", "Paused",
    "Deleting", "ScalingUp", "ScalingDown", "Remediating", "RollingOut", "Updating",
  ].map { Array($0.utf8) }

  // Compares bytes for speed: called for every condition after each change.
  private var namesTrouble: Bool {
    let end = type.utf8.reversed()
    return Self.troubles.contains { end.starts(with: $0.reversed()) }
  }

  /// The message, or the reason in words.
  var said: String {
    guard message.isEmpty else { return Words.prose(message) }
    return reason == "Answers" ? tr("responds") : reason == "NoAnswer" ? tr("no response") : Words.reason(reason)
  }

  /// The status as a word next to the type.
  var word: String {
    switch status {
    case .yes: tr("yes")
    case .no: tr("no")
    case .unknown: tr("unknown")
    }
  }

  var style: Style { isBad ? .warning : status == .unknown ? .muted : .ok }
}

/// The quorum of the etcd members.
struct EtcdHealth: Sendable {
  let members: [ClusterObservation.EtcdMember]
  /// False if no member could say whether there is a quorum.
  let isKnown: Bool

  init(_ observed: ClusterObservation?) {
    members = observed?.etcd ?? []
    isKnown = observed?.hasQuorum != nil || !members.contains { $0.observedAt != nil }
  }

  var voters: Int { members.filter(\.voting).count }
  var healthy: Int { members.filter { $0.voting && $0.healthy }.count }
  var unhealthy: [ClusterObservation.EtcdMember] { members.filter { !$0.healthy } }
  /// The votes needed: a majority.
  var needed: Int { voters / 2 + 1 }
  /// How many more voters may fail; below 0 if quorum is lost.
  var margin: Int { healthy - needed }

  var style: Style {
    !isKnown ? .stale : unhealthy.isEmpty ? .ok : healthy < voters && margin <= 0 ? .critical : .warning
  }

  var sentence: String {
    switch margin {
    case _ where !isKnown: tr("unknown: no member could be asked")
    case ..<0: tr("quorum is lost: \(healthy) of \(voters) members are healthy, \(needed) are needed")
    case 0 where voters <= 1: tr("a single member: its loss stops the cluster")
    case 0: tr("no further member may fail")
    default: tr(margin, one: "tolerates the loss of \(margin) member", other: "tolerates the loss of \(margin) members")
    }
  }
}

extension ClusterObservation.EtcdMember {
  var roleWord: String { leader ? tr("leader") : voting ? tr("voter") : tr("learner") }

  /// A member that the latest poll could not ask is not known to be down.
  var healthPhrase: (text: String, style: Style) {
    if observedAt != nil { return (tr("unknown"), .stale) }
    if let alarm = alarms?.first { return (alarm, .critical) }
    return healthy ? (tr("healthy"), .ok) : (tr("DOWN"), .critical)
  }
}

/// The remaining validity of a certificate.
struct CertificateLife: Sendable {
  /// Whole days; below 0 if it has expired.
  let days: Int

  init(_ certificate: ClusterObservation.Certificate, at now: Timestamp) {
    days = Int((certificate.expiresAt.seconds(since: now) / 86_400).rounded(.down))
  }

  var hasEnded: Bool { days < 0 }
  /// Whether it expires soon.
  var isShort: Bool { days <= 60 }
  var words: String { hasEnded ? tr("EXPIRED") : tr(days, one: "\(days) day", other: "\(days) days") }
  var style: Style { hasEnded ? .critical : isShort ? .warning : .ok }
}

extension Cluster {
  /// The phase, or the main problem, for lists.
  var statusPhrase: (text: String, style: Style) {
    let bad = status.conditions.filter(\.isBad)
    switch status.phase {
    case .unknown where status.conditions["APIServing"]?.reason == "NotObserved":
      return (tr("No response"), .critical)
    case .unknown: return (tr("Unknown"), .stale)
    case .running, .failed:
      if status.observed?.isBlind == true { return (tr("No response"), .critical) }
      if status.observed?.hasQuorum == false { return (tr("Quorum lost"), .critical) }
      if status.observed?.alarms.isEmpty == false { return (tr("etcd alarm"), .critical) }
      if let observed = status.observed, !observed.apiHealthy { return (tr("API down"), .critical) }
      if EtcdHealth(status.observed).unhealthy.isEmpty == false {
        return (tr("etcd degraded"), EtcdHealth(status.observed).margin > 0 ? .warning : .critical)
      }
      if !bad.isEmpty || status.phase == .failed { return (tr("Degraded"), .warning) }
      return isPaused ? (tr("Paused"), .info) : (isWatched ? tr("Watched") : tr("Running"), .ok)
    default: return (Words.word(status.phase), .info)
    }
  }

  /// `3/3`, coloured by whether all are ready.
  func ready(_ role: Machine.Role) -> (text: String, style: Style) {
    let (is_, wanted) =
      role == .worker ? (status.workersReady, workersWanted) : (status.controlPlaneReady, spec.controlPlane.replicas)
    // Without the API, nobody knows which nodes are ready.
    if status.observed?.apiHealthy == false, wanted > 0 { return ("?/\(wanted)", .stale) }
    return ("\(is_)/\(wanted)", is_ == wanted ? .ok : status.operation == nil ? .warning : .info)
  }
}

extension Host {
  /// The state of the host; cordoned nodes are marked.
  ///
  /// - Parameter isCordoned: whether the node is cordoned.
  func statusPhrase(isCordoned: Bool) -> (text: String, style: Style) {
    if let absence = status.absence, status.phase != .ready {
      return absence.reason == "Rebooting"
        ? (tr("Rebooting"), .info) : absence.isOff ? (tr("Shut down"), .warning) : (tr("Shutting down"), .info)
    }
    if spec.maintenance { return (isCordoned ? tr("Maintenance, cordoned") : tr("Maintenance"), .info) }
    switch status.phase {
    case .ready where !isCordoned && status.inventory?.rebootRequired == true: return (tr("Reboot required"), .info)
    case .ready: return isCordoned ? (tr("Ready, cordoned"), .info) : (tr("Ready"), .ok)
    case .notReady: return (tr("Not ready"), status.cluster == nil ? .warning : .critical)
    case .unknown: return (tr("Unknown"), .muted)
    }
  }

  /// Whether it was shut down on request.
  var isOff: Bool { status.absence?.isOff == true && status.phase != .ready }
  /// Whether Easel can power it on; only simulated hosts.
  var canBePoweredOn: Bool {
    spec.transport == .simulated && (isOff || status.phase == .notReady && status.absence == nil)
  }

  /// The used share of the fullest disk, 0...1.
  var fullestDisk: Double? { status.inventory?.fullestDisk }
}

extension Operation.Phase {
  var style: Style {
    switch self {
    case .pending, .running: .info
    case .blocked: .warning
    case .stopped, .failed: .critical
    case .succeeded: .ok
    case .aborted: .muted
    }
  }
}

extension Operation.StepState {
  var style: Style {
    switch self {
    case .waiting: .muted
    case .doing: .info
    case .blocked: .warning
    case .stopped: .critical
    case .done: .ok
    case .skipped: .muted
    }
  }

  /// A word of at most seven letters for the tree.
  var word: String {
    switch self {
    case .waiting: tr("pending")
    case .doing: tr("running")
    case .blocked: tr("blocked")
    case .stopped: tr("STOPPED")
    case .done: tr("done")
    case .skipped: tr("skipped")
    }
  }
}

extension SiteView {
  /// The state of a cluster. A critical finding is not hidden behind the phase of an operation.
  func status(of cluster: Cluster) -> Span {
    let word = cluster.status.phase.word(during: cluster.status.operation.flatMap(operation))
    if word == "Stopped" { return Span(tr("Stopped"), .critical) }
    let phrase = word == "Restoring" ? (text: tr("Restoring"), style: .info) : cluster.statusPhrase
    let isCritical = attention.prefix { $0.severity == .critical }.contains { $0.entry?.cluster?.uid == cluster.uid }
    return Span(phrase.text, isCritical ? .critical : phrase.style)
  }

  func statusPhrase(of host: Host) -> (text: String, style: Style) {
    snapshot.current(host).statusPhrase(isCordoned: isCordoned(host))
  }
}

extension Machine {
  /// The state of the agent; it is not running on a host that is off.
  func statusPhrase(on host: Host?) -> (text: String, style: Style) {
    if status.phase == .running, let host, host.status.phase != .ready { return host.statusPhrase(isCordoned: false) }
    return (Words.word(status.phase), status.phase.style)
  }
}

extension Machine.Phase {
  var style: Style {
    switch self {
    case .running: .ok
    case .failed: .critical
    default: .info
    }
  }
}
