import EaselContent
import EaselModel
import EaselPlans

/// What a form proposes for a rollout. Nobody is contacted.
extension Fleet {
  /// The versions in the content to which a site can be upgraded, and the later minors that the content lacks; the oldest first.
  package func upgradeVersions(in view: FleetView) -> [(version: String, isStored: Bool)] {
    let oldest = Set(view.sites.flatMap { $0.report?.runs ?? [] }).compactMap { KubernetesVersion($0) }.min()
    let stored = (contentIndex?.kubernetesVersions ?? []).compactMap { KubernetesVersion($0) }.sorted()
    return KubernetesMinor.known.flatMap { minor -> [(version: String, isStored: Bool)] in
      let own = stored.filter { version in version.minor == minor.number && oldest.map { $0 < version } != false }
      if own.isEmpty, minor.number > oldest?.minor ?? 0 { return [("v1.\(minor.number)", false)] }
      return own.map { ($0.description, true) }
    }
  }

  package var easelReleases: [String] { contentIndex?.easelReleases.map(\.description) ?? [] }

  /// Each as `NAME@VERSION`.
  package func profiles(in view: FleetView) throws -> [String] {
    let entries = try git.tree(["-r", view.commit, "--", "profiles/"])
    return entries.compactMap { entry -> String? in
      let parts: [Substring] = entry.path.split(separator: "/")
      guard parts.count == 4, entry.path.hasSuffix("/profile.yaml") else { return nil }
      return parts[1...2].joined(separator: "@")
    }
  }

  private var contentIndex: ContentIndex? { try? ContentDirectory(path: contentFolder).index }
}
