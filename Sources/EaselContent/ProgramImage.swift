internal import CCurl
internal import CSys
internal import EaselFiles
internal import EaselHostPlan
internal import EaselModel
internal import EaselPlans
internal import FoundationEssentials

/// The running program as a container image: with the libraries that it has loaded, the certificates that it trusts, and helm.
///
/// Everything keeps its path, so the loader finds it there as it does here. The same files always produce the same image.
package enum ProgramImage {
  /// This release for the other architecture, as packages bring it.
  package struct OtherProgram: Sendable {
    package static let fileName = "cluster-agent.tar"

    let architecture: String
    /// Has /usr/bin/easel and its libraries.
    let archive: String

    package init(architecture: String, archive: String) { (self.architecture, self.archive) = (architecture, archive) }
  }

  private static let certificates = [
    "/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem",
  ]

  /// Writes an archive for `ctr images import`.
  ///
  /// - Parameters:
  ///   - name: the image's reference.
  ///   - helm: a statically linked program, as the project publishes it; nil leaves charts out.
  ///   - other: takes the place of the running program and its libraries.
  package static func write(to path: String, name: String, helm: String?, other: OtherProgram? = nil) throws -> (
    size: Int64, sha256: String
  ) {
    if other == nil, let problem = ccurl_load() {
      throw EaselError(
        .failed, .libcurlMissing, "loading libcurl, which the agent needs: \(String(cString: problem))",
        advice: Advice(CCURL_ADVICE))
    }
    var files: [(path: String, source: String, mode: Int64)] =
      other == nil ? libraries.map { ($0, $0, 0o755) } + [("/usr/bin/easel", "/proc/self/exe", 0o755)] : []
    if let helm { files.append(("/usr/bin/helm", helm, 0o755)) }
    if let trusted = certificates.first(where: { FileManager.default.fileExists(atPath: $0) }) {
      files.append((trusted, trusted, 0o644))
    }
    var layer: [UInt8] = []
    // Without them the folders would not be open to every user.
    for folder in Set(files.flatMap { folders(above: $0.path) }).sorted() {
      layer += ImageArchive.header(folder, 0, mode: 0o755)
    }
    for file in files.sorted(by: { $0.path < $1.path }) {
      let data = try contents(of: file.source)
      layer += ImageArchive.header(String(file.path.dropFirst()), Int64(data.count), mode: file.mode)
      layer += data
      layer += ImageArchive.padding(Int64(data.count))
    }
    // The other archive continues this one, and brings its end.
    layer += try other.map { try contents(of: $0.archive) } ?? Data(count: 1024)
    return try write(layer, for: other?.architecture ?? Pull.ownArchitecture, to: path, name: try ImageReference(name))
  }

  private static func contents(of path: String) throws -> Data {
    guard let data = FileManager.default.contents(atPath: path) else {
      throw EaselError(.notFound, .fileUnreadable, "reading \(path)", file: path)
    }
    return data
  }

  /// `lib/`, `lib/x86_64-linux-gnu/`.
  private static func folders(above path: String) -> [String] {
    path.indices.dropFirst().filter { path[$0] == "/" }.map { String(path[...$0].dropFirst()) }
  }

  private static func write(_ layer: [UInt8], for architecture: String, to path: String, name: ImageReference) throws
    -> (
      size: Int64, sha256: String
    )
  {
    let sha256 = SHA256.hex(layer)
    let configuration: JSON = [
      "architecture": .string(architecture), "os": "linux",
      "config": ["Entrypoint": ["/usr/bin/easel"], "Env": ["PATH=/usr/bin", "HOME=/tmp"], "User": "65534:65534"],
      "rootfs": ["type": "layers", "diff_ids": [.string("sha256:\(sha256)")]],
    ]
    func descriptor(_ type: String, _ digest: String, _ size: Int) -> JSON {
      [
        "mediaType": .string("application/vnd.oci.image.\(type)"), "digest": .string("sha256:\(digest)"),
        "size": .int(size),
      ]
    }
    let config = Array(configuration.text.utf8)
    let manifest: JSON = [
      "schemaVersion": 2, "mediaType": "application/vnd.oci.image.manifest.v1+json",
      "config": descriptor("config.v1+json", SHA256.hex(config), config.count),
      "layers": [descriptor("layer.v1.tar", sha256, layer.count)],
    ]
    let top = Array(manifest.text.utf8)
    var archive = ImageArchive(
      reference: name,
      top: ImageManifest.Descriptor(
        mediaType: "application/vnd.oci.image.manifest.v1+json", digest: "sha256:" + SHA256.hex(top),
        size: Int64(top.count)))
    archive.add(top)
    archive.add(config)
    archive.add(
      FilePart.Stream(name: "the layer", sources: ["memory"], sha256: sha256, size: Int64(layer.count)) {
        _, offset, sink in
        try layer.withUnsafeBytes { try sink(UnsafeRawBufferPointer(rebasing: $0[Int(offset)...])) }
      }, size: Int64(layer.count))
    // Written beside its place, so that there is never half of it.
    let partial = PartialFile(path: path + ".partial")
    let written = try partial.complete(archive.finish(), Progress())
    guard csys_rename_durably(partial.path, path) == 0 else { throw diskError("renaming a file to", path) }
    return (written.size, written.sha256)
  }

  /// The dynamic loader and all libraries, in the order in which they were loaded.
  private static var libraries: [String] {
    var paths: [String] = []
    var buffer = [CChar](repeating: 0, count: 4096)
    while csys_loaded_library(paths.count, &buffer, buffer.count) {
      paths.append(String(decoding: buffer.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) }, as: UTF8.self))
    }
    return paths
  }
}
