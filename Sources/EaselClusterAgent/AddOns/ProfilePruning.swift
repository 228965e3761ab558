import EaselKube
import EaselModel

/// Deletes old versions of profiles from the cluster, with the archives that only they have: each version can have many megabytes.
enum ProfilePruning {
  /// Besides those in use; the definition can be changed to them without the site.
  static let keptVersions = 3

  static func prune(in cluster: KubeClient, keeping used: Set<Cluster.ProfileReference>) async throws {
    var versions: [String: (created: String, maps: [String], parts: [String])] = [:]
    for try await map in cluster.list(.configMap, in: ClusterResource.namespace, labels: ClusterResource.profileLabel) {
      guard let label = map.metadata.labels[ClusterResource.profileLabel].string else { continue }
      versions[label, default: (map.metadata.creationTimestamp.string ?? "", [], [])].maps.append(map.name)
      // Of a profile in several ConfigMaps, the archives are not known here: then nothing is deleted.
      let profile = try? Array((map.data.profile.string ?? "").utf8).withUnsafeBytes {
        try JSONReader(texts: 256).decode(Profile.Spec.self, from: $0)
      }
      guard let profile else { return }
      versions[label]?.parts = profile.layers.compactMap(\.content).flatMap(\.partNames)
    }
    let labels = Set(used.map(ClusterResource.label))
    let old = versions.filter { !labels.contains($0.key) }.sorted {
      ($0.value.created, $0.key) < ($1.value.created, $1.key)
    }
    .dropLast(keptVersions)
    let needed = Set(versions.filter { version in !old.contains { $0.key == version.key } }.flatMap(\.value.parts))
    for name in old.flatMap({ $0.value.parts.filter { !needed.contains($0) } + $0.value.maps }) {
      try await cluster.delete(.configMap, name, in: ClusterResource.namespace)
    }
  }
}
