package import EaselModel

/// Does for a whole site what an operator would: it reads the findings, requests repairs, copies backups and calls for help.
///
/// It runs between the turns of the leading engine, in processes and in the soak alike. It alone writes alerts and the site's status.
package final class Supervisor {
  private let loop: EngineLoop
  private let store: any SiteStore
  private let executor: any SupervisorExecutor
  private let isTemporary: Bool
  private let hasStandby: () -> Bool
  private var alerts = AlertTracker()
  private var jobs = JobScheduler()
  private var startedAt: Timestamp?
  private var last: (at: Timestamp, version: Int64)?
  private var changesDeadline: Timestamp?

  /// - Parameters:
  ///   - isTemporary: whether its engine ends when it is idle.
  ///   - hasStandby: whether an engine that stays will then take over.
  package init(
    loop: EngineLoop, store: any SiteStore, executor: any SupervisorExecutor, isTemporary: Bool = false,
    hasStandby: @escaping () -> Bool = { false }
  ) {
    (self.loop, self.store, self.executor) = (loop, store, executor)
    (self.isTemporary, self.hasStandby) = (isTemporary, hasStandby)
  }

  /// When it has something to decide, in the site's time. A real site is also evaluated without news, as findings depend on the time.
  package var nextTime: Timestamp? {
    guard let site = loop.state.site, isSupervised || site.status.copies != nil, let last else { return nil }
    // A pass takes time for each object, so larger sites get fewer.
    let interval = 2 + Double(loop.state.clusters.count + loop.state.hosts.count / 10) / 500
    let pass = site.spec.simulation == nil || last.version != loop.version ? last.at.adding(seconds: interval) : nil
    return [pass, alerts.deadline, changesDeadline].compactMap(\.self).min()
  }

  private var isSupervised: Bool {
    loop.state.site?.spec.isSupervised == true || !loop.state.objects[Membership.self].isEmpty
  }

  /// When a job is due, in the executor's time.
  package var nextJobTime: Timestamp? { jobs.deadline }

  /// Whether an engine that has nothing else to do should stay for it.
  package func isBusy(at now: Timestamp) -> Bool {
    guard let spec = loop.state.site?.spec else { return false }
    return jobs.isRunning || (spec.notify != nil || spec.backupTargets != nil) && last?.version != loop.version
      || spec.notify != nil && alerts.deadline ?? .never <= now.adding(seconds: 60)
  }

  /// - Returns: whether it has written or started something.
  package func turn(at now: Timestamp) throws -> Bool {
    let results = executor.takeResults()
    if now < last?.at ?? .zero {
      // The clock was set back.
      (alerts, last, startedAt) = (AlertTracker(), nil, nil)
      jobs.forgetTimes()
    }
    let isPassDue = last == nil || nextTime ?? .never <= now || results.contains { !$0.found.isEmpty }
    guard isPassDue || !results.isEmpty || nextJobTime ?? .never <= executor.now,
      let before = loop.state.siteSnapshot(version: loop.version, epoch: loop.epoch, now: now)
    else { return false }
    // A fault that it has not watched itself may have ended and begun again, or the clock has jumped.
    let hasGap = last.map { before.site.spec.simulation == nil && now.seconds(since: $0.at) > 600 } ?? true
    if isPassDue { (last, startedAt) = ((now, loop.version), startedAt ?? now) }
    var site = before
    for result in results { jobs.take(result, into: &site, now: executor.now) }
    var intents: [Intent] = []
    if isPassDue, isSupervised {
      let findings = SiteFindings(site, freeBytes: executor.freeBytes)
      if hasGap { site.site.status.faultsSince = nil }
      site.site.status.faultsSince = Self.faultTimes(findings, in: site).nilIfEmpty
      let relies = site.site.spec.actsByItself || site.membership != nil && site.site.spec.simulation == nil
      site.site.status.needsEngine = isTemporary && relies && !site.clusters.isEmpty && !hasStandby() ? true : nil
      let kept = try alerts.update(findings, in: site) { try executor.redact(&$0, in: before) }
      // Sorting thousands of alerts again would be most of a pass.
      let known = site.objects[Alert.self]
      if kept.count != known.count || kept.contains(where: { known[$0.uid]?.status != $0.status }) {
        site.objects[Alert.self] = Objects(kept)
      }
      intents = automaticChanges(findings, in: &site)
    }
    let due = jobs.due(in: &site, now: executor.now, isTemporary: isTemporary)
    let hasWritten = try commit(site, replacing: before, intents)
    for job in due { executor.start(job, in: site) }
    return hasWritten || !due.isEmpty
  }

  /// During an operation, the faults that it does not repair keep their times.
  private static func faultTimes(_ findings: SiteFindings, in site: SiteSnapshot) -> [String: [String: Timestamp]] {
    var times: [String: [String: Timestamp]] = [:]
    for cluster in site.clusters {
      guard let faults = findings.faults[cluster.uid] else {
        let repaired = findings.operations[cluster.uid]?.spec.repair?.faults ?? []
        times[cluster.name] =
          site.site.status.faultsSince?[cluster.name]?.filter { !repaired.contains($0.key) }.nilIfEmpty
        continue
      }
      let schedule = RepairSchedule(cluster, machines: findings.machines[cluster.uid] ?? [], in: site)
      times[cluster.name] = schedule.times(of: faults).nilIfEmpty
    }
    return times
  }

  private func automaticChanges(_ findings: SiteFindings, in site: inout SiteSnapshot) -> [Intent] {
    let now = site.now
    var attempts = (site.site.status.attempts ?? [:]).mapValues {
      $0.filter { (0..<86_400).contains(now.seconds(since: $0)) }
    }.filter { !$1.isEmpty }
    site.site.status.attempts = attempts.nilIfEmpty
    // An engine that a diagnosis has started ends before this time.
    changesDeadline = (startedAt?.adding(seconds: AutomaticChanges.graceSeconds)).flatMap { $0 > now ? $0 : nil }
    guard changesDeadline == nil, site.site.restoredFrom == nil else { return [] }
    if site.clockDoubt == nil, now.seconds(since: site.site.status.activeAt ?? site.site.metadata.createdAt) > 86_400 {
      site.site.status.activeAt = now
    }
    var moved = jobs.found.filter { name, _ in site.hosts.first(named: name)?.status.phase == .notReady }
    for host in site.hosts where site.site.spec.automation.followAddresses {
      guard let address = host.successorAddress else { continue }
      moved[host.name] = host.spec
      moved[host.name]?.address = address
    }
    var changes = AutomaticChanges(site: site, findings: findings, presentSince: alerts.presentSince, moved: moved)
    let due = changes.due()
    for change in due { attempts[change.key, default: []].append(now) }
    (site.site.status.attempts, changesDeadline) = (attempts.nilIfEmpty, changes.deadline)
    return due.map(\.intent)
  }

  private func commit(_ site: SiteSnapshot, replacing before: SiteSnapshot, _ intents: [Intent]) throws -> Bool {
    let (old, new) = (before.objects[Alert.self], site.objects[Alert.self])
    let changed = new.filter { old.first($0.uid)?.status != $0.status }
    let gone = old.filter { new.first($0.uid) == nil }
    guard !changed.isEmpty || !gone.isEmpty || site.site.status != before.site.status else { return false }
    let notices = changed.filter { old.first($0.uid)?.isFiring != $0.isFiring }.map {
      Notice($0.isFiring ? .firing : .resolved, $0)
    }
    try store.write(epoch: loop.epoch) { writer in
      for alert in gone { try writer.delete(.alert, uid: alert.uid) }
      for alert in changed { try writer.put(alert, expecting: nil) }
      for case let alert? in notices.map(\.alert) { try writer.append(Self.event(of: alert, in: site)) }
      if site.site.status != before.site.status, var stored = try writer.object(Site.self, uid: site.site.uid) {
        // A request can be newer than this pass.
        let testsRequested = stored.status.testsRequested
        stored.status = site.site.status
        stored.status.testsRequested = testsRequested
        if stored.status.simulatedNow != nil { stored.status.simulatedNow = site.now }
        try writer.put(stored, expecting: nil)
      }
      var current = before
      // The engine forgets the operations that have ended, and a new one's number continues theirs.
      if !intents.isEmpty { current.operations = Objects(try writer.objects(Operation.self)) }
      for intent in intents {
        guard try current.catchUp(with: writer) else { break }
        // Somebody else was faster.
        do { try executor.submit(intent, to: current, in: writer) } catch let error as EaselError
          where error.category != .failed
        {}
      }
    }
    for notice in notices { executor.writeToJournal(notice, of: Notice.Origin(site)) }
    return true
  }

  private static func event(of alert: Alert, in site: SiteSnapshot) -> Event {
    let object =
      alert.spec.cluster.flatMap(site.clusters.first(named:)).map { ObjectReference($0) } ?? ObjectReference(site.site)
    return alert.isFiring
      ? Event(
        at: site.now, severity: .warning, reason: "AlertFiring", message: "\(alert.name): \(alert.spec.summary)",
        object: object)
      : Event(
        at: site.now, reason: "AlertResolved", message: "\(alert.name) is resolved: \(alert.spec.summary)",
        object: object)
  }
}

extension SiteSnapshot {
  /// Takes in what was written since, which costs far less than reading the site. False if the store no longer knows that.
  fileprivate mutating func catchUp(with reader: any StoreReader) throws -> Bool {
    let changes = try reader.changes(since: version)
    objects.apply(changes)
    (version, site) = (changes.version, objects[Site.self].first ?? site)
    return changes.complete
  }
}
