internal import EaselModel
internal import EaselPlans

/// What an item of a disruptive step waits for before its first task: its time, and a healthy cluster. After that task it continues to
/// its end, so that no node waits cordoned.
struct RollingGates {
  /// A check that is older says nothing about the next node.
  private static let checkValiditySeconds = 600.0
  /// How long pods may take to recover from the previous node before the operator is asked.
  private static let settleSeconds = 300.0
  private static let retrySeconds = 20.0

  static let healthTitle = "checking the cluster before this node"
  static let healthSkip = Stage.Skip.stage("all remaining nodes are changed although the cluster is not healthy")

  let state: DecisionState
  let step: WorkflowStep

  /// The gate that is closed for an item, as a stage; nil if it may start.
  func closedGate(for item: Item) -> Stage? {
    guard let estimate = step.estimatedSeconds, let operation = state.operation, !state.isAborting,
      tasks(of: item.name).isEmpty
    else { return nil }
    let isUrgent = operation.spec.verb == .renewCertificates && state.cluster?.needsUrgentRenewal(at: state.now) == true
    if let schedule = operation.pendingSchedule, let block = block(until: schedule, estimate: estimate, of: operation) {
      return Stage(
        name: Operation.Gate.schedule.rawValue, title: "waiting for its time", isDone: { _, _ in false },
        act: { _, _ in .blocked(block) })
    }
    guard item.machine != nil, !isUrgent, checksHealth(operation), let act = checkHealth(before: item, in: operation)
    else { return nil }
    return Stage(
      name: Operation.Gate.health.rawValue, title: Self.healthTitle, skip: Self.healthSkip, isDone: { _, _ in false },
      act: { _, _ in act })
  }

  private func tasks(of item: String) -> [DurableTask] {
    step.stages.flatMap { state.attempts(item: item, stage: $0.name) }
  }

  // MARK: Schedule

  private func block(until schedule: Operation.Schedule, estimate: Double, of operation: Operation) -> Block? {
    let approve = "easel approve \(operation.name)"
    guard schedule == .window, let maintenance = state.cluster?.spec.maintenance else {
      return Block("WaitingForApproval", "waits for approval: \(approve)")
    }
    let measured = state.recorded(step.name).map { name in
      tasks(of: name).filter { $0.status.state == .succeeded }.reduce(0) {
        // A task that has spanned a power cut says nothing about the next node.
        $0 + min($1.status.finishedAt?.seconds(since: $1.metadata.createdAt) ?? 0, Double($1.spec.timeLimitSeconds))
      }
    }
    let seconds = max(estimate, measured.max() ?? 0)
    guard let start = maintenance.nextStart(from: state.now, lasting: seconds) else {
      return Block(
        "NoWindow",
        "no window has the \(seconds.asDuration) that it needs: set a longer one, or run it now: \(approve)",
        needsOperator: true)
    }
    guard start > state.now else { return nil }
    state.awaitedWindow = start
    // A simulated clock does not leap further.
    state.lookAgain(at: min(start, state.now.adding(seconds: 43_200)))
    return Block("WaitingForWindow", "waits for the window from \(maintenance.localText(of: start))")
  }

  // MARK: Health

  /// A repair starts from an unhealthy cluster. One skip holds for all nodes.
  private func checksHealth(_ operation: Operation) -> Bool {
    for case .skip(let stage, _, _) in operation.spec.controls where stage.hasSuffix(Operation.Gate.health.rawValue) {
      return false
    }
    if let repair = operation.spec.repair, operation.spec.verb != .renewCertificates || repair.stillFailing != nil {
      return false
    }
    return state.site.spec.automation.healthGate || operation.spec.schedule != nil
      || operation.spec.verb == .patchCluster
  }

  /// When the previous node was done; nil before the first.
  private func previousEnd(in operation: Operation) -> Timestamp? {
    let stages = Set(
      state.platform.workflow(operation.spec.verb)?.steps.filter { $0.estimatedSeconds != nil }.flatMap(\.stages).map(
        \.name) ?? [])
    let finished = state.tasks.values.filter {
      $0.spec.operation?.uid == operation.uid && stages.contains($0.spec.step)
        && $0.spec.item != operation.spec.target.name
    }
    return finished.map { $0.status.finishedAt ?? .never }.max()
  }

  /// Nil if the cluster is healthy. Whoever starts an operation at once has judged the cluster for its first node.
  private func checkHealth(before item: Item, in operation: Operation) -> Act? {
    // The nodes of a wave start together, on one check.
    if state.passedHealthGate == step.name { return nil }
    let previous = previousEnd(in: operation)
    if previous != nil || operation.spec.schedule != nil,
      let act = obstacle(to: item, after: previous ?? operation.spec.requestedAt)
    {
      return act
    }
    state.passedHealthGate = step.name
    return nil
  }

  private func obstacle(to item: Item, after end: Timestamp) -> Act? {
    guard end != .never, state.openTasks.isEmpty,
      !state.joinedMachines.contains(where: { $0.status.cordonedByEasel && !state.isSkipped($0) })
    else {
      return .blocked(.waiting("waiting for the other nodes of its wave"))
    }
    let recorded = state.operation?.status.steps.first { $0.name == step.name }?.items.first { $0.name == item.name }
    let hasSettled = state.now.seconds(since: max(end, state.lastRetry ?? .zero)) >= Self.settleSeconds
    let isHeld = hasSettled && recorded?.state == .stopped && recorded?.stage == Operation.Gate.health.rawValue
    let oldest = max(end, state.now.adding(seconds: -Self.checkValiditySeconds))
    func unhealthy(_ why: String) -> Act {
      if !hasSettled { state.recheck() }
      return .blocked(
        Block("Unhealthy", "the cluster is not healthy: \(why)", needsOperator: hasSettled, quiet: !hasSettled))
    }
    // While it has stopped, the regular polls and checks tell when the cluster has recovered.
    if isHeld, let problem = problem ?? state.cluster?.status.check?.failures.first?.message {
      return unhealthy(problem)
    }
    guard state.observation(after: oldest) != nil else { return .blocked(.waiting(Self.healthTitle)) }
    if let problem { return unhealthy(problem) }
    if let check = state.cluster?.status.check, check.checkedAt > oldest {
      guard let failure = check.failures.first else { return nil }
      if hasSettled || state.now.seconds(since: check.checkedAt) < Self.retrySeconds {
        return unhealthy(failure.message)
      }
    }
    guard state.isChecked, !state.standingControlPlanes.isEmpty else { return nil }
    return state.checkRequest(isRequired: true).map(Act.task) ?? unhealthy("no control plane can run the test pods")
  }

  private var problem: String? {
    let addOn = state.cluster?.status.observed?.addOns?.first { $0.phase != .healthy }
    let unusable = state.cluster?.status.observed?.defects(.unusable).first?.sentence
    return state.notReadyYet()?.message ?? unusable ?? addOn.map { "add-on \($0.name) is \($0.phase.words)" }
  }
}

extension Workflow {
  /// The same for an operation with a schedule: all that disrupts nothing comes first, and the backup is taken when its time has come.
  /// Cluster API cannot be held between machines, so there the whole operation waits.
  func scheduled(on cluster: Cluster?) -> Workflow {
    var workflow = self
    guard cluster?.spec.has(.hosts) == true else {
      workflow.steps.insert(.waitForSchedule, at: 0)
      return workflow
    }
    func move(_ step: WorkflowStep, after other: WorkflowStep) {
      guard steps.contains(where: { $0.name == step.name }), steps.contains(where: { $0.name == other.name }) else {
        return
      }
      workflow.steps = workflow.steps.filter { $0.name != step.name }.flatMap {
        $0.name == other.name ? [$0, step] : [$0]
      }
    }
    move(.backupEtcd.disruptive(minutes: 10), after: .stageContent)
    // It is what makes the cluster's agent change the add-ons.
    if verb != .upgradeCluster { move(.installAgent.disruptive(minutes: 10), after: .importImages) }
    return workflow
  }
}

extension WorkflowStep {
  fileprivate static let waitForSchedule = WorkflowStep(
    "wait-for-schedule", "Wait for its time", items: { Item.cluster($0) },
    [
      Stage(
        name: "begin", title: "beginning", sticky: true, isDone: { state, _ in state.hasReachedSchedule },
        act: { state, _ in
          state.hasReachedSchedule = true
          return .done
        })
    ]
  ).disruptive(minutes: 20)
}
