package import EaselModel

extension TaskVerb {
  /// Install what nodes need to become Ready: the network layer, and the environment's cloud provider.
  package static let installNetwork = TaskVerb("install-network")
}

extension TaskDefinition<AgentInput, NoResult> {
  package static let installNetwork = TaskDefinition(
    .installNetwork, words: "install the network layer in", impact: .none, isCancellable: true,
    timeLimitSeconds: 1200, simulation: Simulation((30, 20)), succeeded: Self.noteAgent)
}
