package import EaselClusterAPI
internal import EaselFiles
internal import EaselHostPlan
internal import EaselModel
internal import EaselPlans
internal import FoundationEssentials

extension Publication {
  /// A file of a provider's release. The projects publish no checksums, but GitHub does: with its description of the release.
  static func provider(_ release: ProviderRelease, _ file: String) -> Publication {
    let project = release.repository.split(separator: "/").last ?? ""
    return Publication(
      place: "github.com/\(release.repository)/releases/download/\(release.version)/\(file)",
      checksum: "api.github.com/repos/\(release.repository)/releases/tags/\(release.version)",
      items: [
        ContentIndex.Item(
          path: "providers/\(project)-\(release.version)/\(file)", sha256: "", size: 0, role: "provider",
          // Each release has its metadata.
          name: file.hasPrefix(project) ? file : "\(project)-\(file)", version: release.version, arch: "")
      ])
  }
}

extension ContentDirectory {
  /// Whether the folder has all files of a provider's release.
  package func has(_ release: ProviderRelease) -> Bool { items(of: release).count == release.files.count }

  private func items(of release: ProviderRelease) -> [ContentIndex.Item] {
    release.files.compactMap { file in
      let wanted = Publication.provider(release, file).items[0]
      return index.items.first { $0.isSameThing(as: wanted) && $0.isThere(in: path) }
    }
  }

  /// What a provider's release installs.
  ///
  /// - Parameter value: gives the value of a variable; nil if it has none.
  /// - Throws: `ContentDigest` for a damaged file, or what `ProviderComponents` refuses.
  package func components(
    of release: ProviderRelease, value: @escaping (String) -> String?
  ) throws -> ProviderComponents {
    let files = try items(of: release).map { item in
      let bytes = try InputFile.read("\(path)/\(item.path)") ?? []
      guard SHA256.hex(bytes) == item.sha256 else {
        throw EaselError(
          .failed, .contentDigest, "\(path)/\(item.path) does not match its digest",
          advice: "remove the file, then pull or add it again")
      }
      return bytes
    }
    return try ProviderComponents(release, files: files, value: value)
  }
}

extension Pull {
  /// Fetches the files of the providers, which are small.
  ///
  /// - Returns: the images that they name, if these are wanted.
  func fetchProviders(_ store: Store) throws -> [String] {
    // GitHub answers only some questions an hour, and one answer is about all files of a release.
    var checksums: [String: String] = [:]
    // One after another, because releases share files.
    for release in providers {
      for name in release.files {
        let file = Publication.provider(release, name)
        let text = try checksums[file.checksum] ?? checksum(of: file)
        checksums[file.checksum] = text
        try store.fetch(provider: file, checksum: text)
      }
    }
    guard let admitsImages, !providers.isEmpty else { return [] }
    let directory = try ContentDirectory(path: store.writer.path)
    // The names of images contain no variables.
    let images = try providers.flatMap { try directory.components(of: $0) { _ in "" }.images }
    try admitsImages(hosts(of: images))
    return images
  }
}

extension Pull.Store {
  fileprivate func fetch(provider file: Publication, checksum: String) throws {
    let download = try lookup.download(file, checksum: checksum)
    // That the site has it is not enough: it is read here.
    let item = download.items[0]
    let isThere = writer.index.items.contains {
      $0.isSameThing(as: item) && $0.published == item.published && $0.isThere(in: writer.path)
    }
    if isThere { return }
    pull.progress.expect(download.size, files: 1)
    _ = try fetch(download)
  }
}
