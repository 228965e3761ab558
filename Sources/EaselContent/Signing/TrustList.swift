internal import EaselFiles
internal import EaselModel
internal import EaselYAML
internal import FoundationEssentials

/// The trusted keys of a site: `content-trust.yaml` in its state directory. Without the file, all content with correct
/// digests is accepted.
package struct TrustList: Codable, Sendable, Hashable {
  package struct Key: Codable, Sendable, Hashable {
    package var name: String
    /// The key as text: `RW...`.
    package var key: String

    package init(name: String, key: String) { (self.name, self.key) = (name, key) }
  }

  package var keys: [Key] = []
  /// The hosts, such as `dl.k8s.io`, from which the site may also fetch directly.
  package var sources: [String]? = []

  private static func file(_ state: String) -> String { "\(state)/content-trust.yaml" }

  /// - Parameter state: the site's state directory.
  package init(state: String) throws {
    let file = Self.file(state)
    guard FileManager.default.fileExists(atPath: file) else { return }
    guard let data = try InputFile.read(file) else {
      throw EaselError(.failed, .trustUnreadable, "the list of trusted keys cannot be read", file: file)
    }
    self = try YAMLReader.value(TrustList.self, bytes: data, file: file) ?? self
  }

  package func write(state: String) throws {
    try makeFolder(state)
    try writeDurably(Array(try ManifestWriter.yaml(value: self).utf8), to: Self.file(state), mode: 0o600)
  }

  /// Checks the signature of a directory's index.
  ///
  /// - Returns: the name of the key; nil if the site has no trusted keys and accepts all content.
  /// - Throws: `ContentUnsigned` or `SignatureInvalid`; both are refusals.
  package func signer(of directory: ContentDirectory) throws -> String? {
    guard let first = keys.first else { return nil }
    guard let signature = directory.signature else {
      throw EaselError(
        .refused, .contentUnsigned, "\(directory.path) is not signed, and this site accepts only signed content",
        advice: "sign it where it was made: easel content sign --key FILE DIR")
    }
    let number = Minisign.signer(of: signature)
    let key = try keys.first { try Minisign.PublicKey($0.key).number == number } ?? first
    _ = try Minisign.verify(directory.bytes, signature: signature, key: Minisign.PublicKey(key.key))
    return key.name
  }

  /// Checks the signature of a content directory, if the site has trusted keys.
  package func check(folder: String) throws {
    if !keys.isEmpty { _ = try signer(of: ContentDirectory(path: folder)) }
  }

  /// Whether unsigned content may be fetched from these hosts.
  package func check(hosts: [String]) throws {
    let refused = Set(hosts).subtracting(sources ?? []).sorted()
    guard !keys.isEmpty, !refused.isEmpty else { return }
    throw EaselError(
      .refused, .sourceNotTrusted,
      "this site accepts only signed content, and may not fetch from \(refused.joined(separator: ", "))",
      advice:
        "pull to a folder elsewhere and sign it, or allow the source: \(easel: "content trust allow \(refused[0])")")
  }
}

extension ContentDirectory {
  /// Whose key has signed the index as it is: by name where the key is known, else by its number; nil when nobody's has.
  package func signer(known trust: TrustList) throws -> String? {
    guard let signature else { return nil }
    if !trust.keys.isEmpty { return try trust.signer(of: self) }
    return Minisign.signer(of: signature).map(Minisign.name)
  }

  /// The text of its signature file, if there is one.
  package var signature: String? {
    (try? InputFile.read("\(path)/\(Self.signatureName)")).map { String(decoding: $0, as: UTF8.self) }
  }
}
