package import EaselModel

extension TaskVerb {
  /// Write an image to the other slot of a box, while the old one runs.
  package static let stageImage = TaskVerb("stage-image")
}

package struct StageImageInput: TaskInput {
  package var image: OSImage.Reference

  package init(image: OSImage.Reference) { self.image = image }
}

extension TaskDefinition<StageImageInput, NoResult> {
  package static let stageImage = TaskDefinition(
    .stageImage, words: "stage the system image on", impact: .none, timeLimitSeconds: 3600,
    simulation: Simulation((40, 10), parts: ["check the space", "copy the image", "write the other slot"]),
    plan: Plan(title: { "stage \($1.image) on \($0.here)" }, steps: { try $0.stageImage($1.image) }))
}
