internal import EaselModel
internal import EaselPlans

/// Intents about running operations: retry, skip, abort.
extension IntentRules {
  func retry(_ name: String, step: String?, item: String?) throws -> Admitted {
    var operation = try openOperation(name, "retried")
    var waiting: [(String, Operation.Item)] = []
    for known in operation.status.steps where step == nil || step == known.name {
      for one in known.items where one.state == .stopped && (item == nil || item == one.name) {
        waiting.append((known.name, one))
      }
    }
    guard operation.status.phase == .stopped, !waiting.isEmpty else {
      throw EaselError(
        .refused, .notStopped, "operation \(name) has no stopped step to retry",
        advice: "it is \(operation.status.phase.words): \(operation.status.message)")
    }
    operation.spec.controls.append(.retry(step: step, item: item, at: now))
    return control(
      operation, "retry", "retry \(waiting.map { "\($0.0) of \($0.1.name)" }.joined(separator: ", ")) in \(name)")
  }

  func skip(_ name: String, step: String, item: String) throws -> Admitted {
    var operation = try openOperation(name, "changed")
    guard let index = operation.status.steps.lastIndex(where: { $0.name == step }),
      let known = operation.status.steps[index].items.first(where: { $0.name == item })
    else {
      throw EaselError(.notFound, .unknownStep, "operation \(name) has no step \"\(step)\" of \"\(item)\"")
    }
    guard known.state == .stopped, let stage = known.stage else {
      throw EaselError(
        .refused, .notStopped, "step \(step) of \(item) has not stopped, so there is nothing to skip")
    }
    guard let skip = WorkflowIndex.skip(step, stage: stage, of: operation.spec.verb) else {
      throw EaselError(
        .refused, .notSkippable, "\(stage) of \(item) cannot be skipped: later steps depend on it",
        advice: operation.stoppedAdvice)
    }
    operation.spec.controls.append(.skip(step: "\(step)/\(stage)", item: item, at: now))
    return control(operation, "skip", "skip \(skip.doing) at \(item) in \(name): \(skip.means)")
  }

  func abort(_ name: String) throws -> Admitted {
    var operation = try openOperation(name, "aborted")
    if operation.abortedAt != nil {
      return nothing(ObjectReference(operation), "abort", "operation \(name) is already being aborted")
    }
    operation.spec.controls.append(.abort(at: now))
    return control(operation, "abort", "abort operation \(name)")
  }

  /// Ends an operation without the steps of an abort, with the tasks that were never answered.
  func close(_ operation: Operation, reason: String, message: String) -> [Record] {
    var closed = operation
    (closed.status.phase, closed.status.reason, closed.status.message) = (.aborted, reason, message)
    closed.status.finishedAt = now
    let tasks = site.tasks.of(operation.uid).filter { !$0.status.state.isFinal }.map { task in
      var task = task
      (task.status.state, task.status.finishedAt) = (.cancelled, now)
      return Record(task)
    }
    return tasks + [Record(closed)]
  }

  /// Closes the cluster's operation if it does not move; empty if there is none, or if it must be aborted instead.
  func supersede(on cluster: Cluster, evenIfMoving: Bool = false) -> [Record] {
    guard let operation = running(on: cluster.uid), evenIfMoving || !operation.status.phase.isMoving,
      ![.createCluster, .deleteCluster, .adoptCluster].contains(operation.spec.verb)
    else { return [] }
    // Also the one that it has interrupted.
    return site.operations.of(cluster.uid).filter { !$0.status.phase.isFinal }.flatMap {
      close($0, reason: "Superseded", message: "closed for a repair of the cluster")
    }
  }

  func openOperation(_ name: String, _ what: String) throws -> Operation {
    let operation = try self.operation(name)
    if operation.status.phase.isFinal {
      throw EaselError(
        .refused, .operationEnded,
        "operation \(name) has ended (\(operation.status.phase.words)) and cannot be \(what)")
    }
    return operation
  }
}
