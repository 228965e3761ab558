internal import EaselModel
internal import EaselPlans

extension WorkflowStep {
  /// Every member has the release in between before the first one gets etcd's next minor.
  static let stepEtcd = WorkflowStep(
    "step-etcd", "Update etcd to the release that its next one needs", items: steppingMembers,
    expected: { !steppingMembers($0).isEmpty },
    [
      Stage(
        name: "step-etcd", title: "updating etcd",
        isDone: { state, item in state.succeeded(item: item.name, stage: "step-etcd") || !state.needsEtcdStep },
        gate: { state, item in state.hostGate(item) ?? state[item].flatMap(state.mayRestart) },
        act: { state, item in state.onOwnHost(.stepEtcd, item) })
    ]
  ).disruptive(minutes: 5)

  @Sendable private static func steppingMembers(_ state: DecisionState) -> [Item] {
    let recorded = state.recorded("step-etcd")
    return state.standingControlPlanes.filter {
      recorded.contains($0.name) || state.needsEtcdStep && state.isStaged($0)
    }.map { Item.machine($0) }
  }
}

extension DecisionState {
  fileprivate var needsEtcdStep: Bool {
    guard let version, !version.knownMinor.etcdStep.isEmpty else { return false }
    return standingControlPlanes.allSatisfy { $0.status.componentVersion.map { $0.minor < version.minor } ?? false }
  }
}
