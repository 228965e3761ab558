import EaselFiles
import EaselKube
import EaselModel
import EaselYAML
import FoundationEssentials

/// A revision of a Helm release, read from its Secret: each start of `helm` would load and decode all revisions again.
///
/// Helm 3 and 4 store it as JSON, gzipped and in Base64 (`pkg/storage/driver`).
struct StoredRelease {
  private struct Payload: Decodable {
    struct Info: Decodable { var description: String? }

    var info: Info?
    var manifest: String?
  }

  let secret: KubeObject

  var status: String { secret.metadata.labels.status.string ?? "" }
  private var revision: Int { secret.metadata.labels.version.string.flatMap { Int($0) } ?? 0 }

  /// Newest first; empty if there is no such release.
  static func history(of release: String, in namespace: String, _ cluster: KubeClient) async throws -> [StoredRelease] {
    try await cluster.list(.secret, in: namespace, labels: "owner=helm,name=\(release)").objects
      .map(StoredRelease.init).sorted { $0.revision > $1.revision }
  }

  /// The objects of the revision that installed a layer, as Helm has applied them; nil if there is none.
  ///
  /// - Parameter newest: takes the newest revision instead: one that has failed does not say what it was made from.
  static func objects(of rendered: Rendered, in cluster: KubeClient, newest: Bool = false) async throws
    -> [PendingObject]?
  {
    let (name, namespace) = (rendered.layer.name, rendered.layer.namespace ?? "default")
    for release in try await history(of: name, in: namespace, cluster) {
      guard let manifest = release.manifest(withDigest: newest ? nil : rendered.digest) else { continue }
      let spool = try ObjectSpool(in: rendered.folder)
      var objects: [PendingObject] = []
      try DocumentStream.read(Array(manifest.utf8), file: name) { document in
        for var object in ManifestObject.all(in: document.root).map({ KubeObject($0.json) }) where !object.name.isEmpty
        {
          object.metadata.labels["app.kubernetes.io/managed-by"] = "Helm"
          object.metadata.annotations["meta.helm.sh/release-name"] = .string(name)
          object.metadata.annotations["meta.helm.sh/release-namespace"] = .string(namespace)
          objects.append(try spool.add(object))
        }
      }
      return objects
    }
    return nil
  }

  /// Nil for a revision with other files or values, and for a damaged one, which Helm skips too.
  func manifest(withDigest digest: String?) -> String? {
    guard let encoded = Data(base64Encoded: secret.data.release.string ?? ""),
      let packed = Data(base64Encoded: encoded),
      let json = try? TarReader.decompress(Array(packed), named: secret.name),
      let payload = try? json.withUnsafeBytes({ try JSONReader(texts: 64).decode(Payload.self, from: $0) }),
      digest.map({ payload.info?.description?.contains($0) == true }) ?? true
    else { return nil }
    return payload.manifest ?? ""
  }

  /// Its objects stay.
  func delete(in cluster: KubeClient) async throws {
    try await cluster.delete(.secret, secret.name, in: secret.namespace)
  }
}
