package import EaselModel

extension TaskVerb {
  /// Install this build's releases of Cluster API and its providers in a cluster that manages itself.
  package static let upgradeProviders = TaskVerb("upgrade-providers")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let upgradeProviders = TaskDefinition(
    .upgradeProviders, words: "upgrade Cluster API in", impact: .none, timeLimitSeconds: 1800,
    simulation: Simulation((60, 20)))
}
