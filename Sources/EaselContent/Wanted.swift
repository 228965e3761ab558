internal import EaselFiles
internal import EaselModel
package import EaselPlans
internal import EaselYAML

/// The content that a site needs: a small file to take to a machine with a network, so that only the difference is
/// fetched.
package struct Wanted: Codable, Sendable {
  /// `v1.36`, or a full version; includes every version on the upgrade path.
  package var versions: [String]
  package var architectures: [String]
  /// Those of the clusters' settings and profiles; nil for none.
  package var images: [String]?
  /// Those that profiles seem to name outside their containers; nil for none.
  package var likelyImages: [String]?
  /// Whether a profile has charts; nil for false.
  package var helm: Bool?
  /// True if the site takes version tables from content. It is stated only for later minors, so that earlier builds can read the list.
  package var readsVersionTables: Bool?
  /// The existing files.
  package var here: [ContentIndex.Item]

  /// The last minor of the builds without version tables.
  static let newestBuiltInMinor = 36

  package init(versions: [VersionWish], architectures: [String], here: [ContentIndex.Item]) {
    (self.versions, self.architectures, self.here) = (versions.map(\.description), architectures, here)
    if versions.contains(where: { $0.minor > Self.newestBuiltInMinor }) { readsVersionTables = true }
  }

  /// Reads the output of `easel content wanted`.
  package init(file: String) throws {
    guard let data = try InputFile.read(file) else {
      throw EaselError(.notFound, .wantedUnreadable, "it does not exist or cannot be read", file: file)
    }
    guard let wanted = try YAMLReader.value(Wanted.self, bytes: data, file: file) else {
      throw EaselError(
        .usage, .wantedUnreadable, "the file is empty", advice: "create it at the site with: easel content wanted",
        file: file)
    }
    self = wanted
  }
}
