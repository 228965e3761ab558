internal import EaselModel
internal import EaselPlans

/// What a finished task has made true: the one place where a success becomes status.
enum TaskEffects {
  static func apply(_ task: DurableTask, in state: DecisionState) {
    let end = task.status.finishedAt ?? state.now
    if let secrets = task.status.outcome?.secrets, !secrets.isEmpty {
      state.updateCluster { $0.status.secrets.merge(secrets) { _, new in new } }
    }
    if let seen = task.status.outcome?.cluster, end > state.cluster?.status.observedAt ?? .zero {
      state.apply(seen, at: end)
    }
    task.spec.verb.type.succeeded(task, end, TaskStatusWriter(state: state, task: task))
  }

  /// What a failure teaches, besides that it failed.
  static func note(_ failure: DurableTask.Failure, of task: DurableTask, in state: DecisionState) {
    if failure.code == "NotPrepared", let machine = state.machine(named: task.spec.item) {
      // The host was installed anew after it was prepared: it goes back to that step.
      state.updateMachine(machine.uid) { $0.status.preparedVersion = nil }
    }
    task.spec.verb.type.failed(failure, TaskStatusWriter(state: state, task: task))
  }
}

/// Writes into the statuses of what a task is about.
private struct TaskStatusWriter: StatusWriter {
  let state: DecisionState
  let task: DurableTask

  var machine: Machine? { state.machine(named: task.spec.item) }

  func updateMachine(_ change: (inout Machine) -> Void) {
    if let machine { state.updateMachine(machine.uid, change) }
  }

  func updateHost(_ change: (inout Host) -> Void) {
    if let target = task.spec.target.host { state.updateHost(target.uid, change) }
  }

  func updateCluster(_ change: (inout Cluster) -> Void) { state.updateCluster(change) }

  func hostEvent(_ reason: String, _ message: (String) -> String) {
    if let host = task.spec.target.host { state.event(.normal, reason, message(host.name), about: host) }
  }

  func add(_ record: Record) { state.decision.writes.append(record) }

  func delete(_ kind: Kind, _ uid: UID) { state.decision.deletes.append((kind, uid)) }

  func clusterEvent(_ reason: String, _ message: String) {
    if let cluster = state.cluster { state.event(.normal, reason, message, about: ObjectReference(cluster)) }
  }

  func event(_ reason: String, _ message: String) {
    if let machine {
      state.event(reason, message, about: machine)
    } else if state.cluster?.name == task.spec.item {
      clusterEvent(reason, message)
    }
  }
}

extension DecisionState {
  func event(_ reason: String, _ message: String, about machine: Machine) {
    event(.normal, reason, message, about: ObjectReference(machine))
  }
}
