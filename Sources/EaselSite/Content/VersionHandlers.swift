import EaselContent
import EaselModel
import EaselPlans
import EaselRuntime
import EaselSiteAPI
import Glibc
import Synchronization

extension ListVersions: HandledRequest {
  func handle(_ call: Call) throws -> StoredVersions { call.storedVersions(of: try call.snapshot) }
}

extension ListPublishedVersions: HandledRequest {
  func handle(_ call: Call) throws -> [KubernetesVersion] {
    let site = try call.snapshot
    guard site.site.spec.simulation == nil, site.site.spec.downloads != .forbid else { return [] }
    // Upstream maintains only the recent minors, but a profile's range may end before them.
    var minors = Set(KubernetesMinor.known.suffix(7).map(\.number))
    for profile in site.profiles { minors.insert(VersionCatalog.newestMinor(allowed: profile.spec.minors)) }
    return try Upstream(directory: call.directory, site: site.site).published(minors: minors)
  }
}

extension ResolveVersion: HandledRequest {
  func handle(_ call: Call) throws -> KubernetesVersion {
    let (requested, site) = (try requested.map(VersionWish.init), try call.snapshot)
    if let exact = requested?.exact { return exact }
    let catalog = VersionCatalog(local: call.storedVersions(of: site).kubernetes, site: site.site.spec)
    let selection =
      requested.map { catalog.newestPatch(of: $0.minor) }
      ?? catalog.proposal(allowed: site.profiles.minors(allowedBy: profiles, within: limit))
    switch selection {
    case .version(let version): return version
    case .lookup(let minor):
      return try Upstream(directory: call.directory, site: site.site, tell: call.say).newest(VersionWish("v1.\(minor)"))
    }
  }
}

extension EstimateDownload: HandledRequest {
  func handle(_ call: Call) throws -> DownloadEstimate {
    let site = try call.snapshot
    if site.site.spec.downloads == .forbid { try call.require(.administrator, to: "contact upstream") }
    let upstream = Upstream(directory: call.directory, site: site.site)
    let exact = try KubernetesVersion(version) ?? upstream.newest(VersionWish(version))
    let sentences = try upstream.downloads(site.architectures.map { "\(exact)-\($0)" })
    return DownloadEstimate(version: "\(exact)", description: sentences.joined(separator: "; "))
  }
}

extension Call {
  /// A console asks at each refresh, so the index is read again only when it has changed.
  func storedVersions(of snapshot: SiteSnapshot) -> StoredVersions {
    let site = snapshot.site
    let folder = directory.contentFolder(of: site)
    if let simulation = site.spec.simulation {
      // The other versions need a simulated download.
      let present = site.spec.downloads == .forbid ? snapshot.simulatedContent.kubernetesVersions : nil
      var stored = StoredVersions(
        folder: folder,
        kubernetes: present?.compactMap { KubernetesVersion($0) }.sorted() ?? VersionCatalog.simulatedVersions,
        images: simulation.appliance == true ? OSImage.demos : [])
      stored.hasEdge = true
      return stored
    }
    var status = stat()
    _ = stat(folder + "/content.json", &status)
    let key = [
      Int64(status.st_ino), Int64(status.st_size), Int64(status.st_mtim.tv_sec), Int64(status.st_mtim.tv_nsec),
    ]
    if let known = handler.session.withLock({ $0.versions }), known.key == key, known.stored.folder == folder {
      return known.stored
    }
    let index = (try? directory.content(of: site)) ?? ContentIndex()
    var stored = StoredVersions(
      folder: folder, kubernetes: index.kubernetesVersions.compactMap { KubernetesVersion($0) }.sorted(),
      images: index.osImages)
    stored.hasEdge = index.hasEdge
    if case let table = VersionTable.current, table.supersedes(.builtIn) {
      stored.versionTable = String(decoding: table.bytes, as: UTF8.self)
    }
    handler.session.withLock { $0.versions = (key, stored) }
    return stored
  }
}
