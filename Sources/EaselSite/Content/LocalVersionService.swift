import EaselContent
import EaselModel
import EaselPlans
import EaselRuntime
import EaselSiteAPI

/// Reads Kubernetes versions from the site's content folder and from upstream.
package struct LocalVersionService: VersionService {
  private let directory: StateDirectory
  private let log: @Sendable (String) -> Void

  /// - Parameter log: receives a line when `resolve` has to ask upstream.
  package init(_ directory: StateDirectory, log: @escaping @Sendable (String) -> Void = { _ in }) {
    (self.directory, self.log) = (directory, log)
  }

  package func localVersions(in site: SiteSnapshot) -> [KubernetesVersion] {
    guard site.site.spec.simulation == nil else { return VersionCatalog.simulatedVersions }
    let content = try? directory.content(of: site.site)
    return (content?.kubernetesVersions ?? []).compactMap { KubernetesVersion($0) }.sorted()
  }

  package func osImages(in site: SiteSnapshot) -> [OSImage] {
    (site.site.spec.simulation == nil ? try? directory.content(of: site.site) : site.simulatedContent)?.osImages ?? []
  }

  package func publishedVersions(for site: SiteSnapshot) throws -> [KubernetesVersion] {
    // Upstream maintains only the recent minors, but a profile's range may end before them.
    var minors = Set(KubernetesMinor.known.suffix(7).map(\.number))
    for profile in site.profiles { minors.insert(VersionCatalog.newestMinor(allowed: profile.spec.minors)) }
    return try Upstream(directory: directory, site: site.site).published(minors: minors)
  }

  /// Resolves a requested version or minor; without one, returns the proposal for the profiles. Blocks.
  ///
  /// - Throws: `ContentMissing` (refused) if that needs a download and the site forbids it, or `DownloadFailed`.
  package func resolve(
    _ requested: VersionWish?, for profiles: [Cluster.ProfileReference], within limit: KubernetesMinors? = nil,
    in site: SiteSnapshot
  ) throws -> KubernetesVersion {
    if let exact = requested?.exact { return exact }
    let catalog = VersionCatalog(local: localVersions(in: site), site: site.site.spec)
    let selection =
      requested.map { catalog.newestPatch(of: $0.minor) }
      ?? catalog.proposal(allowed: site.profiles.minors(allowedBy: profiles, within: limit))
    switch selection {
    case .version(let version): return version
    case .lookup(let minor):
      return try Upstream(directory: directory, site: site.site, tell: log).newest(VersionWish("v1.\(minor)"))
    }
  }
}
