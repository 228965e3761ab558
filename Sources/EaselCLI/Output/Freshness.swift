import EaselModel
import EaselSiteAPI

/// Without an engine nobody looks at a real site: what is shown is as old as the last look, and the reader is told, with the command
/// that looks again. A simulated site does not change by itself.
func warnOfAge(of objects: [any Resource], in snapshot: SiteSnapshot, _ site: SiteSession) {
  guard snapshot.site.spec.simulation == nil, !snapshot.engineRuns, !objects.isEmpty else { return }
  let clusters = Dictionary(uniqueKeysWithValues: snapshot.clusters.map { ($0.uid, $0) })
  let looks = objects.compactMap { object -> Timestamp? in
    switch object {
    // The last response of a host that is down stays old, however often it is polled.
    case let host as Host: host.status.phase == .notReady ? nil : host.status.lastSeen
    case let cluster as Cluster: cluster.status.observedAt
    case let machine as Machine: clusters[machine.spec.cluster.uid].flatMap(snapshot.observedAt)
    default: nil
    }
  }
  guard let oldest = looks.min() else { return }
  let age = snapshot.now.seconds(since: oldest)
  guard age >= 60 else { return }
  Terminal.err(
    "note: this data is \(age.asDuration) old, and no engine is running; refresh it with: \(site.program) engine --until-idle"
  )
}

/// Tells the reader of operations, or of what they change, that nothing moves them: no engine runs.
func warnOfStandstill(of objects: [any Resource], in snapshot: SiteSnapshot, _ site: SiteSession) throws {
  let shown = Set(objects.map(\.metadata.uid))
  let waiting = snapshot.operations.filter {
    $0.status.phase.isMoving && (shown.contains($0.uid) || shown.contains($0.spec.target.uid))
  }
  guard !waiting.isEmpty, try !site.send(GetEngine(waits: true)).isLeading else { return }
  Terminal.err("note: \(site.text(.standstill(of: waiting)))")
}

/// Polls a cluster now, and returns the site with the result. Tells the reader why it is not polled.
func poll(cluster: String, in site: SiteSession, alsoSimulated: Bool = false) throws -> SiteSnapshot {
  try site.send(PollCluster(cluster: cluster, alsoSimulated: alsoSimulated))
  let snapshot = try site.snapshot()
  try warnOfStandstill(of: Array(snapshot.operations), in: snapshot, site)
  return snapshot
}

/// Tells the reader that an engine of another build leads: what is shown here may be decided by other rules.
func warnOfBuild(_ engine: EngineState, _ site: SiteSession) {
  if let advice = engine.leader?.buildAdvice { Terminal.err("note: \(site.text(advice))") }
}
