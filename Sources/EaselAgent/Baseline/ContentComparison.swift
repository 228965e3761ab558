import EaselHostPlan
import EaselModel
import EaselYAML
import FoundationEssentials

/// Compares what data depends on in two versions of a file or an object: cluster, versions, keys and directories.
struct ContentComparison {
  private let name: String
  private let recorded: String
  private let current: String

  init(_ name: String, recorded: [UInt8], current: [UInt8]) {
    self.name = name
    self.recorded = String(decoding: recorded, as: UTF8.self)
    self.current = String(decoding: current, as: UTF8.self)
  }

  /// Of several, one that no repair may undo.
  var mismatch: Mismatch? {
    guard !isTruncated else { return nil }
    let found = versions + manifestSettings + [encryption, signingKey, cluster, runtimeRoot].compactMap(\.self)
    guard var first = found.first(where: { !$0.isReversible }) ?? found.first else { return nil }
    first.message = found.map(\.message).joined(separator: ", and ")
    return first
  }

  /// Whether it has lost the form that the recorded version has.
  var isMalformed: Bool {
    if current.contains("\0") || current.words.isEmpty || isTruncated { return true }
    if let old = PodManifest(Array(recorded.utf8)) {
      return PodManifest(Array(current.utf8)).map { old.hasVolumes && !$0.hasVolumes } ?? true
    }
    if !recorded.pemBlocks.isEmpty { return current.pemBlocks.isEmpty }
    guard [".yaml", ".json", ".conflist", ".conf"].contains(where: name.hasSuffix),
      let old = JSON(yaml: Array(recorded.utf8)), old.object != nil
    else { return false }
    guard let new = JSON(yaml: Array(current.utf8)), new.object != nil, new.kind == old.kind else { return true }
    return isEncryptionConfiguration && !Self.hasUsableProviders(new)
  }

  /// An API server has never run with any other file, so no data depends on it.
  private static func hasUsableProviders(_ configuration: JSON) -> Bool {
    func isUsable(_ name: String, _ settings: JSON) -> Bool {
      guard ["secretbox", "aescbc", "aesgcm"].contains(name) else {
        return ["identity", "kms"].contains(name) && settings.object != nil
      }
      let keys = settings["keys"].array ?? []
      return !keys.isEmpty && keys.allSatisfy { isKey($0.secret.orEmpty.filter { !$0.isNewline }[...]) }
    }
    let lists = (configuration.resources.array ?? []).map { $0.providers.array ?? [] }
    return !lists.isEmpty
      && lists.allSatisfy { !$0.isEmpty && $0.allSatisfy { $0.object?.contains(where: isUsable) == true } }
  }

  private static func isKey(_ word: Substring) -> Bool {
    [16, 24, 32].contains(Data(base64Encoded: String(word))?.count)
  }

  /// It ends within a line of the recorded version.
  private var isTruncated: Bool {
    recorded.utf8.starts(with: current.utf8) && current.utf8.last != 10
      && recorded.utf8.dropFirst(current.utf8.count).first ?? 10 != 10
  }

  private var versions: [Mismatch] {
    let new = current.imageVersions
    return recorded.imageVersions.sorted { $0.key < $1.key }.compactMap { image, expected in
      if let version = new[image] { return Mismatch(image, version: version, expected: expected) }
      return isMalformed ? nil : Mismatch(.unknown, "it no longer names a version of \(image)")
    }
  }

  private var manifestSettings: [Mismatch] {
    guard let old = PodManifest(Array(recorded.utf8)), let new = PodManifest(Array(current.utf8)), new.hasVolumes
    else { return [] }
    return [
      "data-dir", "wal-dir", "etcd-servers", "etcd-prefix", "service-account-signing-key-file",
      NodeSettings.encryptionFlag,
    ]
    .compactMap { flag in
      // Without its volume, etcd still starts.
      let place = flag.hasSuffix("-dir") ? " in its container" : ""
      let before = old.hostPath(of: flag) ?? old.value(of: flag).map { $0 + place }
      let after = new.hostPath(of: flag) ?? new.value(of: flag).map { $0 + place }
      guard before != after else { return nil }
      let values = "\(after ?? "not set"), not \(before ?? "the default")"
      return switch flag {
      case "data-dir": Mismatch(.otherData, "etcd's data directory is \(values)")
      case NodeSettings.encryptionFlag:
        Mismatch(after == nil ? .removedEncryptionKey : .newEncryptionKey, "the file of encryption keys is \(values)")
      default: Mismatch(flag.hasSuffix("key-file") ? .otherSigningKey : .otherData, "--\(flag) is \(values)")
      }
    }
  }

  private var isEncryptionConfiguration: Bool { recorded.words.contains("EncryptionConfiguration") }

  /// Stored data names its provider and its key, and is decrypted only if its resource is listed. So every new word counts.
  private var encryption: Mismatch? {
    guard isEncryptionConfiguration else { return nil }
    func words(_ text: String) -> Set<Substring> { Set(text.words.flatMap { $0.split(separator: ":") }) }
    let added = words(current).subtracting(words(recorded)).subtracting(["---"])
    let keys = current.encryptionKeys
    let lost = recorded.encryptionKeys.filter { old in !keys.contains { $0 == old } }
    if added.contains(where: Self.isKey), let replaced = lost.first(where: { keys.map(\.name).contains($0.name) }) {
      return Mismatch(
        .replacedEncryptionKey, "its encryption key \(replaced.name) was replaced by another of that name")
    }
    if added.contains(where: Self.isKey) { return Mismatch(.newEncryptionKey, "it has a new encryption key") }
    guard !isMalformed else { return nil }
    if !added.isEmpty { return Mismatch(.newEncryptionKey, "it encrypts under other names, or other resources") }
    let lacksKey = words(recorded).subtracting(words(current)).contains(where: Self.isKey)
    return lacksKey ? Mismatch(.removedEncryptionKey, "it lacks an encryption key") : nil
  }

  private var signingKey: Mismatch? {
    let signers = MemberDeclaration.authorities + ["/etc/kubernetes/pki/sa"]
    guard signers.contains(String(name.dropLast(4))), !current.pemBlocks.isSubset(of: recorded.pemBlocks) else {
      return nil
    }
    return name.hasSuffix(".crt") && current.pemBlocks.isDisjoint(with: recorded.pemBlocks)
      ? Mismatch(.otherCluster, "it is another certificate authority")
      : Mismatch(.otherSigningKey, "it has a new signing key")
  }

  private var cluster: Mismatch? {
    func identity(_ text: String) -> Set<String> {
      guard name == Baseline.memberFile else { return KubeconfigText(text)["certificate-authority-data"].pemBlocks }
      return Set([JSON(yaml: Array(text.utf8))?.cluster.string].compactMap(\.self))
    }
    let isOther = !identity(current).isEmpty && identity(current).isDisjoint(with: identity(recorded))
    return isOther ? Mismatch(.otherCluster, "it belongs to another cluster") : nil
  }

  /// containerd keeps the images there, which a site without a registry cannot pull again, and the kubelet the pods' volumes.
  private var runtimeRoot: Mismatch? {
    let isContainerd = name == NodeService.containerdConfig
    func root(_ text: String) -> String {
      let words = text.words.flatMap { $0.split(separator: "=") }
      let setting = zip(words, words.dropFirst()).first {
        $0 == (isContainerd ? "root" : "--root-dir") && $1.hasPrefix("/")
      }
      let path = setting?.1 ?? (isContainerd ? "/var/lib/containerd" : "/var/lib/kubelet")
      return "/" + path.split(separator: "/").joined(separator: "/")
    }
    guard root(current) != root(recorded), !isMalformed else { return nil }
    return Mismatch(.otherData, "the data directory is \(root(current)), not \(root(recorded))")
  }
}

extension Mismatch {
  /// - Parameters: as in `HostState.Item.version`. Agents before 1.0.0 have recorded none.
  init?(program path: String, version: String?, recorded: String?) {
    let name = String(path.split(separator: "/").last ?? "")
    guard let version else {
      self.init(.unknown, "the version of \(name) could not be read")
      return
    }
    guard let found = KubernetesVersion(version) else { return nil }
    guard let expected = recorded.flatMap(KubernetesVersion.init(_:)) else {
      self.init(.higherVersion, "\(name) is \(found), which may be newer than Easel's", version: found)
      return
    }
    self.init(name, version: found, expected: expected)
  }
}
