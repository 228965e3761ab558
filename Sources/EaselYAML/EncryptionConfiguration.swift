import EaselModel

/// The file that tells an API server how to encrypt what it stores. It writes with the first key of the first provider, and reads
/// with all.
package struct EncryptionConfiguration {
  package struct Key: Hashable, Sendable {
    package let provider: String
    package let name: String
    /// In base64.
    package let secret: String

    package init(provider: String, name: String, secret: String) {
      self.provider = provider
      self.name = name
      self.secret = secret
    }
  }

  package private(set) var json: JSON

  /// A malformed file has no keys.
  package init(_ bytes: [UInt8]) {
    json = JSON(yaml: bytes) ?? .null
  }

  /// Whether an API server knows its kind. The second form is an older one that it still reads.
  package var hasKnownKind: Bool {
    ["apiserver.config.k8s.io/v1 EncryptionConfiguration", "v1 EncryptionConfig"]
      .contains("\(json.apiVersion.string ?? "") \(json.kind.string ?? "")")
  }

  /// Of all resources.
  package var keys: [Key] { entries.flatMap { $0.providers.array ?? [] }.flatMap(Self.keys) }

  /// Those of the provider that writes Secrets. It has none if it does not encrypt, or is a key management service.
  package var keysOfSecrets: [Key] {
    get { secretsIndex.flatMap { entries[$0].providers.array?.first }.map(Self.keys) ?? [] }
    set {
      guard let index = secretsIndex, let provider = newValue.first?.provider else { return }
      let list = newValue.map { ["name": .string($0.name), "secret": .string($0.secret)] as JSON }
      let first: JSON = [provider: ["keys": .array(list)]]
      var changed = entries
      changed[index].providers = .array([first] + (changed[index].providers.array ?? []).dropFirst())
      json.resources = .array(changed)
    }
  }

  private var entries: [JSON] { json.resources.array ?? [] }

  private var secretsIndex: Int? {
    entries.firstIndex { ($0.resources.array ?? []).contains { ["secrets", "*.", "*.*"].contains($0.string) } }
  }

  private static func keys(of provider: JSON) -> [Key] {
    (provider.object ?? [:]).flatMap { name, settings in
      (settings["keys"].array ?? []).map {
        Key(provider: name, name: $0["name"].string ?? "", secret: $0.secret.string ?? "")
      }
    }
  }
}
