internal import EaselHostPlan
internal import EaselModel
internal import EaselPlans
internal import FoundationEssentials

/// An image for one architecture in a registry, without its layers.
///
/// The result is one file: a tar archive with an OCI image layout, for `ctr images import`. It contains the original
/// index, so that the image keeps its digest and signatures, and the manifest, configuration and layers of one
/// architecture. The same image always produces the same bytes.
struct RegistryImage: Sendable {
  var reference: ImageReference
  /// The digest of the image index.
  var digest: String
  var item: ContentIndex.Item
  var parts: [FilePart]

  var size: Int64 { parts.reduce(0) { $0 + ($1.size ?? 0) } }

  /// - Parameter belongsTo: the Kubernetes version that the image belongs to, if it is only one.
  init(
    _ reference: ImageReference, arch: String, addresses: [String], registry: RegistryClient, reader: ResumingReader,
    belongsTo release: String
  ) throws {
    func wrong(_ why: String, advice: Advice) -> EaselError {
      EaselError(.failed, .imageInvalid, "\(reference): \(why)", advice: advice)
    }
    func manifest(_ version: String) throws -> (bytes: [UInt8], manifest: ImageManifest, type: String) {
      var bytes: [UInt8] = []
      var type = ""
      try reader.read("\(reference)", from: addresses, sink: { bytes += $0 }) { address, _, sink in
        bytes = []
        let response = try registry.get(address, "manifests/\(version)") { part in
          guard bytes.count + part.count <= 4 << 20 else {
            throw wrong("its manifest has more than 4 MB", advice: "check what \(address.withoutLogin) returns")
          }
          try sink(part)
        }
        if response.isWebPage { throw HTTPFailure.webPage(address) }
        type = response.headers["content-type"].map { String($0.prefix { $0 != ";" }).trimmed } ?? ""
      }
      let found = "sha256:" + SHA256.hex(bytes)
      if version.contains(":"), found != version {
        throw EaselError(
          .failed, .contentDigest,
          "\(reference) from \(addresses.map(\.withoutLogin).joined(separator: ", ")): the manifest's digest is "
            + "\(found), expected \(version)", advice: "the registry or a proxy changes files")
      }
      guard let manifest = try? ImageManifest(json: bytes) else {
        throw wrong("its manifest cannot be read", advice: "images in Docker's schema 1 format must be pushed again")
      }
      return (bytes, manifest, manifest.mediaType ?? type)
    }

    let top = try manifest(reference.version)
    var images = [top]
    if let entries = top.manifest.manifests {
      // containerd's import needs every entry that it matches, such as one with gzip and one with zstd.
      var digests: Set<String> = []
      let found = entries.filter { $0.platform?.isBaseline(of: arch) == true && digests.insert($0.digest).inserted }
      guard !found.isEmpty else {
        let known = Set(entries.compactMap(\.platform).map { $0.architecture + ($0.variant.map { "/" + $0 } ?? "") })
          .subtracting(["unknown"]).sorted()
        throw wrong("it is not available for \(arch)", advice: "available: \(known.joined(separator: ", "))")
      }
      images = try found.map { try manifest($0.digest) }
    } else if let config = top.manifest.config, config.size <= 4 << 20 {
      var bytes: [UInt8] = []
      try reader.read("\(reference)", from: addresses, sink: { if bytes.count < config.size { bytes += $0 } }) {
        address, _, sink in
        bytes = []
        _ = try registry.get(address, "blobs/\(config.digest)", sink: sink)
      }
      if let own = try? JSON(parsing: bytes).architecture.string, own != arch {
        throw wrong("it is not available for \(arch)", advice: "available: \(own)")
      }
    }
    let blobs = try images.flatMap { image in
      guard let config = image.manifest.config, let layers = image.manifest.layers else {
        throw wrong("it has no layers", advice: "check that this is a container image")
      }
      return [config] + layers
    }
    self.reference = reference
    digest = "sha256:" + SHA256.hex(top.bytes)
    // Tags can move, and an image can have several names.
    let short = SHA256.hex("\(reference)@\(digest)".utf8).prefix(8)
    let tag = reference.isDigest ? "" : reference.version + "-"
    item = ContentIndex.Item(
      path: "images/\(arch)/\(reference.name)-\(tag)\(short).tar", sha256: "", size: 0, role: "image",
      name: reference.name, version: release, arch: arch, images: ["\(reference)"], source: "\(reference)",
      digest: digest)

    var archive = ImageArchive(
      reference: reference,
      top: ImageManifest.Descriptor(
        mediaType: top.type, digest: digest, size: Int64(top.bytes.count)))
    for bytes in [top.bytes] + (top.manifest.manifests == nil ? [] : images.map(\.bytes)) { archive.add(bytes) }
    var there: Set<String> = []
    for blob in blobs where there.insert(blob.digest).inserted {
      guard let sha256 = blob.sha256, blob.size >= 0 else {
        throw wrong("the digest \(blob.digest) uses an unknown algorithm", advice: "push the image again")
      }
      archive.add(
        FilePart.Stream(name: "\(reference) \(arch)", sources: addresses, sha256: sha256, size: blob.size) {
          addresses, offset, sink in
          try reader.read("\(reference)", from: addresses, offset: offset, size: blob.size, sink: sink) {
            address, offset, sink in
            _ = try registry.get(address, "blobs/\(blob.digest)", offset: offset, sink: sink)
          }
        }, size: blob.size)
    }
    parts = archive.finish()
  }
}
