import EaselClusterAPI
import EaselContent
import EaselModel
import EaselProcess

extension StateDirectory {
  /// Fetches the files of the releases that the site's content lacks; nil if it has all.
  ///
  /// - Throws: `ContentMissing` (refused) where nothing may be downloaded.
  package func download(of releases: [ProviderRelease], for site: Site, environment: String) throws -> Pull? {
    let content = try? ContentDirectory(path: contentFolder(of: site))
    let absent = releases.filter { content?.has($0) != true }
    if absent.isEmpty { return nil }
    guard site.spec.downloads != .forbid else {
      throw EaselError(
        .refused, .contentMissing,
        "the site's content lacks \(absent.map(\.title).joined(separator: ", ")), and downloads are forbidden",
        advice: .carry("--provider \(environment)" + (absent.contains(.ipam) ? " --ipam" : "")))
    }
    let variables = ProcessEnvironment.current()
    var pull = Pull(
      versions: [], architectures: [], sources: try Sources(file: nil, environment: variables), environment: variables)
    // The cluster's nodes fetch the images themselves.
    pull.providers = absent
    try TrustList(state: path).check(hosts: pull.hosts)
    return pull
  }
}

extension SiteTaskRun {
  /// Releases without variables, from the site's content.
  func components(of releases: [ProviderRelease], variables: [String: String] = [:]) async throws
    -> [ProviderComponents]
  {
    guard !releases.isEmpty, let site = try store.read({ try $0.objects(Site.self).first }) else { return [] }
    return try await onOwnThread {
      let folder = directory.contentFolder(of: site)
      _ = try directory.download(of: releases, for: site, environment: "ENVIRONMENT")?.run(to: folder)
      return try releases.map { try ContentDirectory(path: folder).components(of: $0) { variables[$0] } }
    }
  }
}
