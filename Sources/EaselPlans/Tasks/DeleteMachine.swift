package import EaselModel

extension TaskVerb {
  /// Delete a machine through Cluster API, which drains it first, and wait until it is gone.
  package static let deleteMachine = TaskVerb("delete-machine")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let deleteMachine = TaskDefinition(
    .deleteMachine, words: "delete", impact: .dataLost, isCancellable: true, timeLimitSeconds: 5400,
    simulation: Simulation((40, 20)),
    risk: { _, _ in "a disruption budget may delay it by up to an hour" })
}
