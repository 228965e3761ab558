import EaselModel

/// Completes the documents that Easel has written for kubeadm with the adopted cluster's own.
enum ConfigCompletion {
  /// - Parameter components: those whose settings the documents have. Without any, the file is for `kubeadm init` on a new host, and
  ///   the cluster's documents are the inherited ones.
  static func complete(_ path: String, components: [String]) throws {
    let own = KeptPatches.documents(in: try Files.read(path))
    let parts = components.compactMap(NodeSettings.Part.init)
    var clusters: [JSON] = []
    if parts.isEmpty {
      clusters = KeptPatches.documents(in: try Files.read(InheritedFiles.configuration))
    } else if let api = try ControlPlaneLayout()?.api() {
      clusters = try ClusterDiscovery.configuration(api).map { [$0] } ?? []
    }
    let documents = try merge(own, clusters, parts: parts.isEmpty ? ClusterConfiguration.components : parts)
    try Files.replace(path, mode: 0o600, bytes: Array(documents.map(\.yamlDocument).joined(separator: "---\n").utf8))
  }

  /// The ClusterConfiguration comes first.
  static func merge(_ own: [JSON], _ clusters: [JSON], parts: [NodeSettings.Part]) throws -> [JSON] {
    func isCluster(_ document: JSON) -> Bool { document.kind == "ClusterConfiguration" }
    guard let base = clusters.first(where: isCluster), let given = own.first(where: isCluster) else {
      throw APIError("the cluster's configuration for kubeadm is missing or damaged")
    }
    let merged = ClusterConfiguration(base).updating(parts, from: ClusterConfiguration(given))
    return [merged.json]
      + own.filter { !isCluster($0) }.map { document in clusters.first { $0.kind == document.kind } ?? document }
  }
}
