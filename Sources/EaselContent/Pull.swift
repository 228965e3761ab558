internal import CSys
package import EaselClusterAPI
package import EaselModel
package import EaselPlans
internal import EaselProcess
internal import FoundationEssentials
internal import Glibc

/// Fetches everything that Kubernetes versions need into a content directory.
///
/// The list comes from each version's own kubeadm. Existing files are not fetched again, and an interrupted pull
/// resumes when it is repeated. One failed file does not stop the others, but incomplete releases are not listed.
package struct Pull: Sendable {
  package var versions: [VersionWish]
  package var architectures: [String]
  /// Images in addition to those of kubeadm.
  package var images: [String] = []
  /// Images that may not exist: one that cannot be fetched is listed in the result.
  package var likelyImages: [String] = []
  /// The manifests and charts that profiles name by address.
  package var profileFiles: [ProfileSources.Fetched] = []
  /// Also `helm`, which the agent installs charts with.
  package var includesHelm = false
  /// Also `restic` without a version. A version brings it anyway, if its sources have it.
  package var includesRestic = false
  /// One program without the rest of its release, and the host that publishes it.
  var program: (wish: Wish, host: String)?
  /// Providers of Cluster API, and what they need.
  package var providers: [ProviderRelease] = []
  /// Also the images that the providers name. Only then are their registries known, so this may refuse them.
  package var admitsImages: (@Sendable (_ hosts: [String]) throws -> Void)?
  /// The files that the target site already has.
  package var here: [ContentIndex.Item] = []
  /// Files that must have these digests, whatever the sources publish.
  package var pinned: [ContentIndex.Item] = []
  let sources: Sources
  let http: HTTPClient
  let registry: RegistryClient
  var reader = ResumingReader()
  package let progress = Progress()
  /// Reports the progress; called a few times a second on the calling thread.
  package var tick: @Sendable () -> Void = {}

  package init(
    versions: [VersionWish], architectures: [String], sources: Sources, environment: [String: String]
  ) {
    self.init(
      versions: versions, architectures: architectures, sources: sources,
      http: sources.client, logins: RegistryLogins(environment: environment))
  }

  /// - Parameter item: one of the step `fetch-content`.
  package init(_ item: FetchItem, sources: Sources, environment: [String: String]) throws {
    self.init(
      versions: item.isProgram || item.isImages ? [] : [try VersionWish(item.name)], architectures: [item.arch],
      sources: sources,
      environment: environment)
    includesHelm = item.name == "helm"
    includesRestic = item.name == "restic"
  }

  init(versions: [VersionWish], architectures: [String], sources: Sources, http: HTTPClient, logins: RegistryLogins) {
    (self.versions, self.architectures, self.sources, self.http) = (versions, architectures, sources, http)
    registry = RegistryClient(http: http, logins: logins)
    reader.note = { [progress] failure, pause in
      progress.tell("\(failure); retrying in \(Int(pause.rounded(.up))) s")
    }
    reader.wait = { [progress] seconds in
      let end = csys_boot_milliseconds() + Int64(seconds * 1000)
      while csys_boot_milliseconds() < end {
        try progress.check()
        usleep(100_000)
      }
    }
  }

  /// The hosts to connect to, as far as known in advance.
  package var hosts: [String] {
    let places =
      (versions.isEmpty ? [] : ["dl.k8s.io", "github.com", "registry.k8s.io"]) + (includesHelm ? ["get.helm.sh"] : [])
      + (includesRestic ? ["github.com"] : []) + (providers.isEmpty ? [] : ["github.com", "api.github.com"])
    return Set(
      (places + [program?.host].compactMap(\.self)).flatMap(sources.addresses).map(host) + hosts(of: images)
    ).sorted()
  }

  func hosts(of images: [String]) -> [String] {
    Set(images.compactMap { try? ImageReference($0).registry }.flatMap(sources.addresses).map(host)).sorted()
  }

  /// The architecture of this machine.
  package static var ownArchitecture: String {
    var machine = utsname()
    _ = uname(&machine)
    let name = withUnsafeBytes(of: machine.machine) { String(decoding: $0.prefix { $0 != 0 }, as: UTF8.self) }
    return ContentIndex.architecture(of: name)
  }

  /// The result of a pull.
  package struct Result: Codable, Sendable {
    package var versions: [String]
    /// The titles of the fetched files.
    package var fetched: [String]
    /// Bytes that were written.
    package var size: Int64
    /// The likely images and the optional programs that were not fetched, with the reasons; nil for none.
    package var skipped: [String: String]?
  }

  /// Blocks until everything is fetched. Do not call it on Swift's thread pool.
  package func run(to path: String) throws -> Result {
    let threads = OwnThreads(tick: tick)
    let exact = Set(try threads.map(versions, resolve)).sorted()
    let writer = try ContentWriter(path: path)
    let store = Store(pull: self, writer: writer)
    let before = Set(store.lookup.present().map(\.path))
    // Each version's own kubeadm, for this machine, lists the remaining files.
    let questions = try threads.map(exact) { version in
      try store.etcdStep(of: version, after: store.images(of: version))
    }
    var wishes: [Wish] = []
    for (version, images) in zip(exact, questions) {
      for arch in architectures { wishes += try self.wishes(version, images, arch) }
    }
    let providerImages = try threads.map([store], fetchProviders).joined()
    let listed = Set(try questions.joined().map(ImageReference.init))
    let more = Set(try (images + providerImages).map(ImageReference.init)).subtracting(listed)
    for arch in architectures { wishes += more.map { .image($0, arch, "") } }
    wishes += programs
    if let program { wishes.append(program.wish) }
    let unique = Array(Set(wishes))
    let downloads = try threads.map(unique, store.lookup.download)
    var (likely, skipped) = try lookUpLikelyImages(for: exact, besides: listed.union(more), threads)
    var restic: [String: Download] = [:]
    // A mirror that was set up for an earlier release of Easel may lack it.
    for arch in architectures where !exact.isEmpty && !includesRestic {
      do {
        restic[arch] = try Lookup(pull: hasty, present: store.lookup.present).download(tool("restic", arch))
      } catch { skipped["restic"] = EaselError(wrapping: error).message }
    }
    likely += restic.values
    let missing = (downloads + likely).filter { !store.lookup.isHere($0) }
    for file in profileFiles { try writer.add(file) }
    let table = VersionTable.current
    if !exact.isEmpty, !here.contains(table.item) { try writer.add(table.bytes, as: table.item) }
    try store.checkSpace(missing)
    _ = try threads.map(missing, store.fetch)

    let found = Dictionary(uniqueKeysWithValues: zip(unique, downloads))
    var releases: [ContentIndex.Release] = []
    for (version, images) in zip(exact, questions) {
      for arch in architectures {
        let parts = try self.wishes(version, images, arch).map { found[$0] } + [restic[arch]]
        let items = parts.flatMap { $0?.items ?? [] }
        releases.append(
          ContentIndex.Release(
            version: "\(version)", arch: arch,
            files: Array(Set(items.compactMap(store.lookup.digest) + [table.item.sha256]))))
      }
    }
    try writer.seal(releases)
    writer.finish()
    let fetched = store.lookup.present().filter { !before.contains($0.path) }
    return Result(
      versions: exact.map(\.description), fetched: fetched.map(\.title).sorted(),
      size: progress.now.done - progress.now.found, skipped: skipped.isEmpty ? nil : skipped)
  }

  private func lookUpLikelyImages(
    for versions: [KubernetesVersion], besides known: Set<ImageReference>, _ threads: OwnThreads
  ) throws -> (found: [Download], skipped: [String: String]) {
    let autoscalers = providers.isEmpty ? [] : versions.map(Blueprint.autoscalerImage)
    let images = Array(Set(try (likelyImages + autoscalers).map(ImageReference.init)).subtracting(known))
    let results = try threads.map(images) { image in
      Swift.Result {
        try admitsImages?(hosts(of: ["\(image)"]))
        return try architectures.map { try Lookup(pull: hasty).download(.image(image, $0, "")) }
      }
    }
    var skipped: [String: String] = [:]
    for case (let image, .failure(let error)) in zip(images, results) {
      skipped["\(image)"] = EaselError(wrapping: error).message
    }
    return (results.flatMap { (try? $0.get()) ?? [] }, skipped)
  }

  /// What a pull would fetch, asked of the sources without fetching it.
  package struct Estimate: Codable, Sendable, Hashable {
    package var versions: [KubernetesVersion]
    /// Bytes; about, because only a version's own kubeadm knows which images it needs.
    package var size: Int64
    package var hosts: [String]
  }

  /// The exact versions that are wished for.
  ///
  /// - Throws: `DownloadFailed` where a newest patch cannot be asked for.
  package func exactVersions() throws -> [KubernetesVersion] {
    Set(try OwnThreads(tick: tick).map(versions, hasty.resolve)).sorted()
  }

  /// Those of the versions that are published.
  package func published() throws -> [KubernetesVersion] {
    let answers = try OwnThreads(count: 8, tick: tick).map(versions) { wish in
      Swift.Result { try hasty.resolve(wish) }
    }
    let found = answers.compactMap { try? $0.get() }
    if found.isEmpty { return try answers.map { try $0.get() } }
    return found.sorted()
  }

  /// For somebody who waits for an answer, not for a file.
  var hasty: Pull {
    var pull = self
    pull.reader.retry.maxAttempts = 2
    return pull
  }

  package func estimate() throws -> Estimate {
    let threads = OwnThreads(count: 8, tick: tick)
    let exact = try exactVersions()
    let lookup = Lookup(pull: hasty)
    let wishes =
      try exact.flatMap { version in
        let images = ContentIndex.synthetic(versions: [version]).items.flatMap(\.images)
        return try architectures.flatMap { try self.wishes(version, images, $0) }
      } + programs
    let named = try Set(images.map(ImageReference.init)).flatMap { image in
      architectures.map { Wish.image(image, $0, "") }
    }
    let sizes = try threads.map(Array(Set(wishes + named))) { wish -> Int64 in
      do {
        let download = try lookup.download(wish)
        return lookup.isHere(download) ? 0 : download.size
      } catch {
        // Its name was a guess.
        if case .image = wish, !named.contains(wish) { return 0 }
        throw error
      }
    }
    return Estimate(versions: exact, size: sizes.reduce(0, +), hosts: hosts)
  }

  private func resolve(_ wish: VersionWish) throws -> KubernetesVersion {
    if let exact = wish.exact { return exact }
    let text = try text("dl.k8s.io/release/stable-1.\(wish.minor).txt", what: "the newest release of \(wish)")
    guard let version = KubernetesVersion(text.trimmed), version.minor == wish.minor else {
      throw EaselError(
        .failed, .downloadFailed, "finding the newest release of \(wish): the response is not a version of it",
        advice: "give the full version, for example \(wish).0")
    }
    return version
  }

  func checksum(of file: Publication) throws -> String {
    try text(file.checksum, what: "the checksum of \(file.title)")
  }

  /// A small text that is published somewhere.
  func text(_ place: String, what: String) throws -> String {
    var bytes: [UInt8] = []
    try reader.read(what, from: sources.addresses(of: place), sink: { bytes += $0 }) { address, _, sink in
      bytes = []
      let token =
        address.hasPrefix("https://api.github.com/") ? ProcessEnvironment.current()["EASEL_GITHUB_TOKEN"] : nil
      let request = HTTPClient.Request(url: address, headers: token.map { ["Authorization: Bearer \($0)"] } ?? [])
      let response = try http.send(request) { part in
        guard bytes.count + part.count <= 1 << 20 else {
          throw HTTPFailure(url: address, reason: "this is not a short text", isTransient: false)
        }
        try sink(part)
      }
      guard response.isSuccess else { throw HTTPFailure(url: address, response) }
      if response.isWebPage, String(decoding: bytes, as: UTF8.self).trimmed.hasPrefix("<") {
        throw HTTPFailure.webPage(address)
      }
    }
    return String(decoding: bytes, as: UTF8.self)
  }

  /// A part of a release.
  enum Wish: Hashable, Sendable {
    case kubernetes(String, KubernetesVersion, String)
    case tool(String, String, String)
    /// With its Kubernetes version if only one needs it; otherwise empty.
    case image(ImageReference, String, String)
  }

  private var programs: [Wish] {
    let names = (includesHelm ? ["helm"] : []) + (includesRestic ? ["restic"] : [])
    return names.flatMap { name in architectures.map { tool(name, $0) } }
  }

  private func tool(_ name: String, _ arch: String) -> Wish {
    .tool(name, Toolset.version(of: name, replaced: sources.tools), arch)
  }

  private func wishes(_ version: KubernetesVersion, _ images: [String], _ arch: String) throws -> [Wish] {
    let references = try images.map(ImageReference.init)
    let etcd = references.first { $0.name == "etcd" }?.version ?? ""
    let tools = Toolset.versions(for: version, etcd: etcd, replaced: sources.tools)
    return ["kubeadm", "kubelet", "kubectl"].map { .kubernetes($0, version, arch) }
      + Toolset.ofNodes.compactMap { name in tools[name].map { .tool(name, $0, arch) } }
      + references.map { .image($0, arch, $0.version == "\(version)" ? "\(version)" : "") }
  }
}
