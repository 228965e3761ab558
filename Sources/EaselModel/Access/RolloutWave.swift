/// A cluster's place in the rollout of a profile.
package struct RolloutWave: Codable, Sendable, Hashable {
  package var profile: Cluster.ProfileReference
  /// From 0. The clusters of a wave change at the same time.
  package var index: Int
  /// How many clusters may fail before the rollout stops.
  package var maxFailures: Int
  /// The labels of all waves, as `KEY=VALUE`; nil if each cluster is a wave of its own.
  package var labels: [String]?
  /// Set when its turn has come.
  package var hasStarted: Bool?
}

extension SiteSnapshot {
  /// The intents that bring every cluster with another version of a profile to this one, in order.
  ///
  /// - Parameters:
  ///   - first: the cluster to start with.
  ///   - labels: a `KEY=VALUE` for each wave; the other clusters form the last one. Without any, the clusters follow one another by name.
  /// - Throws: `Usage` for a label that no cluster has, as a mistyped one would put the first wave into the last.
  package func rollout(
    of profile: Cluster.ProfileReference, first: String? = nil, waves labels: [String] = [], maxFailures: Int = 0
  ) throws -> [Intent] {
    func has(_ cluster: Cluster, _ label: String) -> Bool {
      cluster.metadata.labels.contains { "\($0)=\($1)" == label }
    }
    let users = clusters.filter { $0.spec.profiles.contains { $0.name == profile.name } }
    if let label = labels.first(where: { label in !users.contains { has($0, label) } }) {
      throw EaselError(
        .usage, .usage, "no cluster that uses \(profile.name) has the label \"\(label)\"",
        advice: "write a wave as KEY=VALUE")
    }
    let ranked = users.filter { !$0.spec.profiles.contains(profile) }.enumerated().map { position, cluster in
      (
        name: cluster.name,
        rank: cluster.name == first
          ? -1 : labels.isEmpty ? position : labels.firstIndex { has(cluster, $0) } ?? labels.count
      )
    }
    let waves = Dictionary(grouping: ranked, by: \.rank).sorted { $0.key < $1.key }.map(\.value)
    return waves.enumerated().flatMap { index, members in
      let wave = RolloutWave(
        profile: profile, index: index, maxFailures: maxFailures, labels: labels.isEmpty ? nil : labels)
      return members.map {
        Intent.rollOut(profile, cluster: $0.name, after: index == 0 ? nil : waves[index - 1].last?.name, wave: wave)
      }
    }
  }
}
