internal import EaselModel

/// Brings one operation forward: its workflow, or the abort's, and what its status says.
struct OperationRunner {
  let state: DecisionState

  func run(_ operation: Operation) {
    state.operation = operation
    if operation.hasOpenControls { state.operation?.status.answeredControls = operation.spec.controls.count }
    if operation.status.startedAt == nil {
      state.operation?.status.startedAt = state.now
      state.event(
        .normal, "Started", "\(operation.name) starts: \(operation.title)", about: operation.spec.target)
    }
    // A host that another decision has taken away, or a cluster that was never there: nothing is left to do.
    if isOrphan(operation) { return end(.failed, "TargetGone", "\(operation.spec.target.name) no longer exists") }
    let done: Bool
    if state.isAborting {
      done = runAbort()
    } else if var workflow = workflow(of: operation) {
      if operation.spec.schedule != nil { workflow = workflow.scheduled(on: state.cluster) }
      if operation.spec.isInWave == true || operation.spec.follows != nil {
        workflow.steps.insert(operation.spec.isInWave == true ? .waitForWave : .waitForPredecessor, at: 0)
      }
      done = WorkflowRunner(state: state, workflow: workflow).run()
    } else {
      // A newer build has started it, and continues it from here.
      state.operation?.status.phase = .stopped
      state.operation?.status.reason = "UnknownWorkflow"
      state.operation?.status.message =
        "this build cannot \(operation.spec.verb.words): continue it with the newer Easel that started it"
      return
    }
    if done {
      finish()
    } else {
      summarise()
    }
  }

  private func workflow(of operation: Operation) -> Workflow? {
    operation.spec.target.kind == .cluster
      ? state.platform.workflow(operation.spec.verb) : Workflow.of(operation.spec.verb)
  }

  private func isOrphan(_ operation: Operation) -> Bool {
    switch operation.spec.target.kind {
    case .cluster: state.cluster == nil
    case .host: state.hosts[operation.spec.target.uid] == nil
    default: false
    }
  }

  /// The abort's steps stand behind the operation's own, which keep what they had come to.
  private func runAbort() -> Bool {
    guard var operation = state.operation else { return true }
    let recorded = Array(operation.abortSteps)
    let kept = operation.ownSteps.map { step in
      var step = step
      if step.state == .doing || step.state == .blocked { step.state = .stopped }
      for index in step.items.indices where step.items[index].state == .doing || step.items[index].state == .blocked {
        step.items[index].state = .stopped
        step.items[index].message = "aborted while \(step.items[index].message)"
      }
      return step
    }
    if recorded.isEmpty {
      state.event(.warning, "Aborting", "\(operation.name) is being aborted", about: operation.spec.target)
    }
    operation.status.steps = recorded
    state.operation = operation
    let workflow = operation.spec.target.kind == .cluster ? state.platform.abort : .abortOnHost
    let done = WorkflowRunner(state: state, workflow: workflow).run()
    let steps = kept + (state.operation?.status.steps ?? [])
    state.operation?.status.steps = steps
    return done
  }

  private func finish() {
    let skipped = state.operation?.status.steps.flatMap(\.items).filter { $0.state == .skipped }.map(\.name) ?? []
    if state.isAborting {
      let verb = state.operation?.spec.verb
      if state.operation?.spec.target.kind == .cluster {
        let stands =
          !state.clusterDeleted
          ? state.standing()
          : verb == .adoptCluster
            ? "the cluster stays with its owner and was removed from this site"
            : state.cluster?.spec.has(.hosts) == false
              ? "its definition and its machines were deleted" : "its definition was removed and its hosts are free"
        let left = state.operation.flatMap(workflow)?.leftByAbort(state) ?? []
        end(.aborted, "Aborted", (["aborted; current state: \(stands)"] + left).joined(separator: "; "))
        settleGeneration()
      } else {
        let target = state.operation?.spec.target
        let isGone = target.map { state.isDeleted(host: $0.uid) } ?? false
        let stands = isGone ? "; host \(target?.name ?? "") was not added and has been removed" : ""
        end(.aborted, "Aborted", "\(verb?.words ?? "operation") was aborted\(stands)")
      }
    } else if let failure = state.operation.flatMap(workflow)?.failure(state) {
      end(.failed, "Incomplete", failure)
      settleGeneration()
    } else {
      let left = skipped.isEmpty ? "" : "; skipped by the operator: \(Set(skipped).sorted().joined(separator: ", "))"
      end(.succeeded, "Succeeded", "done\(left)")
      settleGeneration()
    }
  }

  private func end(_ phase: Operation.Phase, _ reason: String, _ message: String) {
    guard var operation = state.operation else { return }
    operation.status.phase = phase
    operation.status.reason = reason
    operation.status.message = message
    operation.status.finishedAt = state.now
    recordWait(of: &operation, at: nil)
    state.operation = operation
    state.event(
      phase == .succeeded ? .normal : .warning, reason, "\(operation.name): \(message)", about: operation.spec.target)
  }

  /// Starts, updates or ends the record of its wait.
  private func recordWait(of operation: inout Operation, at step: Operation.Step?) {
    let awaited = operation.heldAt == .schedule || operation.heldAt == .rollout ? step?.name : nil
    var waits = operation.status.waits ?? []
    if operation.currentWait?.step != awaited {
      if operation.currentWait != nil { waits[waits.count - 1].finishedAt = state.now }
      if let awaited { waits.append(Operation.Wait(step: awaited, startedAt: state.now)) }
    }
    if awaited != nil {
      waits[waits.count - 1].until = state.awaitedWindow
      waits[waits.count - 1].timeZone = state.cluster?.spec.maintenance.timeZone
    }
    operation.status.waits = waits.isEmpty ? nil : waits
  }

  private func settleGeneration() {
    state.updateCluster {
      $0.status.observedGeneration = $0.metadata.generation
      $0.status.operation = nil
    }
    for machine in state.machines.values where machine.status.phase == .upgrading || machine.status.phase == .draining {
      state.updateMachine(machine.uid) { $0.status.phase = .running }
    }
    for machine in state.machines.values where machine.status.drained {
      state.updateMachine(machine.uid) { $0.status.drained = false }
    }
    let versions = state.joinedMachines.flatMap { [$0.status.kubeletVersion, $0.status.componentVersion] }.compactMap {
      $0
    }
    state.updateCluster { if let lowest = versions.min() { $0.status.kubernetesVersion = lowest } }
  }

  private func summarise() {
    guard var operation = state.operation else { return }
    let current = operation.status.steps.last { $0.state != .waiting && !$0.state.isOver }
    let old = operation.status
    switch current?.state {
    case .stopped:
      operation.status.phase = .stopped
      let item = current?.items.first { $0.state == .stopped }
      let task = item?.task.flatMap { state.tasks[$0] }
      operation.status.reason = task?.status.failure?.code ?? "NeedsOperator"
      let choices =
        state.isAborting
        ? (current?.skippable == true ? "retry or skip" : "retry")
        : current?.skippable == true ? "retry, skip or abort" : "retry or abort"
      operation.status.message = "\(current?.message ?? ""). You can \(choices)"
    case .blocked:
      operation.status.phase = .blocked
      operation.status.reason =
        operation.heldAt != .schedule
        ? "Blocked" : operation.spec.schedule == .window ? "WaitingForWindow" : "WaitingForApproval"
      operation.status.message = current?.message ?? ""
    default:
      operation.status.phase = .running
      operation.status.reason = current.map { _ in "Running" } ?? ""
      operation.status.message = current?.title ?? ""
    }
    recordWait(of: &operation, at: current)
    state.operation = operation
    if operation.status.phase != old.phase, operation.status.phase == .stopped || operation.status.phase == .blocked {
      state.event(
        operation.isWaitingAsPlanned ? .normal : .warning,
        operation.isWaitingAsPlanned && operation.heldAt == .schedule ? "Scheduled" : operation.status.phase.rawValue,
        "\(operation.name): \(operation.status.message)",
        about: operation.spec.target)
    }
  }
}
