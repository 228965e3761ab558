package import EaselModel
internal import EaselYAML

/// The content that profiles need at a site without a network.
package struct ProfileContent: Sendable {
  package private(set) var images: Set<String> = []
  /// Those that arguments, variables and ConfigMaps seem to name.
  package private(set) var likelyImages: Set<String> = []
  package private(set) var hasCharts = false
  /// The manifests and charts that they name by address.
  package private(set) var files: [ProfileSources.Fetched] = []
  /// Why some images are not known.
  package private(set) var gaps: [EaselError] = []

  package init() {}

  /// - Parameter values: of a cluster's variables.
  package mutating func add(_ profile: Profile, values: [String: String], forAnyChoice: Bool) {
    let found = profile.spec.images(values: values, forAnyChoice: forAnyChoice)
    images.formUnion(found.required)
    likelyImages = likelyImages.union(found.likely).subtracting(images)
    hasCharts = hasCharts || profile.spec.addOns.contains { $0.chart != nil }
    for (image, variable) in found.unresolved.sorted(by: { $0.key < $1.key }) {
      gaps.append(
        EaselError(
          .usage, .missingValue, "the image \(image) of \(profile.name) needs a value for the variable \(variable)",
          advice: "use --set \(variable)=VALUE"))
    }
    for layer in found.incomplete {
      gaps.append(
        EaselError(
          .failed, .imagesUnknown,
          "the images of the chart of \(layer.name) are not known"
            + (layer.content?.renderProblem.map { ": \($0)" } ?? ""),
          advice: layer.content == nil ? "use the profile's folder" : "or list them in the layer's images"))
    }
  }

  /// - Parameter folder: with one version, or with several.
  package mutating func add(folder: String, values: [String: String], sources: ProfileSources) throws {
    guard ProfileFolder.isOne(folder) else {
      throw EaselError(
        .notFound, .profileNotFound, "\(folder) contains no profile.yaml", advice: "use the path of a profile's folder"
      )
    }
    for profile in try ProfileFolder.read(folder, sources: sources).compactMap({ $0.record.as(Profile.self) }) {
      add(profile, values: values, forAnyChoice: true)
    }
    files = sources.fetched
  }
}

extension ProfileContent {
  /// That of the profile `edge`. An image that cannot be fetched is left out.
  package static func optionalEdge(from sources: ProfileSources) throws -> ProfileContent {
    var content = ProfileContent()
    try ProfileDraft(edgeFrom: .installed()).withFolder { try content.add(folder: $0, values: [:], sources: sources) }
    content.likelyImages.formUnion(content.images)
    content.images = []
    return content
  }
}

extension Pull {
  package mutating func include(_ content: ProfileContent) {
    images += content.images.sorted()
    likelyImages += content.likelyImages.sorted()
    profileFiles += content.files
    includesHelm = includesHelm || content.hasCharts
  }
}
