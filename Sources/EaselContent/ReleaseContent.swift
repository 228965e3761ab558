internal import EaselFiles
internal import EaselHostPlan
package import EaselModel
package import EaselPlans
internal import Glibc

/// Puts a release of Easel into a content directory, and takes it out again.
package enum ReleaseContent {
  /// For this machine's architecture. It replaces another build of the same release.
  ///
  /// - Parameter others: the files for hosts of the other architecture, by their names.
  package static func add(
    _ release: ReleaseNumber, program: String, agent: String, others: [String: String] = [:], to path: String
  ) throws {
    let writer = try ContentWriter(path: path)
    let own = [("easel", program), ("easel-agent", agent)].map { ($0, $1, Pull.ownArchitecture) }
    let otherArchitecture = Pull.ownArchitecture == "amd64" ? "arm64" : "amd64"
    for (name, file, arch) in own + others.sorted(by: <).map({ ($0, $1, otherArchitecture) }) {
      let item = ContentIndex.Item(
        path: "easel/\(release)/\(arch)/\(name)", sha256: try OSImageContent.digest(of: file),
        size: try OpenFile(reading: file).size(), role: "binary", name: name, version: "v\(release)",
        arch: arch)
      let partial = writer.partial("\(item.sha256.prefix(16))-\(name)")
      _ = try partial.complete([item.part(at: file)], Progress())
      try writer.keep(partial, as: item)
    }
    writer.finish()
  }

  /// Copies its programs into a folder, and checks their digests on the way. They are on the disk when it returns.
  /// Those of another architecture than the first go into a folder with that machine's name.
  package static func install(_ items: [ContentIndex.Item], from content: String, to folder: String) throws {
    try makeFolder(folder)
    try requireSpace(items.reduce(0) { $0 + $1.size }, at: folder)
    for item in items {
      let folder = item.arch == items[0].arch ? folder : "\(folder)/\(ContentIndex.machine(of: item.arch))"
      try makeFolder(folder)
      let partial = PartialFile(path: "\(folder)/\(item.name).partial")
      unlink(partial.path)
      _ = try partial.complete([item.part(at: "\(content)/\(item.path)")], Progress())
      chmod(partial.path, 0o755)
      try renameDurably(partial.path, to: "\(folder)/\(item.name)")
    }
  }
}
