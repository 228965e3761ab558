internal import EaselModel
internal import EaselPlans

/// Attempts at one task: when the first starts, when the next may, and when it is up to the operator.
struct Attempts {
  let state: DecisionState

  enum Standing {
    case doing(DurableTask)
    case backingOff(until: Timestamp, DurableTask.Failure)
    case stopped(DurableTask.Failure, DurableTask)
  }

  /// Starts the attempt that is due, if one is.
  func next(
    _ request: TaskRequest, item: String, stage: String, retriedAt: Timestamp?, reason: String
  ) -> Standing {
    let known = state.attempts(item: item, stage: stage)
    func start(_ attempt: Int) -> Standing {
      .doing(state.start(request, item: item, stage: stage, attempt: attempt, reason))
    }
    guard let last = known.last else { return start(1) }
    if !last.status.state.isFinal { return .doing(last) }
    func again() -> Standing {
      if known.count >= state.rules.totalAttempts, retriedAt.map({ $0 <= (last.status.finishedAt ?? .zero) }) ?? true {
        let failure = DurableTask.Failure(
          code: "DoesNotHold", message: "it succeeded \(known.count) times without the expected result",
          retryable: false)
        return .stopped(failure, last)
      }
      return start(last.spec.attempt + 1)
    }
    return afterFailure(item: item, stage: stage, retriedAt: retriedAt) ?? again()
  }

  /// Nil if no failure holds the next attempt back.
  func afterFailure(item: String, stage: String, retriedAt: Timestamp?) -> Standing? {
    let known = state.attempts(item: item, stage: stage)
    guard let last = known.last, last.status.state == .failed, let failure = last.status.failure else { return nil }
    let ended = last.status.finishedAt ?? .zero
    if let retriedAt, retriedAt >= ended { return nil }
    let failures = known.count { task in
      task.status.state == .failed && retriedAt.map { (task.status.finishedAt ?? .zero) > $0 } ?? true
    }
    if !failure.retryable || failures >= state.rules.attempts { return .stopped(failure, last) }
    let until = ended.adding(seconds: backOff(failures))
    return state.now >= until ? nil : .backingOff(until: until, failure)
  }

  func cancel(_ task: DurableTask) {
    state.updateTask(task.name) {
      $0.status.state = .cancelled
      $0.status.finishedAt = state.now
      $0.status.failure = DurableTask.Failure(
        code: "GivenUp", message: "no operation is waiting for it any longer", retryable: false)
    }
    state.decision.cancels.append(task.uid)
  }

  private func backOff(_ failures: Int) -> Double {
    var seconds = state.rules.firstBackOff
    for _ in 1..<max(1, failures) { seconds = min(seconds * 2, state.rules.longestBackOff) }
    return seconds
  }
}

extension DecisionState {
  /// Starts a task once this decision is on disk.
  ///
  /// - Parameter reconciler: the one that wants it; nil for a task of the running operation.
  @discardableResult
  func start(
    _ request: TaskRequest, item: String, stage: String, attempt: Int, for reconciler: String? = nil, _ reason: String
  ) -> DurableTask {
    let path = "\(item)/\(stage)/\(attempt)"
    let cause: DurableTask.Cause
    let (name, uid): (String, UID)
    if let reconciler {
      if let last = lastTask(of: reconciler) { forget(last) }
      cause = .reconciler(reconciler)
      // A reconciler does the same again and again: its time tells one from another.
      name = "\(DurableTask.reconcilerPrefix)\(reconciler)/\(path)/\(now.milliseconds / 1000)"
      uid = (cluster?.uid ?? site.uid).derived(name)
    } else if let operation {
      cause = .operation(ObjectReference(operation))
      (name, uid) = ("\(operation.name)/\(path)", operation.uid.derived(path))
    } else {
      preconditionFailure("a task is started by an operation or a reconciler")
    }
    var task = DurableTask(
      metadata: Metadata(name: name, uid: uid, createdAt: now),
      spec: DurableTask.Spec(
        cause: cause, scope: cluster?.uid, target: request.placement.target, item: item, step: stage, attempt: attempt,
        verb: request.verb, context: request.placement.context, input: request.input, secrets: request.secrets,
        timeLimitSeconds: request.timeLimit))
    task.assignKey(epoch: before.epoch, at: now)
    add(task)
    let on = request.placement.target.host.map { $0.name == item ? "" : " on \($0.name)" } ?? ""
    decision.reasons.append("\(item): \(reason)\(on)" + (attempt > 1 ? ", attempt \(attempt)" : ""))
    return task
  }

  /// What events about a task are about: its operation, or the cluster or host that a reconciler keeps.
  func subject(of task: DurableTask) -> ObjectReference {
    task.spec.operation ?? cluster.map { ObjectReference($0) } ?? task.spec.target.host ?? ObjectReference(site)
  }
}
