internal import EaselHostPlan
package import EaselModel
package import EaselPlans
internal import Glibc

/// Puts a release of Easel into a content directory, and takes it out again.
package enum ReleaseContent {
  /// For this machine's architecture. It replaces another build of the same release.
  package static func add(_ release: ReleaseNumber, program: String, agent: String, to path: String) throws {
    let writer = try ContentWriter(path: path)
    for (name, file) in [("easel", program), ("easel-agent", agent)] {
      let item = ContentIndex.Item(
        path: "easel/\(release)/\(Pull.ownArchitecture)/\(name)", sha256: try OSImageContent.digest(of: file),
        size: try OpenFile(reading: file).size(), role: "binary", name: name, version: "v\(release)",
        arch: Pull.ownArchitecture)
      let partial = writer.partial("\(item.sha256.prefix(16))-\(name)")
      _ = try partial.complete([item.part(at: file)], Progress())
      try writer.keep(partial, as: item)
    }
    writer.finish()
  }

  /// Copies its programs into a folder, and checks their digests on the way. They are on the disk when it returns.
  package static func install(_ items: [ContentIndex.Item], from content: String, to folder: String) throws {
    try makeFolder(folder)
    try requireSpace(items.reduce(0) { $0 + $1.size }, at: folder)
    for item in items {
      let partial = PartialFile(path: "\(folder)/\(item.name).partial")
      unlink(partial.path)
      _ = try partial.complete([item.part(at: "\(content)/\(item.path)")], Progress())
      chmod(partial.path, 0o755)
      try renameDurably(partial.path, to: "\(folder)/\(item.name)")
    }
  }
}
