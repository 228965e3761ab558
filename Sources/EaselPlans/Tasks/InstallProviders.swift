package import EaselModel

extension TaskVerb {
  /// Install Cluster API's providers in the new cluster, so that it can manage itself.
  package static let installProviders = TaskVerb("install-providers")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let installProviders = TaskDefinition(
    .installProviders, words: "install Cluster API in", impact: .none, isCancellable: true, timeLimitSeconds: 900,
    simulation: Simulation((60, 20)))
}
