internal import CSys
internal import EaselFiles
package import EaselModel
package import EaselPlans
internal import FoundationEssentials
internal import Glibc

/// A folder with `content.json` and its files, for reading. `ContentWriter` changes one.
package struct ContentDirectory: Sendable {
  package var path: String
  package var index: ContentIndex
  /// The index file as bytes, as covered by the signature.
  package var bytes: [UInt8]

  static let indexName = "content.json"
  static let signatureName = "content.json.minisig"

  /// - Throws: `ContentUnreadable`, `NewerContent`, or all errors in the index as one.
  package init(path: String) throws {
    guard let bytes = try InputFile.read("\(path)/\(Self.indexName)") else {
      throw EaselError(
        .notFound, .contentUnreadable, "there is no \(Self.indexName) in \(path)",
        advice: "use a folder created with: \(easel: "content pull --to DIR")")
    }
    try self.init(path: path, index: bytes)
  }

  /// With an index that was read elsewhere.
  package init(path: String, index bytes: [UInt8]) throws {
    (self.path, self.bytes) = (path, bytes)
    let (file, data) = ("\(path)/\(Self.indexName)", Data(bytes))
    try ContentFormat.refuseNewer(data, file: file)
    do {
      index = try JSONDecoder().decode(ContentIndex.self, from: data)
    } catch {
      throw EaselError(
        .failed, .contentUnreadable, "reading \(file): it is not a content index", advice: "create the folder again",
        file: file)
    }
    if let problem = EaselError.all(Array(index.problems().prefix(100))) { throw problem }
  }

  /// The items whose files exist.
  package var present: [ContentIndex.Item] { index.items.filter { $0.isThere(in: path) } }

  /// Signs the index and, through its digests, all files. The signature is in the place where `minisign -V` expects it.
  package func sign(with key: Minisign.SecretKey, at time: Timestamp) throws {
    let comment = "timestamp:\(time.milliseconds / 1000)\tfile:\(Self.indexName)\thashed"
    try writeDurably(Array(key.sign(bytes, trustedComment: comment).utf8), to: "\(path)/\(Self.signatureName)")
  }

  /// An item's file as a source to copy it from.
  func part(_ item: ContentIndex.Item) -> FilePart { item.part(at: "\(path)/\(item.path)") }
}

extension ContentIndex {
  /// The missing files of a release, by digest.
  func missing(_ release: Release) -> [String] {
    let here = Set(items.map(\.sha256))
    return release.files.filter { !here.contains($0) }
  }

  /// The index in canonical form: the same content always has the same bytes.
  func encoded() throws -> [UInt8] {
    var index = self
    index.version = ContentFormat.current
    index.items.sort { $0.path < $1.path }
    index.releases = (releases ?? []).map { Release(version: $0.version, arch: $0.arch, files: $0.files.sorted()) }
      .sorted { ($0.order, $0.arch) < ($1.order, $1.arch) }
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    return Array(try encoder.encode(index)) + [10]
  }
}

extension ContentIndex.Release {
  /// By version, not by text: v1.9.0 comes before v1.10.0.
  package var order: KubernetesVersion { KubernetesVersion(version) ?? KubernetesVersion(major: 0, minor: 0, patch: 0) }
}

extension ContentIndex.Item {
  /// For people: `kubelet v1.35.6 amd64`.
  package var title: String {
    if let osImage { return "\(osImage) \(name)" }
    if role == "source", let source { return source }
    let what = role == "image" ? images.first ?? name : version.isEmpty ? name : "\(name) \(version)"
    return arch.isEmpty ? what : "\(what) \(arch)"
  }

  /// A file that should have its digest, as a source to copy it from.
  func part(at path: String) -> FilePart {
    .stream(
      FilePart.Stream(name: title, sources: [path], sha256: sha256, size: size) { _, offset, sink in
        try OpenFile(reading: path).read(from: offset, sink)
      })
  }

  /// Whether its file exists in a folder with the right size.
  func isThere(in folder: String) -> Bool {
    var status = csys_status()
    return csys_status_of("\(folder)/\(path)", true, &status) == 0 && status.is_file && status.size == size
  }

  /// The published digest; the file's own digest if there is none.
  var published: String { digest ?? "sha256:\(sha256)" }

  /// Whether both are the same item, possibly with different bytes.
  func isSameThing(as other: Self) -> Bool {
    role == other.role && name == other.name && version == other.version && arch == other.arch
      && osImage == other.osImage && images.sorted() == other.images.sorted()
  }
}
