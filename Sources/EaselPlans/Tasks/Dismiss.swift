package import EaselModel

extension TaskVerb {
  /// Take the agent off a host again. Done by the transport, without a plan.
  package static let dismiss = TaskVerb("dismiss")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let dismiss = TaskDefinition(
    .dismiss, words: "uninstall the agent from", impact: .settingsChange, timeLimitSeconds: 120,
    simulation: Simulation((2, 1)))
}
