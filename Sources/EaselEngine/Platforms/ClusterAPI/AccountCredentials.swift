internal import EaselModel
internal import EaselPlans

/// Gives a cluster the credentials of its account when these have been replaced. Alone sets `CredentialsUpdated` to true.
struct AccountCredentials {
  static let name = "update-credentials"
  private static let condition = "CredentialsUpdated"
  private static let retrySeconds = 60.0

  /// In the transaction that replaces them, so that nobody takes the last result for that of the new ones.
  static func markPending(_ cluster: inout Cluster, at now: Timestamp) {
    cluster.status.conditions.set(
      condition, .no, reason: "Updating", message: "keep the old credentials valid until this is true", at: now)
  }

  static func reconcile(_ state: DecisionState) {
    guard let cluster = state.cluster, cluster.status.adopted == nil,
      let updatedAt = state.before.account?.spec.updatedAt,
      cluster.metadata.createdAt < updatedAt || cluster.status.conditions[condition] != nil
    else { return }
    let last = state.lastTask(of: name)
    guard last?.status.state.isFinal ?? true else { return }
    if let last, last.metadata.createdAt >= updatedAt {
      let outdated = outdatedMachines(after: last, in: state)
      note(last, outdated, in: state)
      // Such a machine can take a new thumbprint once it is being deleted, and needs it for that.
      guard last.status.state == .failed || outdated.contains(where: { $0.status.phase == .deleting }) else { return }
      let retry = (last.status.finishedAt ?? .zero).adding(seconds: retrySeconds)
      guard state.now >= retry else { return state.lookAgain(at: retry) }
    }
    // A move must not lose them on its way. What only waits for the environment may be waiting for them.
    let waiting: [TaskVerb] = [.installNetwork, .installAddOns, .deleteMachine, .deleteObjects, .releaseResources]
    guard state.openTasks.allSatisfy({ waiting.contains($0.spec.verb) }), !state.isMoving else { return }
    state.start(
      TaskRequest(.updateCredentials, on: .api(of: cluster)), item: cluster.name, stage: "credentials",
      attempt: (last?.spec.attempt ?? 0) + 1, for: name, "the credentials of its account were replaced")
  }

  /// A move does not begin while they are being written.
  @Sendable static func gate(_ state: DecisionState, _ item: Item) -> Block? {
    state.lastTask(of: name)?.status.state.isFinal == false ? .waiting("waiting for the new credentials") : nil
  }

  private static func outdatedMachines(after task: DurableTask, in state: DecisionState) -> [Machine] {
    guard task.spec.verb == .updateCredentials else { return [] }
    let names = TaskDefinition.updateCredentials.result(of: task)?.outdated?.split(separator: ",") ?? []
    return names.compactMap { state.machine(named: String($0)) }
  }

  private static func note(_ task: DurableTask, _ outdated: [Machine], in state: DecisionState) {
    var problem = task.status.failure.map { (reason: $0.code, message: $0.message) }
    if let first = outdated.first {
      let names = first.name + (outdated.count > 1 ? " and \(outdated.count - 1) more" : "")
      let command =
        first.isControlPlane
        ? "easel renew certificates \(first.spec.cluster.name)" : "easel replace machine \(first.name)"
      problem = (
        "MachinesOutdated",
        "the old ones stay on \(names); replace with: \(command)"
      )
    }
    state.updateCluster {
      $0.status.conditions.set(
        condition, problem == nil ? .yes : .no, reason: problem?.reason ?? "Updated", message: problem?.message ?? "",
        at: state.now)
    }
  }
}
