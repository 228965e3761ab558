internal import EaselModel
internal import EaselPlans

/// Stops a host that left a cluster without a reset when it comes back. Alone writes `Host.status.fence.stoppedAt`.
///
/// Its etcd is rejected by the others anyway; but with other old members it could form a second cluster, and its kubelet would register
/// the node again. A second cluster that has kept running is left to the operator: it may have the data that counts.
enum HostFence {
  static let name = "fence"
  private static let retrySeconds = 60.0
  /// A quorum that is younger than this, and than the fence, consists of hosts that were only switched on again.
  private static let servingSeconds = 600.0

  static func reconcile(_ state: DecisionState) {
    guard let host = state.hosts.values.first, state.site.restoredFrom == nil else { return }
    let last = state.lastTask(of: name)
    guard last?.status.state.isFinal ?? true else { return }
    guard let fence = host.status.fence, !state.isDeleted(host: host.uid) else {
      if let last { state.forget(last) }
      return
    }
    guard fence.stoppedAt == nil, fence.isServing != true, host.takesChanges, host.status.cluster == nil,
      host.status.leftover == fence.cluster.uid,
      state.operation?.spec.verb != .resetHost
    else { return }
    if let retry = last?.status.finishedAt?.adding(seconds: retrySeconds), state.now < retry {
      return state.lookAgain(at: retry)
    }
    let seconds = min(fence.since.map(state.now.seconds(since:)) ?? servingSeconds, servingSeconds)
    state.start(
      TaskRequest(.fence, FenceInput(servingSeconds: Int(seconds)), on: .freeHost(host)), item: host.name, stage: name,
      attempt: 1, for: name,
      "stopping the former member")
  }
}

extension Host {
  /// It does not respond, and not merely for lack of credentials here.
  var isDown: Bool {
    status.phase == .notReady
      && !DurableTask.Failure.credentialCodes.contains(status.conditions["Reachable"]?.reason ?? "")
  }

  var fenceWords: String { "\(name) does not respond and is not reset; if it comes back, Easel stops its old member" }
}
