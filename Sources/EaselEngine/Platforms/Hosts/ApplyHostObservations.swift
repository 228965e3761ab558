internal import EaselModel

/// Takes in what hosts say of themselves.
extension DecisionState {
  func applyHostObservations() {
    // In an order of its own: what several hosts say at once is told in the same order every time.
    for uid in before.observations.keys.filter({ before.hosts[$0] != nil }).sorted() {
      if let newest = newest(before.observations[uid] ?? []) { apply(newest.host, at: newest.at, into: uid) }
    }
  }

  private func newest(_ seen: [Observation]) -> (host: HostObservation, at: Timestamp)? {
    var result: (host: HostObservation, at: Timestamp)?
    for observation in seen {
      guard case .host(let value) = observation.value else { continue }
      if let known = result, known.at >= observation.observedAt { continue }
      result = (value, observation.observedAt)
    }
    return result
  }

  /// A host that has done a task was there to do it. Not every answer is written, and a real host is looked at anyway.
  func noteAnswer(_ task: DurableTask) {
    guard watcher == nil, let target = task.spec.target.host, let host = hosts[target.uid],
      let end = task.status.finishedAt,
      host.status.lastSeen.map({ end.seconds(since: $0) >= rules.answerNotice }) ?? true
    else { return }
    updateHost(host.uid) { $0.status.lastSeen = end }
  }

  private func apply(_ seen: HostObservation, at time: Timestamp, into uid: UID) {
    guard let host = hosts[uid], host.status.lastSeen.map({ $0 < time }) ?? true else { return }
    if !seen.reachable {
      // A failed poll of a former address says nothing about the present one.
      if seen.address == nil || seen.address == host.spec.address { applySilence(seen, at: time, of: host) }
      return
    }
    let wasDown = host.status.phase != .ready
    updateHost(uid) {
      $0.status.phase = .ready
      // It was down, even if no poll has seen that, as when the site runs on it or has lost its power too.
      if let boot = seen.bootID, let known = $0.status.bootID, boot != known {
        $0.status.conditions.set("Reachable", .no, reason: "Restarted", at: time)
      }
      $0.status.conditions.set("Reachable", .yes, reason: "Answers", at: time)
      if let boot = seen.bootID { $0.status.bootID = boot }
      $0.endAbsence(at: time, patience: rules.patience)
      if let version = seen.agentVersion { $0.status.agentVersion = version }
      if let capabilities = seen.agentCapabilities { $0.status.agentCapabilities = capabilities }
      if let inventory = seen.inventory { $0.status.inventory = inventory }
      $0.status.lastSeen = time
      $0.status.seenBy = watcher
    }
    if wasDown, host.status.conditions["Reachable"] != nil {
      event("HostBack", host: host, "host \(host.name) responds again")
    }
    HostHealth.checkSite(seen, of: uid, at: time, in: self)
    HostHealth.checkOwner(seen, of: uid, at: time, in: self)
  }

  /// A host does not respond: what was asked for, or an incident.
  private func applySilence(_ seen: HostObservation, at time: Timestamp, of host: Host) {
    let absence = host.status.absence.flatMap { $0.covers(time) && !$0.isStarting ? $0 : nil }
    let reason = absence?.reason ?? (seen.reason.isEmpty ? "Unreachable" : seen.reason)
    let message = absence?.message ?? seen.message
    if host.status.phase == .notReady, let known = host.status.conditions["Reachable"], known.status == .no,
      known.reason == reason, known.message == message
    {
      return
    }
    updateHost(host.uid) {
      // That it answers was not written each time.
      if $0.status.phase == .ready, $0.status.seenBy == before.epoch, let seen = $0.status.lastSeen {
        $0.status.lastSeen = max(seen, time.adding(seconds: -SiteSnapshot.noticeSeconds))
      }
      $0.status.phase = .notReady
      $0.status.absence = absence
      $0.status.conditions.set("Reachable", .no, reason: reason, message: message, at: time)
    }
    if let absence {
      event("HostDown", host: host, "host \(host.name) is down: \(absence.message)")
    } else {
      event(
        .warning, "HostUnreachable", "\(host.name) is unreachable: \(message)", about: ObjectReference(host))
    }
  }

  private func event(_ reason: String, host: Host, _ message: String) {
    event(.normal, reason, message, about: ObjectReference(host))
  }
}

extension Host {
  /// What is left of an absence when the host answers. On its way down it may answer once more; in another boot it is there, and as
  /// a member it has some time to get its node Ready; long after, whatever was asked for did not happen.
  fileprivate mutating func endAbsence(at time: Timestamp, patience: Double) {
    guard let absence = status.absence else { return }
    if absence.bootID != status.bootID, status.cluster != nil, let boot = status.bootID {
      status.absence = Absence(
        reason: "Starting", actor: absence.actor, since: time, bootID: boot, until: time.adding(seconds: patience))
    } else if absence.bootID != status.bootID || !absence.isOff && !absence.covers(time) {
      status.absence = nil
    }
  }
}
