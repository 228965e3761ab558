import EaselModel

/// Finds the Kubernetes versions from which `VersionCatalog` chooses.
package protocol VersionService: Sendable {
  /// The versions in the site's content, oldest first; empty if it cannot be read.
  func localVersions(in site: SiteSnapshot) -> [KubernetesVersion]
  /// The appliance images in the site's content; empty if it cannot be read.
  func osImages(in site: SiteSnapshot) -> [OSImage]
  /// Asks upstream for the newest patch release of each minor that is relevant to the site. Blocks.
  func publishedVersions(for site: SiteSnapshot) throws -> [KubernetesVersion]
}
