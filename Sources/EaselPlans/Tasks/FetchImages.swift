package import EaselModel

extension TaskVerb {
  /// Bring the images of a cluster's settings or add-ons into the site's content store. Its item is a `FetchItem`.
  package static let fetchImages = TaskVerb("fetch-images")
}

package struct FetchImagesInput: TaskInput {
  package var images: [String]

  package init(images: [String]) { self.images = images }
}

extension FetchItem {
  package static func images(arch: String) -> FetchItem { FetchItem("images", arch: arch) }

  /// They are optional: a host pulls from its registry what the site cannot get.
  package static func addOnImages(arch: String) -> FetchItem { FetchItem("add-on-images", arch: arch) }

  package var isImages: Bool { self == .images(arch: arch) || isAddOnImages }
  package var isAddOnImages: Bool { self == .addOnImages(arch: arch) }
}

extension ContentIndex {
  /// Those of the images that it lacks.
  package func missing(images: [String], arch: String) -> [String] {
    images.filter { item(withImage: $0, arch: arch) == nil }
  }
}

extension TaskDefinition<FetchImagesInput, FetchResult> {
  package static let fetchImages = TaskDefinition(
    .fetchImages, words: "fetch", impact: .none, timeLimitSeconds: 86_400,
    simulation: Simulation((10, 5), parts: ["download", "verify the digests"]))
}
