package import EaselModel

extension TaskVerb {
  /// Delete a cluster's Cluster API objects, and wait until the environment has deleted what belongs to them.
  package static let deleteObjects = TaskVerb("delete-objects")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let deleteObjects = TaskDefinition(
    .deleteObjects, words: "delete the machines of", impact: .dataLost, timeLimitSeconds: 3600,
    simulation: Simulation((180, 60)))
}
