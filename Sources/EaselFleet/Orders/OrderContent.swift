import EaselContent
import EaselFiles
import EaselModel
import EaselPlans
import EaselYAML

/// The profiles and the content that a commit names. Headquarters loads a stick by the same rule by which a site takes from it.
package final class OrderContent {
  static let indexPath = "content/content.json"

  package struct Needs {
    package var profiles: [Manifest] = []
    package var items: [ContentIndex.Item] = []
    package var versions: Set<KubernetesVersion> = []
    package var images: Set<String> = []
    /// What the fleet's index does not have.
    package var unlisted: Set<String> = []
  }

  /// Only headquarters has its files.
  package let directory: ContentDirectory
  private let git: Git
  private let commit: String
  private let sources: @Sendable () throws -> ProfileSources
  private var profiles: [Cluster.ProfileReference: (manifest: Manifest?, addresses: [String])] = [:]

  package init(at commit: String, in git: Git, sources: @escaping @Sendable () throws -> ProfileSources) throws {
    (self.git, self.commit, self.sources) = (git, commit, sources)
    let bytes = try git.read(["\(commit):\(Self.indexPath)"])[0] ?? Array(#"{"version":2,"items":[]}"#.utf8)
    directory = try ContentDirectory(path: git.folder + "/content", index: bytes)
  }

  package var versions: [KubernetesVersion] {
    directory.index.kubernetesVersions.compactMap { KubernetesVersion($0) }.sorted()
  }

  /// The versions on the way from one to another, with the last: Kubernetes skips no minor.
  static func path(from old: KubernetesVersion, to new: KubernetesVersion, among known: [KubernetesVersion])
    -> [KubernetesVersion]
  {
    Dictionary(grouping: known.filter { old.minor < $0.minor && $0.minor < new.minor }, by: \.minor).values.compactMap {
      $0.max()
    }.sorted() + [new]
  }

  /// From `profiles/NAME/VERSION`; nil for a profile that sites have on their own.
  package func profile(_ reference: Cluster.ProfileReference) throws -> Manifest? {
    if let known = profiles[reference] { return known.manifest }
    let (path, folder) = ("profiles/\(reference.name)/\(reference.version)", try TemporaryFolder())
    let entries = try git.tree(["-r", commit, "--", path])
    var found: (manifest: Manifest?, addresses: [String]) = (nil, [])
    if !entries.isEmpty {
      for (entry, bytes) in zip(entries, try git.read(entries.map(\.id))) where !entry.isLink {
        _ = try folder.write(entry.path, bytes ?? [])
      }
      let sources = try sources()
      do {
        found = (try ProfileFolder.read("\(folder.path)/\(path)", sources: sources).last, sources.fetched.map(\.key))
      } catch var error as EaselError {
        error.file = error.file?.replacing(folder.path + "/", with: "")
        throw error
      }
    }
    profiles[reference] = found
    return found.manifest
  }

  /// What the clusters of an order need beyond what they run.
  package func needs(of order: Order, running: [SiteReport.ClusterState], architectures: [String]) throws -> Needs {
    var needs = Needs()
    let index = directory.index
    for cluster in try order.clusters() {
      let (spec, current) = (cluster.spec, running.first { $0.name == cluster.name })
      var content = ProfileContent()
      for reference in spec.profiles where current?.profiles.contains(reference.text) != true {
        guard let manifest = try profile(reference), let profile = manifest.record.as(Profile.self) else { continue }
        if !needs.profiles.contains(where: { $0.record.name == profile.name }) { needs.profiles.append(manifest) }
        content.add(profile, values: spec.variables, forAnyChoice: false)
        needs.items += index.items.filter {
          $0.role == "source" && profiles[reference]?.addresses.contains($0.source ?? "") == true
        }
      }
      if let image = spec.image, image != current?.image {
        if let files = index.files(of: image) { needs.items += files } else { needs.unlisted.insert("\(image)") }
      }
      let versions =
        current?.version == spec.kubernetesVersion
        ? [] : Self.path(from: current?.version ?? spec.kubernetesVersion, to: spec.kubernetesVersion, among: versions)
      for arch in architectures where spec.has(.hosts) {
        for version in versions {
          let files = index.releases?.first { $0.version == "\(version)" && $0.arch == arch }?.files ?? []
          needs.items += index.items.filter { files.contains($0.sha256) }
          if files.isEmpty { needs.unlisted.insert("\(version) \(arch)") }
          needs.versions.insert(version)
        }
        for image in content.images.union(content.likelyImages).union(NodeSettings(spec).images()) {
          if let item = index.item(withImage: image, arch: arch) {
            needs.items.append(item)
            needs.images.insert(image)
          } else if !content.likelyImages.contains(image) {
            needs.unlisted.insert(image)
          }
        }
        if content.hasCharts { needs.items += [index.helm(arch: arch)].compactMap(\.self) }
      }
    }
    needs.items = Set(needs.items).sorted { $0.path < $1.path }
    return needs
  }
}
