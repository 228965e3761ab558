import EaselModel
import EaselYAML
import FoundationEssentials

/// Edits the keys for Secrets on a control plane. It removes none: older backups need them.
struct KeyRotation {
  var path = NodeSettings.encryptionFile

  /// Lets the API server read with the key.
  ///
  /// - Parameter source: the file of the control plane that has made it; empty on that one.
  func add(_ name: String, from source: [UInt8]) throws {
    try edit { keys in
      var offered = EncryptionConfiguration(source).keysOfSecrets
      if source.isEmpty, !keys.map(\.name).contains(name) {
        let secret = Data((0..<32).map { _ in UInt8.random(in: .min ... .max) })
        offered = [.init(provider: keys[0].provider, name: name, secret: secret.base64EncodedString())]
      }
      for key in offered where !keys.contains(key) {
        guard key.provider == keys[0].provider, !keys.map(\.name).contains(key.name) else {
          throw failure("differs from that of the first control plane in the key \(key.name)")
        }
        keys.append(key)
      }
      guard keys.map(\.name).contains(name) else { throw failure("did not get the key \(name)") }
    }
  }

  /// Lets the API server write with the key.
  func use(_ name: String) throws {
    try edit { keys in
      guard let index = keys.map(\.name).firstIndex(of: name) else { throw failure("lacks the key \(name)") }
      keys.insert(keys.remove(at: index), at: 0)
    }
  }

  private func edit(_ change: (inout [EncryptionConfiguration.Key]) throws -> Void) throws {
    var configuration = EncryptionConfiguration(try Files.read(path))
    guard !configuration.keysOfSecrets.isEmpty else { throw failure("does not encrypt Secrets with a key of its own") }
    try change(&configuration.keysOfSecrets)
    try Files.replace(path, mode: 0o600, bytes: Array(ManifestWriter.yaml(value: configuration.json).utf8))
  }

  private func failure(_ words: String) -> EaselError { EaselError(.refused, .dataAtRisk, "\(path) \(words)") }
}
