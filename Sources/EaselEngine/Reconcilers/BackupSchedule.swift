internal import EaselModel
internal import EaselPlans

/// Backs up etcd and the keys of a cluster when the last backup is old enough, as the site's `backupHours` say. Alone writes the
/// condition `BackedUp`.
///
/// A cluster that is being changed is left alone, unless its operation is held between nodes. A backup that has failed on every control
/// plane is tried again after an hour.
struct BackupSchedule {
  static let name = "back-up-etcd"
  private static let retrySeconds = 3600.0

  static func reconcile(_ state: DecisionState) {
    guard let cluster = state.cluster, let initializedAt = cluster.status.initializedAt else { return }
    let last = state.lastTask(of: name)
    guard last?.status.state.isFinal ?? true else { return }
    let hasFallback = fallback(in: state) != nil
    if !hasFallback { note(last, in: state) }
    let hours = Double(state.site.spec.backupHours)
    guard hours > 0, state.operation.map({ $0.status.phase.isFinal || $0.heldAt != nil }) ?? true else { return }
    // A backup of another minor version cannot be restored.
    let isOutdated = cluster.status.backedUpVersion.map { $0.minor != cluster.status.kubernetesVersion?.minor } ?? false
    let due =
      isOutdated || cluster.status.damagedBackup != nil
      ? .zero : (cluster.status.backedUpAt ?? initializedAt).adding(seconds: hours * 3600)
    let failedAt = last?.status.state == .succeeded || hasFallback ? nil : last?.status.finishedAt
    let retry = failedAt?.adding(seconds: min(hours * 3600, retrySeconds)) ?? .zero
    guard state.now >= max(due, retry), cluster.status.conditions[Host.owned]?.status != .no,
      let request = state.platform.backup(in: state)
    else { return }
    let attempt = hasFallback ? (last?.spec.attempt ?? 0) + 1 : 1
    state.start(
      request, item: cluster.name, stage: "backup", attempt: attempt, for: name, "backing up etcd and the keys")
  }

  /// The control plane to try next, if the backup has failed on another one and none has succeeded since.
  static func fallback(in state: DecisionState) -> Machine? {
    guard let last = state.lastTask(of: name), last.status.state == .failed, last.spec.target.host != nil,
      last.status.finishedAt ?? .zero > state.cluster?.status.backedUpAt ?? .zero
    else { return nil }
    return state.backupSource(after: last)
  }

  /// A backup is named after its second, so two must not end in the same one.
  static func waitForPrevious(in state: DecisionState) -> Block? {
    let earliest = (state.cluster?.status.backedUpAt ?? .zero).adding(seconds: 1)
    if state.now < earliest { state.lookAgain(at: earliest) }
    let isRunning = state.lastTask(of: name)?.status.state.isFinal == false
    return isRunning || state.now < earliest ? .waiting("waiting for the previous backup") : nil
  }

  private static func note(_ last: DurableTask?, in state: DecisionState) {
    let done = state.cluster?.status.backedUpAt
    if let last, let failure = last.status.failure, last.status.finishedAt ?? .zero > done ?? .zero {
      let before = done.map { "the last one is of \($0)" } ?? "there is none"
      state.updateCluster {
        $0.status.conditions.set(
          "BackedUp", .no, reason: failure.code, message: "\(failure.message); \(before)", at: state.now)
      }
    } else if let damaged = state.cluster?.status.damagedBackup {
      let message =
        "backup \(damaged) is damaged; " + (done.map { "the last good one is of \($0)" } ?? "there is no good one")
      state.updateCluster {
        $0.status.conditions.set("BackedUp", .no, reason: "BackupDamaged", message: message, at: state.now)
      }
    } else if let done {
      state.updateCluster {
        $0.status.conditions.set("BackedUp", .yes, reason: "Saved", message: "last at \(done)", at: state.now)
      }
    }
  }
}
