package import EaselModel

extension TaskVerb {
  /// Check whether the host can take its role; changes nothing.
  package static let preflight = TaskVerb("preflight")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let preflight = TaskDefinition(
    .preflight, words: "check", impact: .none, isReadOnly: true, timeLimitSeconds: 60,
    simulation: Simulation((2, 1)),
    plan: Plan(
      title: { "check whether \($0.here) can be a \($0.member.role.words) node of \($0.clusterName)" },
      steps: { try $0.preflight() + $0.checkSettings() }))
}
