import EaselContent
import EaselFiles
import EaselModel
import EaselPlans
import EaselProcess
import Glibc

/// The Kubernetes files and container images of an image.
extension Forge {
  /// Brings what is missing into the cache.
  func gatherContent() throws -> (KubernetesVersion, ContentDirectory) {
    let store = cache + "/content"
    let given = try (definition.content ?? []).map(ContentDirectory.init(path:)).map { directory in
      var directory = directory
      directory.index.items.removeAll { $0.role == "os" }
      return directory
    }
    for directory in given { _ = try Carry(from: directory).run(to: store) }

    let wish = try VersionWish(definition.kubernetes)
    let environment = ProcessEnvironment.current()
    var pull = Pull(versions: [wish], architectures: ["amd64"], sources: sources, environment: environment)
    let offered = given.flatMap { $0.index.releases ?? [] }.map(\.order).filter { $0.minor == wish.minor }
    let version = try wish.exact ?? offered.max() ?? pull.exactVersions()[0]
    let images = Set(try ((definition.images ?? []) + profile.images).map { try ImageReference($0).description })

    let index = (try? ContentDirectory(path: store))?.index ?? ContentIndex()
    let isListed = index.releases?.contains { $0.order == version && $0.arch == "amd64" } == true
    pull.versions = isListed && index.missing(for: version).isEmpty ? [] : [try VersionWish("\(version)")]
    pull.images = images.subtracting(index.items.flatMap(\.images)).sorted()
    pull.likelyImages = profile.likelyImages.subtracting(index.items.flatMap(\.images)).sorted()
    pull.includesHelm = profile.hasCharts && index.helm(arch: "amd64") == nil
    pull.profileFiles = profile.files
    if !pull.versions.isEmpty || !(pull.images + pull.likelyImages).isEmpty || pull.includesHelm
      || !profile.files.isEmpty
    {
      progress("Fetching from \(pull.hosts.joined(separator: ", "))")
      try transfer(pull, store)
    }

    // Other Kubernetes versions in the given folders are left out.
    let extras = Set(
      given.flatMap { directory in
        let released = Set((directory.index.releases ?? []).flatMap(\.files))
        return directory.index.items.map(\.sha256).filter { !released.contains($0) }
      })
    let all = try ContentDirectory(path: store)
    let helm = profile.hasCharts ? all.index.helm(arch: "amd64") : nil
    let (wanted, addresses) = (images.union(profile.likelyImages), Set(profile.files.map(\.key)))
    let subset = all.subset(version) { item in
      extras.contains(item.sha256) || item == helm || !wanted.isDisjoint(with: item.images)
        || addresses.contains(item.source ?? "")
    }
    return (version, subset)
  }

  /// The tree with the content for a site on the box. Kubernetes' programs in /usr/bin are the same files, and the agent finds each
  /// file by a link in /usr/share/easel/sha256.
  func preload(_ content: ContentDirectory, version: KubernetesVersion, signedBy key: Minisign.SecretKey) throws {
    let (tree, stamp) = (work + "/preload", work + "/preload.stamp")
    let folder = tree + "/usr/share/easel/content"
    let inputs = ([key.publicKey.text] + content.index.items.map(\.sha256)).joined(separator: "\n")
    let links = tree + "/usr/share/easel/sha256"
    guard TextFile.read(stamp) != inputs || !TextFile.exists(links) else { return }
    progress("Preloading Kubernetes \(version)")
    try Program.run(["rm", "-rf", stamp, tree])
    _ = try Carry(from: content).run(to: folder)
    try ContentDirectory(path: folder).sign(with: key, at: .wallClock())
    try makeFolder(links)
    for item in try ContentDirectory(path: folder).index.items where !TextFile.exists("\(links)/\(item.sha256)") {
      guard symlink("../content/\(item.path)", "\(links)/\(item.sha256)") == 0 else {
        throw EaselError(.failed, .fileNotWritten, SystemError("link \(item.path)").description)
      }
    }
    try makeFolder(tree + "/usr/bin")
    for name in ["kubeadm", "kubelet", "kubectl", "crictl", "etcdctl"] {
      guard let item = content.index.binary(name, for: version, arch: "amd64") else {
        throw EaselError(.failed, .contentMissing, "the content of \(version) has no \(name)")
      }
      _ = chmod("\(folder)/\(item.path)", 0o755)
      try OSImageContent.linkOrCopy("\(folder)/\(item.path)", to: "\(tree)/usr/bin/\(name)")
    }
    try TextFile.write(inputs, to: stamp)
  }
}
