internal import EaselModel
package import EaselPlans
internal import EaselYAML
internal import FoundationEssentials

/// The content that a site needs: a small file to take to a machine with a network, so that only the difference is
/// fetched.
package struct Wanted: Codable, Sendable {
  /// `v1.36`, or a full version; includes every version on the upgrade path.
  package var versions: [String]
  package var architectures: [String]
  /// Those of the clusters' settings; nil for none.
  package var images: [String]?
  /// The existing files.
  package var here: [ContentIndex.Item]

  package init(versions: [VersionWish], architectures: [String], here: [ContentIndex.Item]) {
    (self.versions, self.architectures, self.here) = (versions.map(\.description), architectures, here)
  }

  /// Reads the output of `easel content wanted`.
  package init(file: String) throws {
    guard let data = FileManager.default.contents(atPath: file) else {
      throw EaselError(.notFound, "WantedUnreadable", "it does not exist or cannot be read", file: file)
    }
    guard let wanted = try YAMLReader.value(Wanted.self, bytes: Array(data), file: file) else {
      throw EaselError(
        .usage, "WantedUnreadable", "the file is empty", advice: "create it at the site with: easel content wanted",
        file: file)
    }
    self = wanted
  }
}
