import EaselEngine
import EaselFleet
import EaselModel

/// The actions of an order. Each is recorded in the transaction that admits it, so it runs once.
extension SiteSync {
  struct ActionRecord: Codable, Equatable {
    var result: Membership.ActionResult
    var at: Timestamp
    var expiresAt: Timestamp
    /// The operation that it has started or continued.
    var operation: UID?
  }

  private static let day = 86_400.0

  /// - Parameter mayRun: false while the site is held, or waits for an approval.
  /// - Returns: those that are left for later, each with the reason if it was tried.
  func runActions(of member: Member, as signer: String, mayRun: Bool) throws -> [String] {
    let now = Timestamp.wallClock()
    let given = member.actions ?? []
    // A revert can bring an action back, but not one that has expired.
    state.actions = state.actions?.filter { id, record in
      given.contains { $0.id == id } || now.seconds(since: record.expiresAt) < 30 * Self.day
    }
    var waiting: [String] = []
    for action in given where state.actions?[action.id] == nil {
      do {
        try requireValid(action, at: now)
        if mayRun { try run(action, as: signer) } else { waiting.append(action.title) }
      } catch let error as EaselError {
        if error.onlyDelaysOrder {
          waiting.append("\(action.title) (\(error.message))")
        } else {
          record(action, error.message, hasFailed: try !error.is(.nothingToRepair) || hasFault(action.cluster))
        }
      }
    }
    return waiting
  }

  private func hasFault(_ cluster: String?) throws -> Bool {
    let snapshot = try site.snapshot()
    guard let cluster = cluster.flatMap(snapshot.clusters.first(named:)) else { return false }
    return Diagnosis(of: cluster, in: snapshot).findings.contains { $0.severity != .notice }
  }

  /// With what has become of their operations since.
  func results(of member: Member) throws -> [Membership.ActionResult] {
    let snapshot = try site.snapshot()
    return (member.actions ?? []).compactMap { action in
      guard let record = state.actions?[action.id] else { return nil }
      var result = record.result
      if let operation = record.operation.flatMap({ snapshot.operations.first($0) }) {
        let phase = operation.status.phase
        let isMeant = phase == .aborted && [Action.Verb.abort, .cancel].contains { $0.rawValue == action.verb }
        result.hasFailed = [.failed, .aborted, .stopped].contains(phase) && !isMeant
        result.message += ", and \(operation.name) is now \(phase.words.lowercased())"
      }
      return result
    }
  }

  /// An action that has failed makes the order fail for a day, or until the next one replaces it.
  func recentFailure(among results: [Membership.ActionResult]) -> String? {
    results.first {
      $0.hasFailed && abs(Timestamp.wallClock().seconds(since: state.actions?[$0.id]?.at ?? .zero)) < Self.day
    }?
    .message
  }

  private func record(_ action: Action, _ message: String, hasFailed: Bool, operation: UID? = nil) {
    var records = state.actions ?? [:]
    records[action.id] = ActionRecord(
      result: .init(
        id: action.id, hasFailed: hasFailed, message: "\(action.title): \(SecretFilter.ofProgram(message))".oneLine(600)
      ),
      at: .wallClock(), expiresAt: action.expiresAt, operation: operation)
    state.actions = records
  }

  private func requireValid(_ action: Action, at now: Timestamp) throws {
    func refusal(_ reason: String) -> EaselError { EaselError(.refused, .expired, reason) }
    guard now < action.expiresAt else { throw refusal("it has expired at \(action.expiresAt), and did not run") }
    guard action.issuedAt.seconds(since: now) < Self.day else {
      throw refusal("the site's clock shows \(now), so it cannot tell whether this has expired")
    }
    // The site has forgotten whether it has run it.
    if let restoredAt = try site.snapshot().site.restoredAt, action.issuedAt < min(restoredAt, now) {
      throw refusal("it was ordered before the site was restored")
    }
  }

  private func run(_ action: Action, as signer: String) throws {
    let intents = try intents(for: action, in: site.snapshot())
    let retriesRelease =
      try action.verb == Action.Verb.retry.rawValue && action.operation == nil && forgetFailedRelease()
    guard !intents.isEmpty else {
      return record(action, retriesRelease ? "accepted" : "nothing was left to do", hasFailed: false)
    }
    try submit(intents, as: signer, callsOff: action.verb == Action.Verb.cancel.rawValue) { [self] changed in
      let operation =
        action.uid.map { UID($0) }
        ?? changed.operations.active(on: action.cluster.flatMap(changed.clusters.first(named:))?.uid)?.uid
      record(action, "accepted", hasFailed: false, operation: operation)
    }
  }

  private func intents(for action: Action, in snapshot: SiteSnapshot) throws -> [Intent] {
    guard let verb = Action.Verb(rawValue: action.verb) else {
      throw EaselError(.refused, .unknownVerb, "this release of Easel does not know that action")
    }
    if verb == .repair || verb == .backup {
      return [.run(verb == .repair ? .repairCluster : .backupCluster, cluster: action.cluster ?? "")]
    }
    guard let name = action.operation else {
      // It brings the machines along that an abort or a skip has left behind.
      return try snapshot.clusters.filter { action.cluster ?? $0.name == $0.name && snapshot.isIncomplete($0) }.map {
        try snapshot.withinWindows(
          .changeCluster(name: $0.name, spec: $0.spec, expecting: $0.metadata.generation), hasSecrets: true)
      }
    }
    guard let operation = snapshot.operations.first(named: name), operation.uid.text == action.uid else {
      throw EaselError(.notFound, .unknownOperation, "the site no longer has that operation")
    }
    switch verb {
    case .retry, .skip:
      // Someone at the site was faster, or the cause has gone.
      if operation.status.phase == .succeeded || operation.status.phase.isMoving { return [] }
      return verb == .retry
        ? [.retry(operation: name, step: nil, item: nil)]
        : [.skip(operation: name, step: action.step ?? "", item: action.item ?? "")]
    default: return operation.status.phase == .aborted ? [] : [.abort(operation: name)]
    }
  }
}
