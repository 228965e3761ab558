internal import EaselFiles
internal import EaselHostPlan
internal import EaselModel
internal import EaselPlans

extension ProgramImage {
  /// The name of its item in a content directory.
  package static let itemName = "easel-agent"

  /// Runs `body` with a temporary content directory that has only this image.
  package static func withContent(name: String, helm: TemporaryProgram, _ body: (ContentDirectory) throws -> Void)
    throws
  {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime((folder, helm)) {} }
    _ = try add(to: folder.path, name: name, helm: helm.path)
    try body(ContentDirectory(path: folder.path))
  }

  /// Packs the program into a content directory, in the place of an earlier one.
  ///
  /// - Returns: the archive's size in bytes.
  /// - Throws: `ContentBusy` while somebody else writes there.
  package static func add(to folder: String, name: String, helm: String?, other: OtherProgram? = nil) throws -> Int64 {
    let writer = try ContentWriter(path: folder)
    let file = writer.partial("\(itemName).tar")
    let (size, sha256) = try write(to: file.path, name: name, helm: helm, other: other)
    try writer.keep(
      file,
      as: ContentIndex.Item(
        path: "images/\(other.map { "\($0.architecture)/" } ?? "")\(itemName).tar", sha256: sha256, size: size,
        role: "image", name: itemName,
        version: "", arch: other?.architecture ?? Pull.ownArchitecture, images: [name]))
    return size
  }
}
