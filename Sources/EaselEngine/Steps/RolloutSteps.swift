internal import EaselModel

extension WorkflowStep {
  static let waitForWave = WorkflowStep(
    "wait-for-rollout", "Wait for its turn", items: { Item.cluster($0) },
    [
      Stage(
        name: Operation.Gate.rollout.rawValue, title: "waiting for its turn",
        isDone: { state, _ in state.cluster?.status.rollout?.hasStarted == true },
        act: { state, _ in
          switch state.cluster?.status.rollout.flatMap({ state.before.rollout?.verdict(for: $0) }) ?? .start {
          case .wait(let why): return .blocked(Block("Rollout", why))
          case .abort(let why): return state.leaveRollout(why)
          case .start:
            guard state.observation(after: state.operation?.spec.requestedAt ?? .zero) != nil else {
              return .blocked(.waiting("checking the cluster"))
            }
            guard state.cluster?.isReachable == true else {
              return .blocked(Block("Deferred", "deferred until the cluster can be reached"))
            }
            state.updateCluster { $0.status.rollout?.hasStarted = true }
            return .done
          }
        })
    ])

  /// In a rollout of an earlier release, a cluster starts when the one before it is healthy with the new version. It waits while that one is stopped, and
  /// aborts if that one was aborted, which in turn aborts the next.
  static let waitForPredecessor = WorkflowStep(
    "wait-for-rollout", "Wait for the previous cluster", items: { Item.cluster($0) },
    [
      Stage(
        name: "wait-for-rollout", title: "waiting for the previous cluster", sticky: true,
        isDone: { state, _ in state.predecessorAddOns?.allSatisfy { $0.status.phase == .healthy } == true },
        act: { state, _ in
          let name = state.operation?.spec.follows ?? ""
          if let running = state.predecessorOperation {
            let hasStopped = running.status.phase == .stopped
            return .blocked(Block("Rollout", hasStopped ? "the rollout has stopped at \(name)" : "waits for \(name)"))
          }
          if let addOns = state.predecessorAddOns, !addOns.contains(where: { $0.status.phase == .failed }) {
            return .blocked(Block("Rollout", "waits until the add-ons of \(name) are healthy"))
          }
          return state.leaveRollout("the rollout has failed at \(name)")
        })
    ])
}

extension DecisionState {
  fileprivate func leaveRollout(_ why: String) -> Act {
    operation?.spec.controls.append(.abort(at: now))
    lookAgain(at: now)
    return .blocked(Block("Rollout", why))
  }

  fileprivate var predecessorOperation: Operation? {
    before.predecessor?.operations.first { $0.spec.requestedAt <= operation?.spec.requestedAt ?? .zero }
  }

  /// Nil while its operation runs, and if it does not have the versions that this one changes to.
  fileprivate var predecessorAddOns: [AddOn]? {
    guard let other = before.predecessor?.cluster, let cluster, predecessorOperation == nil else { return nil }
    let new = cluster.spec.profiles.filter { operation?.spec.before?.profiles.contains($0) != true }
    guard new.allSatisfy(other.spec.profiles.contains) else { return nil }
    return AddOn.of(other, profile: before.profiles.composed(for: other.spec))
  }
}
