internal import EaselModel
internal import EaselPlans

/// What a host needs to join, and when it must be minted anew. The engine knows names and ends, never values.
enum JoinSecrets {
  private static func names(for machine: Machine, in state: DecisionState) -> [String] {
    (state.distribution?.joinSecrets(for: machine.spec.role) ?? [])
      + state.nodeSettings.joinSecrets(for: machine.spec.role)
  }

  /// The names under which the store keeps them.
  static func stored(for machine: Machine, in state: DecisionState) -> [String] {
    names(for: machine, in: state).map { "cluster/\(machine.spec.cluster.uid)/\($0)" }
  }

  /// Nil when the secrets for a role are there and good for long enough; else why the join waits. Starts minting.
  static func missing(for machine: Machine, in state: DecisionState) -> Block? {
    guard let cluster = state.cluster else { return nil }
    let needed = state.now.adding(seconds: state.rules.secretMargin)
    let good = names(for: machine, in: state).allSatisfy { cluster.status.secrets[$0].map { $0 > needed } ?? false }
    if good { return nil }
    let slot = state.attempts(item: cluster.name, stage: "mint-join-secrets").last
    if let slot, !slot.status.state.isFinal { return .waiting("waiting for new join secrets") }
    guard case .task(let request) = state.request(.mintJoinSecrets, NoInput(), about: machine) else {
      return Block("NoControlPlane", "no control-plane machine can create join secrets")
    }
    switch Attempts(state: state).next(
      request, item: cluster.name, stage: "mint-join-secrets", retriedAt: state.lastRetry,
      reason: "creating join secrets")
    {
    case .doing: return .waiting("waiting for new join secrets")
    case .backingOff(let until, let failure):
      state.lookAgain(at: until)
      return .waiting("retrying soon: join secrets could not be created: \(failure.message)")
    case .stopped(let failure, _):
      return Block(failure.code, "join secrets could not be created: \(failure.message)", needsOperator: true)
    }
  }
}
