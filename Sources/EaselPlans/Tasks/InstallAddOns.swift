package import EaselModel

extension TaskVerb {
  /// Give a cluster in controller mode the definition of its add-ons, and wait until they are healthy.
  package static let installAddOns = TaskVerb("install-add-ons")
}

extension TaskDefinition<AgentInput, NoResult> {
  package static let installAddOns = TaskDefinition(
    .installAddOns, words: "install the add-ons of", impact: .none, isCancellable: true, timeLimitSeconds: 1800,
    simulation: Simulation((30, 20)), succeeded: Self.noteAgent)
}

extension TaskDefinition where Input == AgentInput {
  /// The cluster has the definition now, and reports by it.
  static func noteAgent(_ task: FinishedTask<AgentInput, Output>, _ site: any StatusWriter) {
    guard let agent = task.input?.agent, let definition = agent.definition else { return }
    site.updateCluster {
      let uploadedImage = $0.status.agent?.uploadedImage
      $0.status.agent = Cluster.Agent(
        image: agent.image, profile: definition.cluster.profile, installedAt: task.endedAt,
        definition: ClusterResource.Spec(definition.cluster))
      $0.status.agent?.readsContent = definition.readsContent
      $0.status.agent?.uploadedImage = uploadedImage
    }
  }
}
