internal import EaselModel
internal import EaselPlans

extension DecisionState {
  /// What keeps a task that was handed out from going on: its host is silent, or lets nobody in.
  ///
  /// - Parameter doing: what the task does, as a gerund.
  func obstacle(to task: DurableTask, doing: String) -> Block? {
    guard let target = task.spec.target.host else { return nil }
    if task.status.state == .unknown, let failure = task.status.failure, failure.needsCredentials {
      return .credentials(for: target.name, failure.message)
    }
    // Before it is taken in, and once it is let go, a host has no agent that could answer.
    guard task.spec.verb != .adopt, task.spec.verb != .dismiss, let host = hosts[target.uid],
      host.status.phase == .notReady || host.status.phase == .unknown && task.spec.verb != .takeOver
    else { return nil }
    if [.reboot, .powerOn, .bootImage].contains(task.spec.verb) {
      return waitForHost(Item(name: task.spec.item, machine: machine(named: task.spec.item)?.uid, host: target.uid))
    }
    if let block = Block.credentials(for: host) { return block }
    let since = host.status.conditions["Reachable"]?.since ?? now
    let isOver = now.seconds(since: since) >= rules.patience
    if !isOver { lookAgain(at: since.adding(seconds: rules.patience)) }
    return Block(
      "HostUnreachable", "\(host.silence); what became of \(doing) is not known", needsOperator: isOver)
  }
}
