package import EaselModel

extension TaskVerb {
  /// Run the agent in a cluster in controller mode. Unless its image is in a registry, it is uploaded through the cluster's API.
  package static let deliverAgent = TaskVerb("deliver-agent")
}

package struct DeliveryResult: TaskData {
  /// Empty if nothing was uploaded.
  package var image: String
  /// Why the cluster has no agent; nil if it has one.
  package var obstacle: String?

  package init(image: String = "", obstacle: String? = nil) { (self.image, self.obstacle) = (image, obstacle) }
}

extension TaskDefinition<AgentInput, DeliveryResult> {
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
      if let obstacle = task.result?.obstacle { site.event("NoAgent", "the cluster has no agent: \(obstacle)") }
    })
}
