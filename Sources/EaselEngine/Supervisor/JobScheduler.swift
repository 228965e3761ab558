internal import EaselModel

/// Decides when the supervisor's jobs run, and takes their results into the site's status and its alerts.
struct JobScheduler {
  private static let repeatSeconds = 60.0
  private static let copyRetrySeconds = 900.0
  /// An hour more than a day, so that the daily backup comes first.
  private static let copyIntervalSeconds = 90_000.0
  private static let copied = "BackupCopied"

  /// By the names of jobs.
  private var running: [String: (since: Timestamp, site: Site, version: Int64)] = [:]
  private var history: [String: (endedAt: Timestamp, seconds: Double, failures: Int)] = [:]
  /// The hosts of the last search, each with its address and the time since which it is silent.
  private var searched: Set<String> = []
  /// The hosts that it has found, by name.
  private(set) var found: [String: Host.Spec] = [:]
  private(set) var deadline: Timestamp?
  /// What the site was like when its last sync started.
  private var synced: [String] = []

  var isRunning: Bool { !running.isEmpty }

  mutating func forgetTimes() { history = [:] }

  mutating func take(_ result: SupervisorJob.Result, into site: inout SiteSnapshot, now: Timestamp) {
    let name = result.job.name
    guard let start = running.removeValue(forKey: name) else { return }
    var hasFailed = result.error != nil
    switch result.job {
    case .notify(let receiver, let notices):
      for notice in notices.prefix(result.delivered) {
        guard var alert = notice.alert.flatMap({ site.objects[Alert.self].first($0.uid) }) else { continue }
        alert.status.delivered[receiver.description] = notice.kind == .resolved ? .resolved : .firing
        site.objects[Alert.self].put(alert)
      }
    case .copy:
      var copies = site.site.status.copies ?? [:]
      for (target, new) in result.copies {
        var copy = new.error == nil ? new : copies[target] ?? new
        (copy.attemptedAt, copy.generation, copy.error) = (now, start.site.metadata.generation, new.error)
        if new.error == nil { (copy.copiedAt, copy.storeVersion) = (start.since, start.version) }
        copies[target] = copy
      }
      site.site.status.copies = copies
    // While its hosts stay silent, it has not helped.
    case .search: (found, hasFailed) = (result.found, true)
    case .test(let number): site.site.status.lastTest = result.test ?? Site.NotificationTest(number: number)
    case .heartbeat, .writeMetrics, .syncFleet: break
    }
    var errors = site.site.status.deliveryErrors ?? [:]
    // The first one stays, as the texts contain times.
    errors[name] = result.error.map { errors[name] ?? $0 }
    site.site.status.deliveryErrors = errors
    history[name] = (now, now.seconds(since: start.since), hasFailed ? (history[name]?.failures ?? 0) + 1 : 0)
  }

  /// The jobs to start now. Also drops the status of what is no longer configured.
  mutating func due(in site: inout SiteSnapshot, now: Timestamp, isTemporary: Bool) -> [SupervisorJob] {
    let spec = site.site.spec
    var planned: [(job: SupervisorJob, at: Timestamp)] = []
    let periodic =
      (spec.heartbeat ?? []).map(SupervisorJob.heartbeat)
      + [spec.metricsFile.map(SupervisorJob.writeMetrics)].compactMap(\.self)
    planned += periodic.map { ($0, time(of: $0, after: Self.repeatSeconds)) }
    planned += (spec.notify ?? []).map { notification(of: $0, site.objects[Alert.self]) }
    if let number = site.site.status.testsRequested, number != site.site.status.lastTest?.number {
      planned.append((.test(number: number), .zero))
    }
    if site.site.restoredFrom == nil { planned += copy(of: site, now: now) + search(in: site) }
    if !isTemporary { planned += sync(of: site) }
    let names = Set(planned.map(\.job.name))
    site.site.status.deliveryErrors = site.site.status.deliveryErrors?.filter { names.contains($0.key) }.nilIfEmpty
    summarizeCopies(of: &site.site, at: site.now)
    planned.removeAll { running[$0.job.name] != nil }
    deadline = planned.map(\.at).filter { $0 > now }.min()
    return planned.filter { $0.at <= now }.map { job, _ in
      running[job.name] = (now, site.site, site.version)
      if case .syncFleet = job { synced = Self.outline(of: site) }
      return job
    }
  }

  private func time(of job: SupervisorJob, after seconds: Double) -> Timestamp {
    history[job.name]?.endedAt.adding(seconds: seconds) ?? .zero
  }

  /// The pause doubles with each failure.
  private func retryTime(of job: SupervisorJob, pauses: ClosedRange<Double>) -> Timestamp {
    guard let failures = history[job.name]?.failures, failures > 0 else { return .zero }
    return time(of: job, after: min(pauses.upperBound, pauses.lowerBound * Double(1 << min(failures - 1, 20))))
  }

  /// Alertmanager forgets its alerts at a restart, so its clients repeat them.
  private func notification(of receiver: Receiver, _ alerts: Objects<Alert>) -> (SupervisorJob, Timestamp) {
    if case let backlog = Notice.backlog(of: receiver, in: alerts), !backlog.isEmpty {
      let job = SupervisorJob.notify(receiver, Array(backlog.prefix(50)))
      return (job, retryTime(of: job, pauses: 5...300))
    }
    let firing = receiver.kind == .alertmanager ? alerts.filter(\.isFiring).map { Notice(.firing, $0) } : []
    let job = SupervisorJob.notify(receiver, firing)
    return (job, firing.isEmpty ? .never : time(of: job, after: Self.repeatSeconds))
  }

  private func copy(of site: SiteSnapshot, now: Timestamp) -> [(job: SupervisorJob, at: Timestamp)] {
    guard let targets = site.site.spec.backupTargets else { return [] }
    let times = targets.map { target -> Timestamp in
      guard let copy = site.site.status.copies?["\(target)"], copy.generation == site.site.metadata.generation,
        copy.attemptedAt <= now
      else { return .zero }
      if copy.error != nil {
        // A target that has taken a volume since works again.
        let works =
          !site.isMoving
          && site.objects[VolumeBackup.self].contains {
            $0.spec.takenAt > copy.attemptedAt && $0.spec.takenAt <= now && $0.status.targets.contains("\(target)")
          }
        return works ? .zero : copy.attemptedAt.adding(seconds: Self.copyRetrySeconds)
      }
      // The end of an operation is worth waiting for, and its hosts are busy.
      return !site.isMoving && !site.isSavingVolumes && site.hasBackupsToCopy(after: copy.storeVersion ?? 0)
        ? .zero : copy.attemptedAt.adding(seconds: Self.copyIntervalSeconds)
    }
    let job = SupervisorJob.copy(zip(targets, times).filter { $1 <= now }.map(\.0))
    // Long copies take at most a tenth of the time.
    let seconds = history[job.name]?.seconds ?? 0
    return [(job, max(times.min() ?? .never, time(of: job, after: seconds < 60 ? 0 : 9 * seconds)))]
  }

  private mutating func search(in site: SiteSnapshot) -> [(job: SupervisorJob, at: Timestamp)] {
    guard site.site.spec.automation.followAddresses else { return [] }
    let silent = site.hosts.filter {
      $0.status.phase == .notReady && $0.status.lastSeen != nil && $0.spec.transport != .local && $0.spec.tunnel == nil
    }
    let job = SupervisorJob.search(silent)
    found = found.filter { name, spec in silent.contains { $0.name == name && $0.spec != spec } }
    let current = Set(
      silent.map { "\($0.name) \($0.spec.address) \($0.status.conditions["Reachable"]?.since ?? .zero)" })
    if !current.isSubset(of: searched) { history[job.name]?.failures = 1 }
    searched = current
    return silent.isEmpty ? [] : [(job, retryTime(of: job, pauses: 20...1800))]
  }

  private func sync(of site: SiteSnapshot) -> [(job: SupervisorJob, at: Timestamp)] {
    guard let membership = site.membership else { return [] }
    // Each site has a period of its own, so that those which start together after a power cut drift apart.
    let share = 0.8 + Double(site.site.uid.text.utf8.reduce(0) { ($0 * 31 + Int($1)) % 200 }) / 1000
    let seconds = Self.outline(of: site) == synced ? Double(membership.status.syncSeconds) * share : 10
    return [(.syncFleet, time(of: .syncFleet, after: seconds))]
  }

  /// A change of this is reported to the fleet without waiting for the next sync.
  private static func outline(of site: SiteSnapshot) -> [String] {
    let clusters = site.clusters.map {
      "\($0.uid) \($0.metadata.generation) \($0.status.conditions.map(\.status.rawValue).joined())"
    }
    let operations = site.operations.filter { !$0.status.phase.isFinal }.map {
      "\($0.name) \($0.status.phase.rawValue)"
    }
    return clusters + operations + site.objects[Alert.self].filter(\.isFiring).map(\.name)
      + ["\(site.site.metadata.generation) \(site.membership?.metadata.generation ?? 0)"]
  }

  private func summarizeCopies(of site: inout Site, at now: Timestamp) {
    let targets = (site.spec.backupTargets ?? []).map(\.description)
    site.status.copies = site.status.copies?.filter { targets.contains($0.key) }.nilIfEmpty
    guard let copies = site.status.copies?.sorted(by: { $0.key < $1.key }) else {
      return site.status.conditions.removeAll { $0.type == Self.copied }
    }
    let isGood = copies.allSatisfy { $0.value.error == nil }
    let words = copies.map {
      "\($0): \($1.error.map { "\($0); " } ?? "")\($1.ageText)\($1.isOnSiteDisk == true ? ", on the site's own disk" : "")"
    }
    site.status.conditions.set(
      Self.copied, isGood ? .yes : .no, reason: isGood ? "Copied" : "CopyFailed",
      message: words.joined(separator: "; "), at: now)
  }
}

extension Collection {
  var nilIfEmpty: Self? { isEmpty ? nil : self }
}

extension SiteSnapshot {
  fileprivate var isSavingVolumes: Bool {
    objects[DurableTask.self].contains { $0.spec.reconciler == VolumeSchedule.name && !$0.status.state.isFinal }
  }

  /// A copy holds the snapshots of all clusters, so one for each scheduled backup would grow with the square of their number.
  fileprivate func hasBackupsToCopy(after version: Int64) -> Bool {
    let new = objects[Backup.self].filter { $0.metadata.resourceVersion > version }.map(\.spec)
    // Without a copy, the loss of the site would lose the record of a volume's backup.
    let volumes = objects[VolumeBackup.self].filter { $0.metadata.resourceVersion > version }.map(\.spec.cluster.name)
    return new.contains { $0.isScheduled != true && $0.isPrecaution != true }
      || 2 * Set(new.map(\.cluster) + volumes).count >= max(1, clusters.count)
  }
}
