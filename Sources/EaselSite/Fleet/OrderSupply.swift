import EaselContent
import EaselFleet
import EaselModel
import EaselPlans
import EaselProcess
import EaselRuntime
import EaselSiteAPI

/// Brings the content of an order to a site, from a stick or from mirrors. The signed index names the digests.
struct OrderSupply {
  let content: OrderContent
  private let sync: SiteSync
  private let stick: FleetStick?
  private let site: SiteSnapshot
  private let folder: String

  private var mayDownload: Bool { sync.membership.spec.url != nil && site.site.spec.downloads != .forbid }

  init(at commit: String, for sync: SiteSync, stick: FleetStick?) throws {
    let (site, directory) = (try sync.site.snapshot(), sync.site.directory)
    (self.sync, self.stick, self.site, folder) = (sync, stick, site, directory.contentFolder(of: site.site))
    let isOffline = sync.membership.spec.url == nil || sync.settings.contentURL != nil
    content = try OrderContent(at: commit, in: sync.git) {
      var offline = site.site
      if isOffline { offline.spec.downloads = .forbid }
      return try ProfileSources(
        of: offline, folder: directory.contentFolder(of: site.site), trust: TrustList(state: directory.path),
        stores: true)
    }
  }

  /// A simulated site needs only Easel itself.
  private func lacking(_ items: [ContentIndex.Item]) -> [ContentIndex.Item] {
    let present = Set(sync.presentContent(of: site).map(\.sha256))
    return items.filter {
      !present.contains($0.sha256) && (site.site.spec.simulation == nil || $0.name.hasPrefix("easel"))
    }
  }

  /// Files that have no upstream.
  ///
  /// - Returns: those that the site still lacks.
  func bring(_ items: [ContentIndex.Item]) throws -> [ContentIndex.Item] {
    try copy(items)
    return lacking(items)
  }

  func lacking(_ needs: OrderContent.Needs) -> [ContentIndex.Item] { lacking(needs.items) }

  /// Also takes them from the stick, even at a site that is held: the stick will be gone by the time they are used.
  func needs(of order: Order) throws -> OrderContent.Needs {
    // Profiles cannot be read without these.
    try copy(
      content.directory.index.items.filter {
        $0.role == "source" || $0.name == "helm" && $0.arch == Pull.ownArchitecture
      })
    let needs = try content.needs(
      of: order, running: site.clusters.map(SiteReport.ClusterState.init), architectures: site.architectures)
    if stick != nil { try copy(needs.items) }
    return needs
  }

  private func pull(_ versions: Set<KubernetesVersion> = []) throws -> Pull {
    let environment = ProcessEnvironment.current()
    return try Pull(
      versions: versions.map { try VersionWish("\($0)") }, architectures: site.architectures,
      sources: Sources(file: nil, environment: environment),
      environment: environment)
  }

  /// From the stick, or from the fleet's own web server.
  private func copy(_ items: [ContentIndex.Item]) throws {
    guard case let missing = lacking(items), !missing.isEmpty else { return }
    if let stick {
      do { try content.directory.add(missing, exportedTo: stick.content, to: folder) } catch let error as EaselError
        where error.is(.contentDigest)
      {
        throw EaselError(
          .failed, .stickDamaged, "the stick is damaged: \(error.message)",
          advice: "the next sync at headquarters repairs it")
      }
    } else if mayDownload, let url = sync.settings.contentURL {
      try content.directory.add(missing, from: url, by: pull(), to: folder)
    }
  }

  /// - Throws: `ContentMissing` if the order must wait for a stick.
  func provide(_ needs: OrderContent.Needs) throws {
    guard site.site.spec.simulation == nil else { return }
    try copy(needs.items)
    var missing = lacking(needs)
    if mayDownload, missing.contains(where: { $0.osImage == nil }) {
      var pull = try pull(needs.versions)
      (pull.images, pull.pinned, pull.includesHelm) = (
        needs.images.sorted(), needs.items, missing.contains { $0.name == "helm" }
      )
      try TrustList(state: sync.site.directory.path).check(hosts: pull.hosts)
      _ = try pull.run(to: folder, observer: sync.observer)
      missing.removeAll { $0.osImage == nil }
    }
    // A version that the fleet does not list in full would start a download that cannot work.
    let stored = try sync.site.directory.content(of: site.site)
    let incomplete = needs.versions.filter { version in
      !mayDownload && site.architectures.allSatisfy { !stored.missing(for: version, arch: $0).isEmpty }
    }
    let names = missing.isEmpty ? incomplete.sorted().map { "all of \($0)" } : missing.map(\.title)
    guard names.isEmpty else {
      throw EaselError(.refused, .contentMissing, "it waits for a stick with \(abridged(names, limit: 3))")
    }
  }
}
