package import EaselModel

extension TaskVerb {
  /// Check that the management cluster can take over a cluster's objects and delete its machines.
  package static let checkDeletion = TaskVerb("check-deletion")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let checkDeletion = TaskDefinition(
    .checkDeletion, words: "check the deletion of", impact: .none, isReadOnly: true, timeLimitSeconds: 60)
}
