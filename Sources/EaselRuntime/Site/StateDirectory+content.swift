import Synchronization
import EaselContent
import EaselEngine
import EaselModel
import EaselPlans
import EaselProcess
import Glibc

extension SiteSnapshot {
  /// What a simulated site has here: what its clusters run, and what its operations have fetched.
  package var simulatedContent: ContentIndex {
    let fetched = operations.filter { operation in
      operation.status.steps.contains { $0.name == "fetch-content" && $0.state == .done }
    }.flatMap { $0.spec.fetches ?? [] }.compactMap {
      KubernetesVersion(FetchItem($0).name)
    }
    let images = site.spec.simulation?.appliance == true ? OSImage.demos : []
    return ContentIndex.synthetic(
      versions: fetched + clusters.map { $0.status.kubernetesVersion ?? $0.spec.kubernetesVersion }
        + images.map(\.kubernetesVersion)
    ).including(osImages: images).including(helm: "/usr/bin/helm", arch: "amd64").including(
      images: clusters.flatMap { NodeSettings($0.spec).images() }
        + profiles.flatMap { $0.spec.images(values: [:], forAnyChoice: true).all })
  }
}

extension StateDirectory {
  /// The store that a site has of its own.
  package var ownContent: String { path + "/content" }

  /// What a site's hosts are supplied from: the folder that it names, or its own store.
  package func contentFolder(of site: Site) -> String { site.spec.contentDirectory ?? ownContent }

  /// Makes the version table of the site's content the current one. The index is read only after it has changed.
  package func adoptVersionTable(of site: Site) {
    let folder = contentFolder(of: site)
    var status = stat()
    guard stat(folder + "/content.json", &status) == 0 else { return }
    let stamp = [Int(status.st_ino), status.st_mtim.tv_sec, status.st_mtim.tv_nsec]
    Self.indexStamps.withLock { if $0.updateValue(stamp, forKey: folder) != stamp { VersionTable.adopt(from: folder) } }
  }

  private static let indexStamps = Mutex<[String: [Int]]>([:])

  package var layers: LayerStore { LayerStore(state: path) }

  /// What that folder lists. A store of its own is empty until something is brought there.
  ///
  /// - Throws: what `ContentFolder` throws.
  package func content(of site: Site) throws -> ContentIndex {
    adoptVersionTable(of: site)
    let folder = contentFolder(of: site)
    if site.spec.contentDirectory == nil, access(folder + "/content.json", F_OK) != 0 { return ContentIndex() }
    return try ContentFolder(path: folder).index
  }

  /// What an intent is checked against: a broken content folder is in the way of what is staged from it, and of nothing else.
  package func content(for intent: Intent, in snapshot: SiteSnapshot) throws -> ContentIndex? {
    if case .run(let verb, _, _, _) = intent, snapshot.site.spec.simulation == nil,
      [.backupCluster, .restoreCluster, .restoreVolume, .replaceMachine].contains(verb)
    {
      return try? content(of: snapshot.site)
    }
    guard intent.stages else { return nil }
    guard snapshot.site.spec.simulation == nil else { return snapshot.simulatedContent }
    let content = try content(of: snapshot.site)
    // One that is installed here serves as well.
    return findProgram("helm").map { content.including(helm: $0, arch: Pull.ownArchitecture) } ?? content
  }
}

extension ContentIndex {
  /// The same with a `helm` that is not in the content.
  fileprivate func including(helm path: String, arch: String) -> ContentIndex {
    guard helm(arch: arch) == nil else { return self }
    var index = self
    index.items.append(Item(path: path, sha256: "", size: 0, role: "binary", name: "helm", version: "", arch: arch))
    return index
  }
}
