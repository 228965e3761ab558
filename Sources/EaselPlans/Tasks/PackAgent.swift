package import EaselModel

extension TaskVerb {
  /// Pack this program as the image of the agent in clusters, in the site's content store. Its outcome names the image.
  package static let packAgent = TaskVerb("pack-agent")
}

package struct PackResult: TaskData {
  /// Empty if none was packed.
  package var image: String
  /// Why a new cluster goes without an agent; nil if it gets one.
  package var obstacle: String?

  package init(image: String = "", obstacle: String? = nil) { (self.image, self.obstacle) = (image, obstacle) }

  func report(to site: any StatusWriter) {
    if let obstacle { site.event("NoAgent", "the cluster has no agent: \(obstacle)") }
  }
}

extension TaskDefinition<NoInput, PackResult> {
  package static let packAgent = TaskDefinition(
    .packAgent, words: "pack the agent's image for", impact: .none, timeLimitSeconds: 900,
    simulation: Simulation((3, 1)), succeeded: { task, site in task.result?.report(to: site) })
}
