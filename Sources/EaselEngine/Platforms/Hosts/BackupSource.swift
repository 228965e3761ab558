internal import EaselModel
internal import EaselPlans

/// Which control plane takes a backup. The task fails on one that is not whole, and the next one is tried at once.
extension DecisionState {
  /// In natural order; those whose etcd serves, unless there is none.
  private var backupSources: [Machine] {
    let reachable = servingControlPlanes.filter(isReachable)
    let members = cluster?.status.observed?.etcd ?? []
    let corrupt = members.filter { $0.alarms?.contains("CORRUPT") == true }.map(\.name)
    let serving = reachable.filter { probe(of: $0)?.etcd == .serving && !corrupt.contains($0.spec.nodeName) }
    return serving.isEmpty ? reachable : serving
  }

  /// The first one; after a task, the one that follows the task's, or nil if that was the last.
  func backupSource(after task: DurableTask?) -> Machine? {
    guard let task else { return backupSources.first }
    guard let tried = orderedMachines.first(where: { $0.host?.uid == task.spec.target.host?.uid }) else { return nil }
    return backupSources.first { NaturalOrder.precedes(tried.name, $0.name) }
  }

  func backupRequest(on machine: Machine, requiresQuorum: Bool = true) -> TaskRequest? {
    var input = BackupInput(members: servingControlPlanes.map(\.spec.nodeName), requiresQuorum: requiresQuorum)
    if isAutomatic, operation?.heldAt == nil { input.isPrecaution = true }
    return placement(on: machine).map { TaskRequest(.backup, input, on: $0) }
  }

  /// The act of an operation's stage `backup`. It counts as failed only when the last control plane has failed too.
  ///
  /// - Parameter named: the only machine to try.
  func takeBackup(for item: Item, on named: Machine? = nil, requiresQuorum: Bool = true) -> Act {
    let failed = attempts(item: item.name, stage: "backup").last.flatMap { $0.status.state == .failed ? $0 : nil }
    let next = named == nil ? failed.flatMap(backupSource) : nil
    guard let machine = named ?? next ?? backupSource(after: nil) ?? speaker(),
      let request = backupRequest(on: machine, requiresQuorum: requiresQuorum)
    else { return .blocked(Block("NoControlPlane", "no control-plane machine is available", needsOperator: true)) }
    if let block = hostGate(.machine(machine), needsOperator: true) { return .blocked(block) }
    if next != nil, let failed {
      start(request, item: item.name, stage: "backup", attempt: failed.spec.attempt + 1, "saving etcd and the keys")
    }
    return .task(request)
  }
}
