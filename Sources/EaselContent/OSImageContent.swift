internal import EaselFiles
internal import EaselHostPlan
package import EaselModel
package import EaselPlans
internal import Glibc

/// Puts the files of an appliance image into a content directory.
package enum OSImageContent {
  /// The names of the parts' files, in the order of `ContentIndex.osImageParts`.
  package static let fileNames = ["boot.efi", "root.raw", "verity.raw"]

  /// Replaces an image of the same version.
  ///
  /// - Parameter files: in the order of `fileNames`. They are linked if possible, so they must not be changed in place afterwards.
  package static func add(_ image: OSImage, files: [String], to path: String) throws {
    let writer = try ContentWriter(path: path)
    _ = try OwnThreads(count: 2, tick: {}).map(Array(files.indices)) { index in
      var item = ContentIndex.Item(
        path: "os/amd64/\(image.reference.name)-\(image.reference.version)/\(fileNames[index])", sha256: "",
        size: try OpenFile(reading: files[index]).size(), role: "os", name: ContentIndex.osImageParts[index],
        version: "\(image.kubernetesVersion)")
      (item.osImage, item.sha256) = (image.reference, try digest(of: files[index]))
      let partial = writer.partial("os-\(fileNames[index])")
      try linkOrCopy(files[index], to: partial.path)
      try writer.keep(partial, as: item)
    }
    writer.finish()
  }

  package static func digest(of file: String) throws -> String {
    var hash = SHA256()
    try OpenFile(reading: file).read(from: 0) { hash.update($0) }
    return hash.finishHex()
  }

  /// Replaces the target, and flushes it.
  package static func linkOrCopy(_ source: String, to target: String) throws {
    _ = unlink(target)
    if link(source, target) == 0 { return try OpenFile(reading: target).sync() }
    let copy = try OpenFile(target)
    var offset: Int64 = 0
    try OpenFile(reading: source).read(from: 0) {
      try copy.write($0, at: offset)
      offset += Int64($0.count)
    }
    try copy.sync()
  }
}

extension ContentDirectory {
  /// The same directory with only one Kubernetes release, and the other files that a rule accepts.
  package func subset(_ version: KubernetesVersion, and isKept: (ContentIndex.Item) -> Bool) -> ContentDirectory {
    var subset = self
    subset.index.releases = index.releases?.filter { $0.version == "\(version)" && $0.arch == "amd64" }
    let files = Set((subset.index.releases ?? []).flatMap(\.files))
    subset.index.items = index.items.filter { files.contains($0.sha256) || isKept($0) }
    return subset
  }
}
