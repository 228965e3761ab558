internal import EaselFiles
internal import EaselHostPlan
package import EaselModel
internal import EaselPlans

/// The version table as a file of the content. It has the role `source`, which every released build accepts.
extension VersionTable {
  private static let itemName = "kubernetes-versions"

  var item: ContentIndex.Item {
    ContentIndex.Item(
      path: "sources/\(Self.itemName)-\(revision).json", sha256: SHA256.hex(bytes), size: Int64(bytes.count),
      role: "source",
      name: Self.itemName, version: "v1.\(revision).0", arch: "")
  }

  /// Adopts the newest table of a content folder. One that is damaged or of a later format is left out: the site keeps what it knows.
  package static func adopt(from folder: String) {
    guard let index = try? ContentDirectory(path: folder).index else { return }
    for item in index.items where item.role == "source" && item.name == itemName {
      guard KubernetesVersion(item.version)?.minor ?? 0 > current.revision,
        let bytes = try? InputFile.read("\(folder)/\(item.path)"), SHA256.hex(bytes) == item.sha256
      else { continue }
      try? VersionTable(bytes: bytes).adopt()
    }
  }

  /// What to tell before a minor is fetched that a site cannot simply use; nil if it can.
  ///
  /// - Parameter wanted: the list of the site that the content is for, if there is one.
  package func warning(for wish: VersionWish, wanted: Wanted? = nil) -> String? {
    let newest = minors.last?.number ?? 0
    if wish.minor == newest + 1 {
      return
        "Easel does not know \(wish) yet: a cluster can use it only with --allow-untested, by the rules of v1.\(newest)"
    }
    guard minors.contains(where: { $0.number == wish.minor }) else {
      return
        "no cluster can use \(wish): Easel knows \(KubernetesMinor.range). A later Easel brings later minors with its content"
    }
    guard let wanted, wanted.readsVersionTables != true, wish.minor > Wanted.newestBuiltInMinor else { return nil }
    return "the site's Easel may be too old for \(wish): versions up to 0.2 end at v1.\(Wanted.newestBuiltInMinor)"
  }
}

extension ContentWriter {
  /// Adds a small file, unless it is there.
  func add(_ bytes: [UInt8], as item: ContentIndex.Item) throws {
    guard !bytes.isEmpty, !index.items.contains(item) || !item.isThere(in: path) else { return }
    let partial = partial(item.name)
    try writeDurably(bytes, to: partial.path)
    try keep(partial, as: item)
  }
}
