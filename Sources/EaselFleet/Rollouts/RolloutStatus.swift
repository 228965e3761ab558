import EaselModel

/// How far a rollout is, by the last reports.
package struct RolloutStatus: Encodable, Sendable {
  package enum Result: String, Encodable, Sendable, CaseIterable {
    case failed, waiting, silent
    /// It is healthy, but has not yet said so at the end of the rollout's soak time.
    case soaking
    /// Its result comes with the next stick.
    case byStick = "by-stick"
    /// A person at the site has the next word, or it was unhealthy before.
    case deferred
    case healthy, planned
  }

  package enum State: String, Encodable, Sendable {
    case waiting = "Waiting", ready = "Ready", stopped = "Stopped", released = "Released", done = "Done"
  }

  package struct Entry: Encodable, Sendable {
    package let site: String
    /// From 1.
    package let wave: Int
    package let result: Result
    /// Whether its last report shows the change, whatever its health.
    package let applied: Bool
  }

  package let target: String
  package let state: State
  package let summary: String
  package let sites: [Entry]

  package init?(of view: FleetView, now: Timestamp) {
    guard let rollout = view.rollout else { return nil }
    let byName = view.sitesByName
    let entries = rollout.waves.enumerated().flatMap { index, names in
      names.compactMap { byName[$0] }.map {
        Entry(
          site: $0.name, wave: index + 1,
          result: index < rollout.released
            ? Self.result(
              of: $0, in: rollout, soaks: rollout.isOpen && index + 1 == rollout.released, view.settings, now)
            : .planned,
          applied: index < rollout.released && Self.runsTarget($0, of: rollout)
            && (rollout.target.change == nil || $0.report?.state == .applied))
      }
    }
    let (failed, healthy) = (
      entries.filter { $0.result == .failed }.map(\.site), entries.count { $0.result == .healthy }
    )
    let wave = entries.filter { $0.wave == rollout.released }
    var holding: [Result] = rollout.released == 1 ? [.waiting, .soaking, .silent, .byStick] : [.waiting, .soaking]
    // A wave needs a healthy site, unless none of it can be expected to report.
    if !wave.contains(where: { $0.result == .healthy }) {
      holding += rollout.released == 1 ? [.deferred, .failed] : [.byStick]
    }
    let awaited = wave.filter { holding.contains($0.result) }.map(\.site)
    let text: String
    if !rollout.isOpen {
      (state, text) = healthy == entries.count ? (.done, "done") : (.released, "all waves have the order")
    } else if view.isRolloutReverted {
      (state, text) = (.stopped, "a wave was reverted, so the next sync ends it")
    } else if failed.count > rollout.maxFailures {
      (state, text) = (.stopped, "stopped at its failure budget of \(rollout.maxFailures)")
    } else if awaited.isEmpty, healthy > 0 || rollout.released == 0 {
      (state, text) = (.ready, "the next sync releases wave \(rollout.released + 1) of \(rollout.waves.count)")
    } else if let seconds = rollout.soakSeconds, wave.contains(where: { $0.result == .soaking }) {
      state = .waiting
      text =
        "wave \(rollout.released) of \(rollout.waves.count) soaks until \(abridged(awaited, limit: 2)) has reported healthy for \(Double(seconds).asDuration)"
    } else {
      (state, text) = (
        .waiting,
        "wave \(rollout.released) of \(rollout.waves.count) waits for \(awaited.isEmpty ? "a healthy site" : abridged(awaited, limit: 2))"
      )
    }
    (target, sites) = ("\(rollout.target)", entries)
    summary =
      "\(target): \(text); \(healthy) of \(entries.count) healthy"
      + (failed.isEmpty ? "" : "; failed: \(abridged(failed, limit: 3))")
  }

  /// Whether all waves have the order, and no connected site is still at work on it or has failed beyond the budget.
  func hasSucceeded(_ rollout: Rollout) -> Bool {
    let results = sites.map(\.result)
    return !rollout.isOpen && results.contains(.healthy) && !results.contains(.waiting)
      && results.count { $0 == .failed } <= rollout.maxFailures
  }

  private static func runsTarget(_ site: FleetSite, of rollout: Rollout) -> Bool {
    guard let report = site.report else { return false }
    if rollout.target.change != nil {
      return report.digest == site.digest
        && Set(report.keptValues ?? []).isSubset(of: rollout.keptValues?[site.name] ?? [])
    }
    guard let release = rollout.target.easel else { return report.runs.contains("\(rollout.target)") }
    return report.release.map { $0 >= release } ?? false
  }

  private static func result(
    of site: FleetSite, in rollout: Rollout, soaks: Bool, _ settings: FleetSettings, _ now: Timestamp
  )
    -> Result
  {
    guard let report = site.report else { return .silent }
    let health = SiteStatus(site, settings, now: now).health
    let isCurrent = report.digest == site.digest
    let runs = runsTarget(site, of: rollout)
    let known = rollout.knownCauses[site.name] ?? []
    let hasEnded = [.failed, .refused].contains(report.state) || runs && ![.applying, .waiting].contains(report.state)
    if hasEnded, !site.faults.allSatisfy(known.contains) { return .failed }
    // A connected site that falls silent in the middle of the change may have died of it.
    if health == .silent { return report.state == .applying && isCurrent && !report.byStick ? .failed : .silent }
    if runs, isCurrent, report.state == .applied, health == .healthy {
      let seconds = report.at.seconds(since: report.steadySince ?? report.at)
      return soaks && seconds < Double(rollout.soakSeconds ?? 0) ? .soaking : .healthy
    }
    if !known.isEmpty || report.state.needsPerson || report.state == .held
      || isCurrent && report.state == .applied && !runs
    {
      return .deferred
    }
    return report.byStick ? .byStick : .waiting
  }
}
