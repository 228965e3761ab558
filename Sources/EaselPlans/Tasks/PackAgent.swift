package import EaselModel

extension TaskVerb {
  /// Pack this program as the image of the agent in clusters, in the site's content store. Its outcome names the image.
  package static let packAgent = TaskVerb("pack-agent")
}

package struct PackResult: TaskData {
  package var image: String

  package init(image: String) { self.image = image }
}

extension TaskDefinition<NoInput, PackResult> {
  package static let packAgent = TaskDefinition(
    .packAgent, words: "pack the agent's image for", impact: .none, timeLimitSeconds: 900,
    simulation: Simulation((3, 1)))
}
