internal import EaselModel

/// What `Site.Automation` would request now, as a person would: the intents go through admission.
struct AutomaticChanges {
  /// How long the engine, a host or a finding must have been there. Much mends itself after a start.
  static let graceSeconds = 120.0
  /// After this, an automatic operation that does not move is aborted or retried.
  private static let stuckSeconds = 600.0
  /// The pauses between the attempts at one action. Their number limits the attempts of a day.
  fileprivate static let backoffSeconds = [300.0, 900, 2700, 8100]

  struct Change {
    /// What the attempts are counted by.
    let key: String
    let intent: Intent
  }

  let site: SiteSnapshot
  let findings: SiteFindings
  let presentSince: [String: Timestamp]
  /// Hosts that were verified at another address, by name.
  let moved: [String: Host.Spec]
  /// When there is more to do although nothing changes.
  private(set) var deadline: Timestamp?

  private var policy: Site.Automation { site.site.spec.automation }

  /// At most one for each cluster.
  mutating func due() -> [Change] {
    var candidates = [followAddresses(of: nil)]
    for cluster in site.clusters where cluster.spec.has(.hosts) && !cluster.isWatched {
      let own = findings.entriesOf[cluster.name] ?? []
      // Admission would refuse all else, and a large rollout has a thousand of these.
      if moved.isEmpty, findings.operations[cluster.uid]?.status.phase.isMoving == true {
        candidates.append(release(cluster, own))
        continue
      }
      let hosts = (findings.machines[cluster.uid] ?? []).compactMap { $0.host.flatMap { site.hosts.first($0.uid) } }
      // Leases end one after another, and a move depends on a poll after the last one.
      let isSteady = own.filter { [.hostDown, .noAccess, .addressChanged, .quorumLost].contains($0.finding.cause) }
        .allSatisfy { hasLasted($0, 30) }
      let hold = AutomationHold(cluster, machines: findings.machines[cluster.uid] ?? [], in: site)
      func unlessHeld(_ verb: Operation.Verb, _ changes: [Change]) -> [Change] {
        changes.isEmpty || hold.reason(against: verb) == nil ? changes : []
      }
      var changes = unlessHeld(.changeAddresses, isSteady ? followAddresses(of: cluster) : []) + release(cluster, own)
      // A host that keeps coming and going must not keep the cluster from its certificates.
      let lastReturn = hosts.compactMap { $0.status.conditions["Reachable"]?.since }.filter { $0 <= site.now }.sorted()
        .dropLast(hosts.count > 2 ? 1 : 0).last
      if hasPassed((lastReturn ?? .zero).adding(seconds: Self.graceSeconds)) {
        changes += unlessHeld(.renewCertificates, renewal(of: cluster, own))
        changes += repair(of: cluster)
        changes += unlessHeld(.replaceMachine, replacements(in: cluster, own))
      }
      candidates.append(changes)
    }
    return candidates.compactMap { changes in
      changes.first { hasPassed(site.nextAttempt(at: $0.key)) && isAdmitted($0.intent) }
    }
  }

  private mutating func hasPassed(_ time: Timestamp) -> Bool {
    if time > site.now { deadline = min(time, deadline ?? time) }
    return time <= site.now
  }

  private mutating func hasLasted(_ entry: SiteFindings.Entry, _ seconds: Double) -> Bool {
    hasPassed((presentSince[entry.fingerprint] ?? site.now).adding(seconds: seconds))
  }

  /// Whether admission accepts it, and it changes something.
  private func isAdmitted(_ intent: Intent) -> Bool {
    guard
      let admitted = try? Admission.admit(intent, as: .automation, in: site, now: site.now, newUID: { "automation" })
    else { return false }
    return admitted.submission.operation != nil
      || admitted.writes.of(Host.self).contains { site.hosts.first($0.uid)?.spec != $0.spec }
  }

  // MARK: Actions

  /// Free hosts go with every cluster, as they can have swapped their addresses with its members.
  private func followAddresses(of cluster: Cluster?) -> [Change] {
    guard policy.followAddresses else { return [] }
    var specs = moved.filter { name, _ in
      site.hosts.first(named: name).map { [nil, cluster?.name].contains($0.status.cluster) } ?? false
    }
    if let cluster, findings.operations[cluster.uid]?.status.phase.isMoving != true {
      // Their cluster has waited for other members, or their move has stopped.
      for machine in findings.machines[cluster.uid] ?? [] {
        guard let host = machine.host.flatMap({ site.hosts.first($0.uid) }), host.status.phase == .ready,
          specs[host.name] == nil
        else { continue }
        if host.spec.address != machine.address || machine.status.hasStaleAddress == true
          || machine.status.hasStaleEtcd == true
        {
          specs[host.name] = host.spec
        }
      }
    }
    guard specs.keys.contains(where: { site.hosts.first(named: $0)?.status.cluster == cluster?.name }) else {
      return []
    }
    return [
      Change(
        key: "address " + specs.map { "\($0)=\($1.address)" }.sorted().joined(separator: " "),
        intent: .changeAddresses(specs))
    ]
  }

  private mutating func renewal(of cluster: Cluster, _ entries: [SiteFindings.Entry]) -> [Change] {
    guard policy.renewCertificates, let end = cluster.renewableUntil, let observed = cluster.status.observed,
      hasPassed(end.adding(seconds: -Cluster.renewalSeconds.inWindow)), !site.isStale(site.observedAt(cluster)),
      !observed.isBlind,
      site.clockDoubt == nil, !entries.contains(where: { $0.finding.cause == .clockSkew }),
      !observed.certificates.contains(where: { $0.isAuthority && $0.expiresAt <= site.now })
    else { return [] }
    // Beside a failed member it would only wait for a quorum to spare.
    if end > site.now,
      !observed.apiHealthy
        || observed.etcd.contains(where: { $0.healthy && Quorum.objectionToRestarting($0.name, observed.etcd) != nil })
    {
      return []
    }
    let (key, intent) = ("\(cluster.name) renew", Intent.run(.renewCertificates, cluster: cluster.name))
    if !cluster.spec.maintenance.hasWindows || hasPassed(end.adding(seconds: -Cluster.renewalSeconds.urgent)) {
      return [Change(key: key, intent: intent)]
    }
    // It is requested only in the window, so that it does not hold the cluster until then.
    return hasPassed(cluster.spec.maintenance.nextStart(from: site.now, lasting: 600) ?? .never)
      ? [Change(key: key, intent: intent.at(.window))] : []
  }

  /// Admission chooses the faults that are due.
  private mutating func repair(of cluster: Cluster) -> [Change] {
    let schedule = RepairSchedule(cluster, machines: findings.machines[cluster.uid] ?? [], in: site)
    let due = (findings.faults[cluster.uid] ?? []).filter {
      if case .due(let time) = schedule.verdict(on: $0) { hasPassed(time) } else { false }
    }
    guard due.contains(where: { hasPassed(schedule.nextAttempt(at: $0)) }) else { return [] }
    return [Change(key: schedule.attemptKey(due), intent: .run(.repairCluster, cluster: cluster.name))]
  }

  private mutating func replacements(in cluster: Cluster, _ entries: [SiteFindings.Entry]) -> [Change] {
    entries.compactMap { entry in
      guard policy.replaceAfterMinutes > 0, let intent = entry.finding.replacement,
        hasLasted(entry, Double(policy.replaceAfterMinutes) * 60)
      else { return nil }
      return Change(key: "\(cluster.name) replace", intent: intent)
    }
  }

  /// An automatic operation that does not move would keep every other change out. Those of people are left to them.
  private mutating func release(_ cluster: Cluster, _ entries: [SiteFindings.Entry]) -> [Change] {
    guard let operation = findings.operations[cluster.uid], operation.spec.actor == Actor.automation.name,
      !operation.hasOpenControls
    else { return [] }
    let stuck = entries.first { [.operationStopped, .operationBlocked].contains($0.finding.cause) }
    let items = operation.status.steps.flatMap(\.items)
    if operation.abortedAt == nil, items.contains(where: { $0.state == .stopped && $0.stage == WorkflowStep.heldStage })
    {
      return [Change(key: "\(operation.name) abort", intent: .abort(operation: operation.name))]
    }
    guard operation.heldAt == .schedule || stuck.map({ hasLasted($0, Self.stuckSeconds) }) == true else { return [] }
    let name = operation.name
    let retry = Change(key: "\(name) retry", intent: .retry(operation: name, step: nil, item: nil))
    guard operation.abortedAt == nil else {
      return operation.stoppedItems.map {
        Change(key: "\(name) skip \($0.item)", intent: .skip(operation: name, step: $0.step, item: $0.item))
      } + [retry]
    }
    // An abort in the middle of a replacement or a move would leave the cluster with fewer members.
    let machines = findings.machines[cluster.uid] ?? []
    let isComplete =
      machines.count == cluster.spec.machineCount
      && machines.allSatisfy {
        $0.status.joinedAt != nil && $0.status.phase != .deleting && $0.status.hasStaleEtcd != true
      }
    let canAbort = isComplete || [.repairCluster, .renewCertificates].contains(operation.spec.verb)
    return [canAbort ? Change(key: "\(name) abort", intent: .abort(operation: name)) : retry]
  }
}

extension SiteSnapshot {
  /// When the automation may try an action again.
  func nextAttempt(at key: String) -> Timestamp {
    guard let times = site.status.attempts?[key], let first = times.first, let last = times.last else { return .zero }
    let pauses = AutomaticChanges.backoffSeconds
    return times.count > pauses.count ? first.adding(seconds: 86_400) : last.adding(seconds: pauses[times.count - 1])
  }
}

extension Finding {
  /// Of a dead host. The diagnosis advises it only with a quorum, and not for a host that its cluster still reaches.
  var replacement: Intent? {
    guard cause == .hostDown, let intent = remedies.first?.intent, case .run(.replaceMachine, _, _, _) = intent else {
      return nil
    }
    return intent
  }
}

extension Host {
  /// The address that a host has got in place of its own, if the site reaches it by a name, a tunnel or locally.
  ///
  /// It must be leased, or in the subnet of the old one: a host without a lease can still have the address of a bridge.
  var successorAddress: String? {
    guard status.phase == .ready, spec.transport == .local || spec.sshHost != nil, let inventory = status.inventory,
      !inventory.addresses.contains(spec.address), let old = IPAddress(spec.address), old.family == .v4, !old.isLoopback
    else { return nil }
    let all = inventory.interfaces.flatMap(\.addresses).compactMap { text in
      CIDR.canonical(of: text).map { (address: String(text.prefix { $0 != "/" }), subnet: $0) }
    }
    let near = all.filter { $0.subnet.contains(old) }.map(\.address)
    // kube-vip gives its address a lifetime too.
    let leased = all.filter { $0.subnet.length < 32 && inventory.leasedAddresses?.contains($0.address) == true }.map(
      \.address)
    return [near.filter(leased.contains), near, leased].first { $0.count == 1 }?.first
  }
}
