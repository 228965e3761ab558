internal import EaselModel
internal import EaselPlans

/// Copies the content of one directory into another, for example from a stick to a site.
///
/// Resumes when it is repeated. Existing files are not copied again.
package struct Carry: Sendable {
  package var source: ContentDirectory
  package let progress = Progress()
  package var tick: @Sendable () -> Void = {}
  /// Reads a file that is not in the source's own folder.
  var part: (@Sendable (ContentIndex.Item) -> FilePart)?

  package init(from source: ContentDirectory) { self.source = source }

  package struct Result: Codable, Sendable {
    /// The complete Kubernetes versions, with their architectures.
    package var releases: [String]
    package var added: [String]
    package var size: Int64
  }

  /// - Throws: `ContentIncomplete` if files of a release are still missing; the others have been added.
  package func run(to path: String) throws -> Result {
    let writer = try ContentWriter(path: path)
    let here = writer.index.items.filter { $0.isThere(in: path) }
    let missing = source.index.items.filter { item in
      !here.contains { $0.sha256 == item.sha256 && $0.isSameThing(as: item) }
    }
    try refuseChangedImages(missing, in: writer.index)
    let size = missing.reduce(0) { $0 + $1.size }
    try requireSpace(size, at: path)
    progress.expect(size, files: missing.count)
    // One file is verified while another is written to the disk.
    _ = try OwnThreads(count: 2, tick: tick).map(missing) { item in
      progress.begin(item.title)
      defer { progress.end(item.title) }
      let file = writer.partial("\(item.sha256.prefix(16))-\(item.path.replacing("/", with: "-"))")
      _ = try file.complete([part?(item) ?? source.part(item)], progress)
      try writer.keep(file, as: item)
      progress.tell("\(item.title)  \(megabytes(item.size))")
    }
    let releases = source.index.releases ?? []
    let complete = releases.filter { writer.index.missing($0).isEmpty }
    try writer.seal(complete)
    writer.finish()
    if let signature = source.signature, try ContentDirectory(path: path).bytes == source.bytes {
      try writer.sign(Array(signature.utf8))
    }
    if let lacking = releases.first(where: { !writer.index.missing($0).isEmpty }) {
      throw EaselError(
        .failed, .contentIncomplete,
        "\(writer.index.missing(lacking).count) files are still missing for \(lacking.version) on \(lacking.arch): the added content was made for "
          + "another site",
        advice:
          "pull the version without --for, or with the list of this site: \(easel: "content wanted --version \(lacking.version)")"
      )
    }
    return Result(
      releases: complete.map { "\($0.version) \($0.arch)" }.sorted(), added: missing.map(\.title).sorted(), size: size)
  }

  /// Boxes know an image by its version alone: they would never take the second one.
  private func refuseChangedImages(_ new: [ContentIndex.Item], in index: ContentIndex) throws {
    for item in new {
      guard let image = item.osImage,
        index.items.contains(where: { $0.osImage == image && $0.name == item.name && $0.sha256 != item.sha256 })
      else { continue }
      throw EaselError(
        .conflict, .imageDiffers, "the content already has another image \(image)",
        advice:
          "raise the version in appliance.yaml and build again; or, if no box runs it: \(easel: "content remove \(image)")"
      )
    }
  }
}
