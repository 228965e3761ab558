internal import EaselModel
package import EaselPlans

/// Removes Kubernetes versions and appliance images from a content directory.
package enum ContentRemoval {
  /// - Returns: the removed items; files that other versions need are kept.
  package static func remove(_ version: String, from path: String) throws -> [ContentIndex.Item] {
    let known = Set((try ContentDirectory(path: path)).index.knownVersions)
    guard known.contains(version) else {
      throw EaselError(
        .notFound, .versionNotFound, "there is no \(version) in \(path)",
        advice: "available: \(known.sorted().joined(separator: ", "))")
    }
    return try ContentWriter(path: path).remove(version)
  }
}

extension ContentIndex {
  fileprivate var knownVersions: [String] {
    (releases ?? []).map(\.version) + kubernetesVersions + items.compactMap { $0.osImage?.description }
      + easelReleases.map { "v\($0)" }
  }
}
