internal import EaselModel

/// The finding about an operation that does not advance.
struct OperationDiagnosis {
  /// After this time without the start or the end of a task, a running operation is reported.
  private static let stallSeconds = 120.0

  let operation: Operation
  let site: SiteSnapshot

  private var name: String { operation.name }

  var finding: Finding? {
    let steps = operation.abortedAt == nil ? operation.ownSteps : operation.abortSteps
    var items = steps.flatMap { step in
      step.items.filter { [.doing, .blocked, .stopped].contains($0.state) }.map { (step: step, item: $0) }
    }
    items.sort { $0.item.state == .stopped && $1.item.state != .stopped }
    let tasks = site.tasks.of(operation.uid)
    let times = tasks.map { $0.status.finishedAt ?? $0.metadata.createdAt } + items.compactMap(\.item.startedAt)
    let since = times.max() ?? operation.spec.requestedAt
    var evidence = items.prefix(5).map { "\($0.step.title), \($0.item.name): \($0.item.message)" }
    if case let message = operation.status.message, !message.isEmpty,
      evidence.isEmpty || operation.status.phase == .blocked && !items.contains(where: { $0.item.state == .blocked })
    {
      evidence.insert(message, at: 0)
    }
    func finding(_ cause: Finding.Cause, _ state: String, _ remedy: Remedy) -> Finding {
      var finding = Finding(
        cause: cause, summary: "operation \(name) \(state)", evidence: evidence, since: since, remedies: [remedy])
      finding.operation = name
      if remedy.action != .runEasel {
        finding.remedies.append(Remedy(easel: "logs \(name)", "shows its steps with their output"))
      }
      return finding
    }
    let abort: Advice = operation.abortedAt == nil ? "; or abort it with: \(easel: "abort \(name)")" : ""
    switch operation.status.phase {
    case .stopped:
      return finding(
        .operationStopped, "has stopped",
        Remedy(
          easel: "retry \(name)", "remove the cause first; \(operation.stoppedAdvice)",
          intent: .retry(operation: name, step: nil, item: nil)))
    case .blocked where !operation.isWaitingAsPlanned:
      return finding(
        .operationBlocked, "is blocked",
        Remedy(easel: "logs \(name) -f", "it continues when the cause is removed\(abort)"))
    case let phase where phase.isMoving && site.now.seconds(since: since) > Self.stallSeconds:
      evidence.insert("no task has started or ended for \(site.now.seconds(since: since).asDuration)", at: 0)
      evidence += tasks.filter { !$0.status.state.isFinal }.compactMap(\.status.progress?.line).filter { !$0.isEmpty }
        .prefix(3).map { "its last output: \($0)" }
      return site.lacksEngine
        ? finding(.operationStalled, "waits for an engine", .startEngine("continues it\(abort)"))
        : finding(
          .operationStalled, "does not advance", Remedy(easel: "logs \(name) -f", "shows what it waits for\(abort)"))
    default: return nil
    }
  }
}
