internal import EaselFiles
internal import EaselModel
package import EaselPlans
internal import FoundationEssentials
internal import Glibc

/// Some of the files of a trusted index, on their way through places that are not trusted.
extension ContentDirectory {
  /// Leaves exactly these files in a folder, each named by its digest. One that is damaged or incomplete there is written again.
  package func export(_ items: [ContentIndex.Item], to folder: String) throws {
    try makeFolder(folder)
    let byDigest = Dictionary(items.map { ($0.sha256, $0) }) { first, _ in first }
    for name in try FileManager.default.contentsOfDirectory(atPath: folder)
    where byDigest[name] == nil || (try? Verification.digest(of: "\(folder)/\(name)").sha256) != name {
      _ = unlink("\(folder)/\(name)")
    }
    let missing = byDigest.values.filter { access("\(folder)/\($0.sha256)", F_OK) != 0 }
    try requireSpace(missing.reduce(0) { $0 + $1.size }, at: folder)
    for item in missing { _ = try PartialFile(path: "\(folder)/\(item.sha256)").complete([part(item)], Progress()) }
  }

  /// Adds those of the files that `export` has left in a folder to a content directory.
  package func add(_ items: [ContentIndex.Item], exportedTo folder: String, to target: String) throws {
    try add(items.filter { access("\(folder)/\($0.sha256)", F_OK) == 0 }, to: target) {
      $0.part(at: "\(folder)/\($0.sha256)")
    }
  }

  /// The same from a web server that has a copy of this directory.
  package func add(_ items: [ContentIndex.Item], from url: String, by pull: Pull, to target: String) throws {
    try add(items, to: target) {
      pull.part($0.title, from: [url + (url.hasSuffix("/") ? "" : "/") + $0.path], $0.sha256, $0.size)
    }
  }

  private func add(
    _ items: [ContentIndex.Item], to target: String, part: @escaping @Sendable (ContentIndex.Item) -> FilePart
  ) throws {
    guard !items.isEmpty else { return }
    var carry = Carry(from: self)
    let after = ContentIndex(items: items + ((try? ContentDirectory(path: target))?.present ?? []))
    (carry.source.index.items, carry.part) = (items, part)
    carry.source.index.releases = index.releases?.filter { after.missing($0).isEmpty }
    _ = try carry.run(to: target)
  }
}
