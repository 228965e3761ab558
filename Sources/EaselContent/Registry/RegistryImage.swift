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
    _ reference: ImageReference, arch: String, addresses: [String], registry: RegistryClient, patience: Patience,
    belongsTo release: String
  ) throws {
    func wrong(_ why: String, advice: Advice) -> EaselError {
      EaselError(.failed, .imageInvalid, "\(reference): \(why)", advice: advice)
    }
    func manifest(_ version: String) throws -> (bytes: [UInt8], manifest: ImageManifest, type: String) {
      var bytes: [UInt8] = []
      var type = ""
      try patience.read("\(reference)", from: addresses, sink: { bytes += $0 }) { address, _, sink in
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
      guard let manifest = try? JSONDecoder().decode(ImageManifest.self, from: Data(bytes)) else {
        throw wrong("its manifest cannot be read", advice: "images in Docker's schema 1 format must be pushed again")
      }
      return (bytes, manifest, manifest.mediaType ?? type)
    }

    let top = try manifest(reference.version)
    var image = top
    var small = [top.bytes]
    if let platforms = top.manifest.manifests {
      guard let found = platforms.first(where: { $0.platform?.architecture == arch && $0.platform?.os == "linux" })
      else {
        let known = Set(platforms.compactMap(\.platform?.architecture)).subtracting(["unknown"]).sorted()
        throw wrong("it is not available for \(arch)", advice: "available: \(known.joined(separator: ", "))")
      }
      image = try manifest(found.digest)
      small.append(image.bytes)
    }
    guard let config = image.manifest.config, let layers = image.manifest.layers else {
      throw wrong("it has no layers", advice: "check that this is a container image")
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
    for bytes in small { archive.add(bytes) }
    var there: Set<String> = []
    for blob in [config] + layers where there.insert(blob.digest).inserted {
      guard let sha256 = blob.sha256, blob.size >= 0 else {
        throw wrong("the digest \(blob.digest) uses an unknown algorithm", advice: "push the image again")
      }
      archive.add(
        FilePart.Stream(name: "\(reference) \(arch)", sources: addresses, sha256: sha256, size: blob.size) {
          addresses, offset, sink in
          try patience.read("\(reference)", from: addresses, offset: offset, size: blob.size, sink: sink) {
            address, offset, sink in
            _ = try registry.get(address, "blobs/\(blob.digest)", offset: offset, sink: sink)
          }
        }, size: blob.size)
    }
    parts = archive.finish()
  }
}
