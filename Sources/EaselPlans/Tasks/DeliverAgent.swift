package import EaselModel

extension TaskVerb {
  /// Run the agent in a cluster in controller mode. Unless its image is in a registry, it is uploaded through the cluster's API.
  package static let deliverAgent = TaskVerb("deliver-agent")
}

extension TaskDefinition<AgentInput, PackResult> {
  package static let deliverAgent = TaskDefinition(
    .deliverAgent, words: "start the agent in", impact: .none, isCancellable: true, timeLimitSeconds: 3600,
    simulation: Simulation((20, 10)),
    succeeded: { task, site in
      Self.noteAgent(task, site)
      let image = task.result?.image ?? ""
      site.updateCluster {
        $0.status.agent?.uploadedImage = image
        if !image.isEmpty { $0.status.agent?.image = image }
      }
      task.result?.report(to: site)
    })
}
