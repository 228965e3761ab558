package import EaselModel
internal import EaselPlans

/// The Kubernetes versions that a site can use, and the rule that proposes one: the newest that fits.
///
/// A version fits if this build supports it and the profile allows it. The site's content takes precedence over downloads.
package struct VersionCatalog: Sendable {
  package enum Selection: Sendable, Hashable {
    case version(KubernetesVersion)
    /// No known version fits: upstream has to be asked for the newest patch release of this minor.
    case lookup(minor: Int)

    package var version: KubernetesVersion? { if case .version(let version) = self { version } else { nil } }
  }

  /// The supported versions in the site's content, oldest first.
  package let local: [KubernetesVersion]
  /// The supported versions that upstream has reported, oldest first.
  package private(set) var published: [KubernetesVersion] = []
  private let isSimulated: Bool
  private let allowsDownloads: Bool

  package init(local: [KubernetesVersion], site: Site.Spec?) {
    self.local = local.filter(\.isSupported).sorted()
    isSimulated = site?.simulation != nil
    allowsDownloads = site.map { $0.downloads != .forbid } ?? false
  }

  package var canAskUpstream: Bool { allowsDownloads && !isSimulated }
  /// Oldest first.
  package var all: [KubernetesVersion] { Set(local + published).sorted() }

  /// Records upstream's response, unless the site cannot download.
  package mutating func record(published versions: [KubernetesVersion]) {
    if canAskUpstream { published = versions.filter(\.isSupported).sorted() }
  }

  /// The version of a new cluster.
  ///
  /// - Parameter allowed: the profile's range; nil allows all.
  package func proposal(allowed: KubernetesMinors?) -> Selection {
    if let version = local.last(where: { allowed?.contains($0) ?? true }) { return .version(version) }
    return newestPatch(of: Self.newestMinor(allowed: allowed))
  }

  /// The version that a minor such as v1.35 stands for.
  package func newestPatch(of minor: Int) -> Selection {
    if let version = (published + local).last(where: { $0.minor == minor }) { return .version(version) }
    return isSimulated ? .version(Self.simulatedPatch(of: minor)) : .lookup(minor: minor)
  }

  /// The versions that a cluster can reach in one upgrade, oldest first.
  package func upgrades(of spec: Cluster.Spec, allowed: KubernetesMinors?) -> [KubernetesVersion] {
    let current = spec.kubernetesVersion
    var candidates = Set(all)
    if allowsDownloads, let next = newestPatch(of: current.minor + 1).version { candidates.insert(next) }
    return candidates.sorted().filter { version in
      guard version > current, version.isSupported, allowed?.contains(version) ?? true else { return false }
      var desired = spec
      desired.kubernetesVersion = version
      return ClusterValidation.checkChange(from: spec, to: desired).isEmpty
    }
  }

  /// The version to upgrade a cluster to; nil if none is known.
  package func upgradeProposal(for spec: Cluster.Spec, allowed: KubernetesMinors?) -> KubernetesVersion? {
    let upgrades = upgrades(of: spec, allowed: allowed)
    return upgrades.last(where: local.contains) ?? upgrades.last
  }

  /// The minor to download when the site's content has no version that fits.
  package static func newestMinor(allowed: KubernetesMinors?) -> Int {
    max(min(VersionTable.current.defaultMinor, allowed?.last ?? .max), allowed?.first ?? 0)
  }
}

extension VersionCatalog {
  /// The versions that a simulated site offers as its content.
  package static let simulatedVersions: [KubernetesVersion] = [
    "v1.30.8", "v1.30.14", "v1.31.4", "v1.31.12", "v1.32.1", "v1.32.8", "v1.33.4", "v1.34.0", "v1.34.2",
  ].compactMap { KubernetesVersion($0) }

  /// The newest patch release that a simulated site can download.
  package static func simulatedPatch(of minor: Int) -> KubernetesVersion {
    ContentIndex.syntheticVersions.last { $0.minor == minor } ?? KubernetesVersion(major: 1, minor: minor, patch: 0)
  }
}
