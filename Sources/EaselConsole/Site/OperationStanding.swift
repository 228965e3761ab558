internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// Details of an operation's state: whether it is being aborted, and its current step.
extension Operation {
  var hasCreatedCluster: Bool { spec.verb == .createCluster && status.phase == .succeeded }

  /// It is being aborted.
  var isAborting: Bool { abortedAt != nil && !status.phase.isFinal }

  /// The relevant steps: after an abort, those of the abort.
  var stepsAtWork: ArraySlice<Step> { abortedAt == nil ? ownSteps : abortSteps }

  /// The steps for the progress bar: its own, or those of the abort.
  var course: String { abortedAt == nil ? name : "\(name)/abort" }

  /// The running, blocked or stopped step.
  var currentStep: Step? {
    stepsAtWork.last { $0.state == .doing || $0.state == .stopped || $0.state == .blocked }
  }

  /// Its phase, or "aborting"; stopped operations need the user in both cases.
  var phaseWord: String {
    if isWaitingAsPlanned { return activity == .awaitsWindow ? tr("Scheduled") : tr("Waiting") }
    return isAborting && status.phase != .stopped ? tr("Aborting") : Words.word(status.phase)
  }

  var phaseStyle: Style {
    isWaitingAsPlanned ? .info : isAborting && status.phase != .stopped ? .warning : status.phase.style
  }

  /// The translation of `waitWords`.
  var waitPhrase: String? {
    switch activity {
    case .awaitsWindow: tr("Scheduled for \(currentWait?.shortOpening ?? tr("the next window"))")
    case .awaitsApproval: tr("Waits for approval")
    case .awaitsTurn: tr("Waits for its turn")
    case .moving, .blocked, .stopped, .ended: nil
    }
  }

  /// The title of a wait among its steps.
  func title(of wait: Wait) -> String {
    if wait.step == Gate.rollout.rawValue { return tr("Wait for its turn") }
    return spec.schedule == .window ? tr("Wait for the window") : tr("Wait for approval")
  }

  /// The seconds that it has worked until a time.
  func elapsed(at time: Timestamp) -> Double {
    status.workSeconds(from: status.startedAt ?? spec.requestedAt, to: time)
  }

  /// Whether an item only waits for the operation's time.
  func isPending(_ item: Item) -> Bool { item.state == .waiting || item.state == .blocked && isWaitingAsPlanned }
}

/// Reports that operations wait because no engine is running.
struct Standstill: Sendable, Hashable {
  /// When the last engine's lease expired; nil if unknown, as on a simulated site.
  var since: Timestamp?
  /// The reason of the last engine's exit; empty if it was regular.
  var why = ""

  /// Nil if an engine is running or starting, or none is needed.
  init?(of operation: Operation, _ site: SiteView) {
    // One that is blocked or has stopped says itself what it waits for: an engine alone does not bring it on.
    guard site.snapshot.lacksEngine, operation.status.phase.isMoving else { return nil }
    why = site.snapshot.engineEnd?.reason ?? ""
    let end = site.snapshot.lease.expiresAt
    // After a kill the lease is still valid, so the time is unknown.
    if !site.isSimulated, end > .zero, end <= site.now { since = end }
  }

  var sentence: String {
    let standing =
      since.map { tr("no engine has run since \(Words.clock($0)): operations are waiting") }
      ?? tr("no engine is running: operations are waiting")
    return standing + why.prefixed("; ")
  }
}
