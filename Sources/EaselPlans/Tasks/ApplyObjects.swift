package import EaselModel

extension TaskVerb {
  /// Apply the Cluster API objects of the input, where the cluster's objects are now, with the account's credentials.
  /// Without a definition, only these are applied.
  package static let applyObjects = TaskVerb("apply-objects")
}

package struct ApplyInput: TaskInput {
  /// The objects as a JSON array; nil to apply only the credentials.
  package var definition: String?

  package init(definition: String?) { self.definition = definition }
}

extension TaskDefinition<ApplyInput, NoResult> {
  package static let applyObjects = TaskDefinition(
    .applyObjects, words: "apply the Cluster API objects of", impact: .none, timeLimitSeconds: 120)
}
