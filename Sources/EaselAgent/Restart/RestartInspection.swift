import CSys
import EaselHostPlan
import EaselModel
import EaselYAML
import FoundationEssentials

/// Judges what the services of a member would read at their next start, whoever has written or accepted it.
final class RestartInspection {
  let host: HostReader
  /// How the host differs from its baseline.
  let differences: [Defect]
  let manifests: [String: PodManifest]
  /// By a digest of what was judged; empty for no problem. Reading a key or starting a program costs too much for every poll.
  private let earlierVerdicts: [String: String]
  private var verdicts: [String: String] = [:]
  private let cachePath: String
  /// What could not be judged, as a program has failed or was too slow.
  var unjudged: [String] = []

  init(_ host: HostReader = HostReader(), differences: [Defect]) {
    self.host = host
    self.differences = differences
    cachePath = "\(host.root)\(MemberDeclaration.baseline)/verdicts.json"
    earlierVerdicts = Files.load(cachePath) ?? [:]
    manifests = MemberDeclaration.staticPods.reduce(into: [:]) {
      $0[$1] = host.content(PodManifest.path(of: $1)).flatMap(PodManifest.init(_:))
    }
  }

  /// Without the files that are already reported as missing or malformed.
  func defects() async -> [Defect] {
    guard host.exists(MemberDeclaration.completeMark) else { return [] }
    let found = await namedFiles() + encryptionKeys() + droppedKeys() + credentials() + services()
    if verdicts != earlierVerdicts { try? Files.save(verdicts, to: cachePath) }
    var reported = Set(differences.filter { $0.kind != .changed || $0.isDamaged == true }.map(\.subject))
    return found.filter { reported.insert($0.subject).inserted }
  }

  func text(_ path: String) -> String? { host.content(path).map { String(decoding: $0, as: UTF8.self) } }

  /// - Parameter problem: returns an empty text for none, and nil if it cannot tell.
  func judge(_ subject: String, by inputs: [String], _ problem: () async -> String?) async -> [Defect] {
    let key = SHA256.hex(([subject] + inputs).joined(separator: "\0").utf8)
    verdicts[key] = if let known = earlierVerdicts[key] { known } else { await problem() }
    if verdicts[key] == nil { unjudged.append(subject) }
    guard let verdict = verdicts[key], !verdict.isEmpty else { return [] }
    return [Defect(.unusable, subject, detail: verdict)]
  }

  private func namedFiles() -> [Defect] {
    manifests.sorted { $0.key < $1.key }.flatMap { pod, manifest in
      manifest.requiredPaths.compactMap { path -> Defect? in
        guard host.exists(path) else { return Defect(.unusable, path, detail: "\(pod) needs it, and it is missing") }
        guard [".yaml", ".yml", ".json"].contains(where: path.hasSuffix), let bytes = host.content(path),
          JSON(yaml: bytes)?.object == nil
        else { return nil }
        return Defect(.unusable, path, detail: "\(pod) reads it, and it is empty or malformed")
      }
    }
  }

  private func encryptionKeys() -> [Defect] {
    guard let path = manifests["kube-apiserver"]?.hostPath(of: NodeSettings.encryptionFlag),
      let bytes = host.content(path)
    else { return [] }
    let configuration = EncryptionConfiguration(bytes)
    guard configuration.hasKnownKind else {
      return [Defect(.unusable, path, detail: "its apiVersion or kind is wrong")]
    }
    return configuration.keys.compactMap { key in
      let lengths = key.provider == "secretbox" ? [32] : [16, 24, 32]
      guard !lengths.contains(Data(base64Encoded: key.secret.filter { !$0.isNewline })?.count ?? 0) else { return nil }
      return Defect(.unusable, path, detail: "the key \(key.provider)/\(key.name) is not 32 bytes in base64")
    }
  }
}
