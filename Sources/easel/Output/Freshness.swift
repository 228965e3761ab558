import EaselModel
import EaselRuntime
import EaselSite

/// Without an engine nobody looks at a real site: what is shown is as old as the last look, and the reader is told, with the command
/// that looks again. A simulated site does not change by itself.
func warnOfAge(of objects: [any Resource], in snapshot: SiteSnapshot) {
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
    "note: this data is \(age.asDuration) old, and no engine is running; refresh it with: \(Hints.program) engine --until-idle"
  )
}

/// Polls a cluster now, and tells the reader what takes so long, or why it is not polled.
///
/// - Parameter resumes: false for a command that changes nothing, as a new engine would continue interrupted operations.
func poll(cluster: String, in gate: LocalSite, resumes: Bool, alsoSimulated: Bool = false) throws {
  try gate.poll(cluster: cluster, resumes: resumes, alsoSimulated: alsoSimulated) {
    Terminal.err("waiting for the hosts of \(cluster) to respond, or for its test pods ...")
  }
  guard !resumes else { return }
  let site = try gate.snapshot()
  try warnOfStandstill(of: Array(site.operations), in: site, gate)
}

/// Tells the reader of operations, or of what they change, that nothing moves them: no engine runs.
func warnOfStandstill(of objects: [any Resource], in snapshot: SiteSnapshot, _ gate: LocalSite) throws {
  let shown = Set(objects.map(\.metadata.uid))
  let standing = snapshot.operations.filter {
    $0.status.phase.isMoving && (shown.contains($0.uid) || shown.contains($0.spec.target.uid))
  }
  guard !standing.isEmpty, try !gate.hasEngine() else { return }
  Terminal.err("note: \(standstill(standing))")
}

/// That operations do not go on, and what to do about it.
func standstill(_ operations: [Operation]) -> String {
  let first = operations.first?.name ?? ""
  let what = operations.count == 1 ? "\(first) is" : "\(operations.count) operations are"
  return "no engine is running, so \(what) waiting; start one with: \(Hints.program) engine --until-idle"
}

/// Tells the reader that an engine of another build leads: what is shown here may be decided by other rules.
func warnOfBuild(_ lease: Lease) { if let note = otherBuildNote(lease) { Terminal.err("note: \(note)") } }
