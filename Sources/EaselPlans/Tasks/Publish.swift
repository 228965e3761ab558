package import EaselModel

extension TaskVerb {
  /// Write the cluster's definition into the cluster. Runs on a control-plane host.
  package static let publish = TaskVerb("publish")
}

package struct PublishInput: TaskInput {
  /// A `PublishedCluster` as JSON.
  package var definition: String

  package init(definition: String) { self.definition = definition }
}

extension TaskDefinition<PublishInput, NoResult> {
  package static let publish = TaskDefinition(
    .publish, words: "write the definition into", impact: .none, timeLimitSeconds: 60,
    plan: Plan(
      title: { context, _ in "publish the definition of \(context.clusterName)" }, steps: { try $0.publish($1) }))
}
