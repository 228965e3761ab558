package import EaselModel

extension ClusterObservation {
  /// `rollout`, if it is about the control plane. That comes before the pools.
  package var controlPlaneRollout: String? {
    rollout?.hasPrefix(Cluster.Adopted.controlPlaneKind) == true ? rollout : nil
  }

  /// Why a machine cannot be replaced now; nil if it can. Cluster API itself would delete any machine.
  package func objection(toReplacing name: String) -> EaselError? {
    func refusal(_ code: ErrorCode, _ message: String, _ advice: Advice) -> EaselError {
      EaselError(.refused, code, message, advice: advice)
    }
    let all = machines ?? []
    guard let machine = all.first(where: { $0.name == name }) else {
      return refusal(.unknownMachine, "Cluster API has no machine \"\(name)\"", "look again: \(easel: "get machines")")
    }
    let planes = all.filter { $0.role == .controlPlane && $0.phase != .deleting }
    if machine.role == .controlPlane, planes.count <= 1 {
      return refusal(
        .lastControlPlane, "\(name) is the only control-plane machine: the cluster would be lost with it",
        "scale the control plane to 3 first")
    }
    guard apiHealthy else {
      return refusal(.apiDown, "the cluster's API does not respond: \(message)", "repair the control plane first")
    }
    if machine.phase == .deleting { return refusal(.beingDeleted, "\(name) is already being deleted", "wait for it") }
    let outdated = all.first { $0.name != name && !$0.isUpToDate }.map { "\($0.name) is being replaced" }
    if let rollout = outdated ?? rollout {
      return refusal(.rolloutUnderWay, "Cluster API is still changing machines: \(rollout)", "wait until it is done")
    }
    return machine.role == .worker ? nil : quorumObjection(machine, planes, refusal)
  }

  /// etcd must agree to the removal, and go on after it.
  private func quorumObjection(
    _ machine: Machine, _ planes: [Machine], _ refusal: (ErrorCode, String, Advice) -> EaselError
  ) -> EaselError? {
    let ready = Set(nodes.lazy.filter(\.ready).map(\.name))
    let healthy = planes.filter { $0.phase == .running && $0.nodeName.map(ready.contains) ?? false }
    let others = healthy.count { $0.name != machine.name }
    if healthy.count >= planes.count / 2 + 1, others >= (planes.count - 1) / 2 + 1 { return nil }
    return refusal(
      .quorumAtRisk,
      "without \(machine.name), only \(others) of \(planes.count - 1) control-plane machines would be healthy",
      "repair the others first")
  }
}
