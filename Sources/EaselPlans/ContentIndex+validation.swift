package import EaselModel

extension ContentIndex {
  /// The valid roles of items.
  package static let roles = ["binary", "cni", "image", "provider", "os", "source"]

  /// The maximum size of a file in bytes, so that sums do not overflow.
  private static let mostBytes: Int64 = 1 << 44

  /// Validates the index: duplicates, malformed digests, unknown roles, paths outside of the directory.
  ///
  /// - Returns: one error per problem, with the path of its field; empty if the index is valid.
  package func problems() -> [EaselError] {
    var problems: [EaselError] = []
    func report(_ index: Int, _ field: String, _ message: String) {
      problems.append(
        EaselError(
          .refused, .contentInvalid, "content.json: \(message)", advice: "create the content directory again",
          field: "items[\(index)].\(field)"))
    }
    if !(1...2).contains(version) {
      problems.append(
        EaselError(
          .refused, .contentInvalid, "content.json has version \(version); this build supports versions 1 and 2",
          advice: "use a content directory created for this build", field: "version"))
    }
    for (index, release) in (releases ?? []).enumerated()
    where KubernetesVersion(release.version) == nil || !release.files.allSatisfy(Self.isDigest) {
      problems.append(
        EaselError(
          .refused, .contentInvalid,
          "content.json: \"\(release.version)\" is not a release with SHA-256 digests as its files",
          advice: "create the content directory again", field: "releases[\(index)]"))
    }
    var paths: Set<String> = []
    var identities: Set<[String]> = []
    for (index, item) in items.enumerated() {
      if !paths.insert(item.path).inserted { report(index, "path", "\(item.path) is listed twice") }
      let identity =
        [item.role, item.name, item.version, item.arch, item.osImage?.description ?? ""] + item.images.sorted()
      if !identities.insert(identity).inserted {
        report(index, "name", "\(item.role) \(item.name) \(item.version) for \(item.arch) is listed twice")
      }
      if !Self.roles.contains(item.role) {
        report(index, "role", "\"\(item.role)\" is not a role; roles are \(Self.roles.joined(separator: ", "))")
      }
      if !Self.isDigest(item.sha256) {
        report(index, "sha256", "\(item.path): \"\(item.sha256)\" is not a SHA-256 digest of 64 lower-case hex digits")
      }
      if item.size <= 0 { report(index, "size", "\(item.path) has no size") }
      if item.size > Self.mostBytes { report(index, "size", "\(item.path) has an invalid size of \(item.size) bytes") }
      if !Self.staysInside(item.path) {
        report(index, "path", "\"\(item.path)\" is not a path inside the content directory")
      }
      if item.role == "image" && item.images.isEmpty {
        report(index, "images", "\(item.path) does not list its image references")
      }
      if (item.role == "os") != (item.osImage != nil) {
        report(index, "osImage", "\(item.path): files of the role os, and only they, name their image")
      }
      for image in item.images where !Argument.isImageReference(image) {
        report(index, "images", "\"\(image)\" is not an image reference such as registry/name:tag")
      }
      if !Argument.isFileName(item.name) {
        report(index, "name", "\"\(item.name)\" is not a name of letters, digits, dots, dashes and underscores")
      }
      if !item.version.isEmpty && KubernetesVersion(item.version) == nil {
        report(index, "version", "\"\(item.version)\" is not a version such as v1.31.4")
      }
    }
    return problems
  }

  private static func isDigest(_ text: String) -> Bool {
    text.utf8.count == 64 && text.utf8.allSatisfy { (48...57).contains($0) || (97...102).contains($0) }
  }

  private static func staysInside(_ path: String) -> Bool {
    !path.isEmpty && !path.hasPrefix("/") && !path.utf8.contains(0)
      && !path.split(separator: "/", omittingEmptySubsequences: false).contains {
        $0.isEmpty || $0 == ".." || $0 == "."
      }
  }
}
