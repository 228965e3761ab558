internal import EaselModel

extension WorkflowStep {
  /// In a rollout, a cluster starts when the one before it is healthy with the new version. It waits while that one is stopped, and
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
          state.operation?.spec.controls.append(.abort(at: state.now))
          state.lookAgain(at: state.now)
          return .blocked(Block("Rollout", "the rollout has failed at \(name)"))
        })
    ])
}

extension DecisionState {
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
