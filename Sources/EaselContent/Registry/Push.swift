internal import EaselFiles
internal import EaselHostPlan
package import EaselModel
internal import EaselPlans
internal import FoundationEssentials

/// Uploads the images of a content folder to a registry, with the OCI distribution protocol. Each keeps its path and its tag.
package struct Push {
  /// Larger layers are uploaded in chunks, which not every registry takes.
  var chunkSize = 256 << 20
  private static let maxManifestBytes = 4 << 20

  private let target: RegistryAddress
  private let registry: RegistryClient

  /// - Parameter certificates: a file with the authorities to trust instead of the host's.
  package init(to target: RegistryAddress, certificates: String?, environment: [String: String]) {
    self.target = target
    // A registry is silent while it verifies and stores a layer.
    let http = HTTPClient(certificates: certificates ?? environment["SSL_CERT_FILE"], limits: .init(stallSeconds: 300))
    registry = RegistryClient(http: http, logins: RegistryLogins(environment: environment))
  }

  package func name(of image: String) throws -> String {
    var reference = try ImageReference(image)
    reference.registry = target.host + target.path
    return reference.description
  }

  /// Blocks. Layers that the registry has are not sent again.
  ///
  /// - Parameter report: gets the new name of each image that is there.
  /// - Throws: at once if the registry cannot be used; else, after the others, the errors of the images that it did not take.
  package func run(_ content: ContentDirectory, report: (String) -> Void) throws {
    var archives: [String: [String]] = [:]
    for item in content.present where item.role == "image" {
      for image in item.images { archives[image, default: []].append("\(content.path)/\(item.path)") }
    }
    var problems: [EaselError] = []
    var sources: [String: String] = [:]
    for (image, files) in archives.sorted(by: { $0.key < $1.key }) {
      let name = try name(of: image)
      do {
        if let other = sources.updateValue(image, forKey: name) {
          throw EaselError(
            .refused, .nameTaken, "\(other) is \(name) already", advice: "remove one of them from the content")
        }
        try push(try ImageReference(image), files)
        report(name)
      } catch let failure as HTTPFailure {
        let isLogin = [401, 403].contains(failure.status)
        let error = EaselError(
          .failed, .pushFailed, "pushing \(name): \(failure.reason)",
          advice: isLogin
            ? "log in with podman, docker or helm registry login; credential helpers are not asked"
            : "check the address, with http:// for a registry without TLS and --ca for a private authority, and repeat the command"
        )
        if isLogin || failure.status == nil { throw error }
        problems.append(error)
      } catch let error as EaselError { problems.append(error.wrapped("pushing \(image)")) }
    }
    if let error = EaselError.all(problems) { throw error }
  }

  /// - Parameter files: OCI layouts, one for each architecture.
  private func push(_ image: ImageReference, _ files: [String]) throws {
    let repository = "\(target.origin)\(target.path)/\(image.repository)"
    var documents: [String: [UInt8]] = [:]
    var top = JSON.null
    try entries(of: files) { digest, entry in
      guard entry.size <= Self.maxManifestBytes, case let bytes = try entry.bytes(),
        let json = try? JSON(parsing: bytes)
      else { return }
      documents[digest] = bytes
      guard entry.path.hasSuffix("index.json"), let listed = json.manifests.array else { return }
      let named = listed.first {
        (try? ImageReference($0.annotations["io.containerd.image.name"].string ?? "")) == image
      }
      top = named ?? (listed.count == 1 ? listed[0] : top)
    }
    guard let bytes = documents[top.digest.string ?? ""] else {
      throw EaselError(
        .failed, .imageInvalid, "its archive is no OCI layout",
        advice: "get it with: \(easel: "content pull --image \(image)")")
    }
    var index = try JSON(parsing: bytes)
    let platforms = (index.manifests.array ?? [top]).compactMap { descriptor in
      documents[descriptor.digest.string ?? ""].map { (descriptor: descriptor, bytes: $0) }
    }
    let blobs = try platforms.map { try JSON(parsing: $0.bytes) }.flatMap { [$0.config] + ($0.layers.array ?? []) }
    var missing = try Set(blobs.compactMap(\.digest.string)).filter { try !registry.hasBlob($0, in: repository) }
    if !missing.isEmpty {
      try entries(of: files) { digest, entry in
        if missing.remove(digest) != nil { try upload(entry, digest, to: repository) }
      }
    }
    func put(_ bytes: [UInt8], _ descriptor: JSON, as version: String) throws {
      try registry.upload(
        "PUT", repository, "manifests/\(version)", bytes, ["Content-Type: \(descriptor.mediaType.string ?? "")"])
    }
    for (descriptor, bytes) in platforms where descriptor != top {
      try put(bytes, descriptor, as: descriptor.digest.string ?? "")
    }
    guard platforms.count < index.manifests.array?.count ?? 0 else { return try put(bytes, top, as: image.version) }
    // Most registries refuse an index that names platforms which they do not have.
    do { try put(bytes, top, as: image.version) } catch let failure as HTTPFailure where failure.status != nil {
      guard !image.isDigest else {
        throw EaselError(
          .refused, .indexIncomplete,
          "the digest is that of all its platforms, and the registry does not take a part of them",
          advice: "name the image by its tag")
      }
      index.manifests = .array(platforms.map(\.descriptor))
      try put(Array(index.text.utf8), top, as: image.version)
    }
  }

  private func entries(of files: [String], _ body: (_ digest: String, TarReader.Entry) throws -> Void) throws {
    for file in files {
      try TarReader.read(file: file, named: file, limit: .max) {
        try body($0.path.split(separator: "/").suffix(2).joined(separator: ":"), $0)
      }
    }
  }

  private func upload(_ entry: TarReader.Entry, _ digest: String, to repository: String) throws {
    var location = try registry.upload("POST", repository, "blobs/uploads/", []) ?? ""
    var (chunk, offset) = ([UInt8](), 0)
    let type = "Content-Type: application/octet-stream"
    func flush(_ count: Int) throws {
      location =
        try registry.upload(
          "PATCH", repository, location, Array(chunk[..<count]),
          [type, "Content-Range: \(offset)-\(offset + count - 1)"])
        ?? location
      offset += count
      chunk.removeFirst(count)
    }
    try entry.read { bytes in
      chunk += bytes
      while chunk.count > chunkSize { try flush(chunkSize) }
    }
    if offset > 0 { try flush(chunk.count) }
    try registry.upload(
      "PUT", repository, location + (location.contains("?") ? "&" : "?") + "digest=\(digest)", chunk, [type])
  }
}
