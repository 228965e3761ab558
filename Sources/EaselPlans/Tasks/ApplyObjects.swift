package import EaselModel

extension TaskVerb {
  /// Apply the Cluster API objects of the input, where the cluster's objects are now, with the account's credentials.
  /// Without a definition, only these are applied.
  package static let applyObjects = TaskVerb("apply-objects")
}

package struct ApplyInput: TaskInput {
  /// The objects as a JSON array; nil to apply only the credentials.
  package var definition: String?
  /// True leaves the MachineDeployments as they are, and deletes nothing. Nil for false.
  package var holdsPools: Bool?

  package init(definition: String?, holdsPools: Bool = false) {
    (self.definition, self.holdsPools) = (definition, holdsPools ? true : nil)
  }
}

extension TaskDefinition<ApplyInput, NoResult> {
  package static let applyObjects = TaskDefinition(
    .applyObjects, words: "apply the Cluster API objects of", impact: .none, timeLimitSeconds: 120)
}
