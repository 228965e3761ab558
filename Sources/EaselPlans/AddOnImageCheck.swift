package import EaselModel

/// Which images of a cluster's add-ons its hosts do not get from the site.
package struct AddOnImageCheck: Sendable {
  /// Of containers, from registries that the cluster's settings do not name.
  package private(set) var missing: [String]
  /// Layers whose charts could not be rendered when the profile was imported.
  package private(set) var unrendered: [Profile.Layer]
  /// Those of `fetchable(_:for:)` that the site lacks.
  package let toFetch: [String]
  private let others: [String]
  private let images: ProfileImages

  /// The images that an operation brings to the site: all but those of registries that the cluster's settings name.
  package static func fetchable(_ profile: Profile, for spec: Cluster.Spec) -> [String] {
    fetchable(profile.spec.images(values: spec.variables), for: spec)
  }

  private static func fetchable(_ images: ProfileImages, for spec: Cluster.Spec) -> [String] {
    let registries = Set(spec.settings.registries.map(\.host))
    return images.all.filter { !registries.contains(String($0.prefix { $0 != "/" })) }
  }

  package init(_ profile: Profile, for spec: Cluster.Spec, content: ContentIndex, arch: String) {
    images = profile.spec.images(values: spec.variables)
    toFetch = content.missing(images: Self.fetchable(images, for: spec), arch: arch)
    let missing = toFetch.filter(images.required.contains)
    self.missing = missing
    others = content.missing(images: images.all, arch: arch).filter { !missing.contains($0) }
    unrendered = images.incomplete.filter { $0.content != nil }
  }

  /// For a plan that is not refused.
  ///
  /// - Parameters:
  ///   - isOffline: the site may not download.
  ///   - isFetching: the operation fetches the images first.
  package func warnings(isOffline: Bool, isFetching: Bool) -> [String] {
    var warnings: [String] = []
    let absent = (missing + others).filter { !isFetching || !toFetch.contains($0) }.sorted()
    if !absent.isEmpty {
      warnings.append(
        "not in the site's content, so hosts need the registry: \(absent.joined(separator: ", ")) "
          + "(bring them with: easel content pull --profile PROFILE)")
    }
    for layer in images.incomplete {
      let remedy = layer.content == nil ? "import it as a new version" : "apply its folder again"
      warnings.append(
        "the images of the chart of \(layer.name) are not known, so hosts need the registry (\(remedy), or list them in images)"
      )
    }
    for (image, variable) in images.unresolved.sorted(by: { $0.key < $1.key }) {
      warnings.append("the image \(image) depends on \(variable), so hosts need the registry")
    }
    for (layer, pulled) in images.alwaysPulled.sorted(by: { $0.key < $1.key }) where isOffline {
      warnings.append(
        "pods of \(layer) always ask the registry for \(pulled.joined(separator: ", ")) "
          + "(give the layer imagePullPolicy: IfNotPresent)")
    }
    return warnings
  }
}
