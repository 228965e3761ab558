import EaselFiles
import EaselHosts
import EaselModel
import EaselYAML
import FoundationEssentials

/// `new-sites.yaml`: what sites have been given by their labels, so that a site which joins later gets it too.
struct GroupValues: Codable {
  static let file = "new-sites.yaml"

  /// The target of a rollout that has succeeded.
  struct Version: Codable {
    var selector: LabelSelector
    var target: Rollout.Target
  }

  /// A value that is encrypted to the key of the clone that has sealed it, which seals it again for each new site.
  struct Sealed: Codable {
    var selector: LabelSelector
    var cluster: String
    var name: String
    var key: String
    var value: String
  }

  /// Later ones win.
  var versions: [Version]?
  var sealed: [Sealed]?

  init(at commit: String, in git: Git) throws {
    guard let bytes = try git.read(["\(commit):\(Self.file)"])[0],
      let stored = try YAMLReader.value(Self.self, bytes: bytes, file: Self.file)
    else { return }
    self = stored
  }

  mutating func add(_ target: Rollout.Target, for selector: LabelSelector) {
    let others = (versions ?? []).filter { $0.selector != selector || $0.target.subject != target.subject }
    versions = others + [Version(selector: selector, target: target)]
  }

  /// - Parameter value: nil removes it.
  mutating func set(_ value: Secret?, named name: String, of cluster: String, for selector: LabelSelector, key: String)
  {
    var all = (sealed ?? []).filter {
      $0.cluster != cluster || $0.name != name || $0.selector != selector && selector != .everything
    }
    if let text = value?.withBytes({ Ed25519Key.seal($0, for: key) }) {
      all.append(Sealed(selector: selector, cluster: cluster, name: name, key: key, value: text))
    }
    sealed = all.isEmpty ? nil : all
  }
}

extension Fleet {
  private var sealingKeyFile: String { git.folder + "/.git/sealing-key" }

  /// It is in no commit.
  var sealingKey: Ed25519Key? {
    TextFile.read(sealingKeyFile).map { Ed25519Key(from: Array($0.trimmed.utf8), purpose: "sealing") }
  }

  /// - Returns: its public half.
  func ensureSealingKey() throws -> String {
    if sealingKey == nil { try TextFile.write(Self.randomSeed() + "\n", to: sealingKeyFile, mode: 0o600) }
    return sealingKey?.publicKey ?? ""
  }

  /// 256 bits.
  static func randomSeed() -> String { Data((0..<32).map { _ in UInt8.random(in: 0...255) }).base64EncodedString() }
}
