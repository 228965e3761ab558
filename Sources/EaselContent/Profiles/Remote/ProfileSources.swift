internal import EaselFiles
internal import EaselHostPlan
package import EaselModel
internal import EaselPlans
internal import EaselProcess

/// Finds what reading a profile needs besides its folder: the manifests and charts that it names by address, and helm.
///
/// Content folders come first, then the user's cache, then upstream.
package final class ProfileSources {
  /// A file that a profile names by address.
  package struct Fetched: Sendable {
    package var key: String
    var bytes: [UInt8]
  }

  package var contentFolders: [String] = []
  /// The mirrors; nil where nothing may be downloaded.
  package var upstream: Sources?
  package var trust: TrustList?
  /// The content folder that gets helm if this machine has none; nil to do without.
  package var helmFolder: String?
  /// Whether `profile.lock` is written.
  package var locks = false
  /// Receives a line before each download.
  package var log: (String) -> Void = { _ in }
  package private(set) var fetched: [Fetched] = []
  /// False on a simulated site, where no pod runs.
  package var needsImages = true
  /// True on a simulated site, where a pack that cannot be downloaded becomes a placeholder.
  private(set) var allowsPlaceholders = false
  package internal(set) var warnings: [EaselError] = [] {
    didSet { if !needsImages { warnings.removeAll { $0.is(.helmMissing) } } }
  }
  let environment: [String: String]
  private var foundHelm: Result<TemporaryProgram, EaselError>?

  package init(environment: [String: String] = ProcessEnvironment.current()) { self.environment = environment }

  /// Where the charts and manifests that profiles name by address, and helm, come from at a site.
  ///
  /// - Parameter stores: false leaves the site's content and the profile's folder as they are.
  package convenience init(of site: Site, folder: String, trust: TrustList, stores: Bool) throws {
    self.init()
    (contentFolders, locks, needsImages) = ([folder], stores, site.spec.simulation == nil)
    allowsPlaceholders = site.spec.simulation != nil
    guard site.spec.downloads != .forbid else { return }
    (upstream, self.trust) = (try Sources(file: nil, environment: environment), trust)
    if site.spec.simulation == nil { helmFolder = stores ? folder : cacheFolder + "/content" }
  }

  /// For a command that fetches content, with or without a site.
  package convenience init(upstream: Sources, content: [String], log: @escaping (String) -> Void) {
    self.init()
    (self.upstream, contentFolders, helmFolder, self.log) = (upstream, content, cacheFolder + "/content", log)
  }

  package var cacheFolder: String {
    (environment["XDG_CACHE_HOME"].flatMap { $0.hasPrefix("/") ? $0 : nil } ?? (environment["HOME"] ?? "/root")
      + "/.cache")
      + "/easel"
  }

  func fetch(_ source: RemoteSource, lock: inout ProfileLock) throws -> [UInt8] {
    let locked = lock.digest(of: source)
    let bytes = try stored(source, sha256: locked) ?? download(source)
    let sha256 = SHA256.hex(bytes)
    guard locked ?? sha256 == sha256 else {
      throw EaselError(
        .failed, .lockMismatch,
        "\(source.key) has changed: its digest is \(sha256), not the one in \(ProfileLock.fileName)",
        advice: "if you trust the new file, remove its entry there")
    }
    lock.record(source, sha256: sha256)
    fetched.append(Fetched(key: source.key, bytes: bytes))
    return bytes
  }

  /// Keeps a file for the next time that a lock names its digest. Without a cache it is downloaded again.
  func cache(_ bytes: [UInt8]) {
    try? makeFolder("\(cacheFolder)/sources")
    try? writeDurably(bytes, to: "\(cacheFolder)/sources/\(SHA256.hex(bytes))", mode: 0o600)
  }

  private func stored(_ source: RemoteSource, sha256 locked: String?) -> [UInt8]? {
    var candidates = directories.flatMap { directory in
      directory.index.items.filter { item in
        item.role == "source" && (locked.map { $0 == item.sha256 } ?? (item.source == source.key))
      }.map { (path: "\(directory.path)/\($0.path)", sha256: $0.sha256) }
    }
    if let locked { candidates.append(("\(cacheFolder)/sources/\(locked)", locked)) }
    for (path, sha256) in candidates {
      if let bytes = try? InputFile.read(path, limit: ProfileFiles.mostBytes), SHA256.hex(bytes) == sha256 {
        return bytes
      }
    }
    return nil
  }

  private var directories: [ContentDirectory] { contentFolders.compactMap { try? ContentDirectory(path: $0) } }

  private func download(_ source: RemoteSource) throws -> [UInt8] {
    let carry = Advice.carry("--profile PROFILE")
    guard let pull = pull() else {
      throw EaselError(
        .refused, .contentMissing, "\(source.key) is not in the content, and downloads are forbidden", advice: carry)
    }
    log("fetching \(source.key)")
    do {
      let repositories = try HelmRepositories(environment: environment)
      let bytes = try SourceDownloader(pull: pull, repositories: repositories, trust: trust).download(source)
      cache(bytes)
      return bytes
    } catch var error as EaselError where error.is(.downloadFailed) {
      error.remedy =
        error.message.contains("(login required)")
        ? "log in with: helm repo add --username, or helm registry login"
        : "check the address and the network; or copy it into the folder, a chart with helm pull; or, \(carry)"
      throw error
    }
  }

  private func pull() -> Pull? {
    upstream.map {
      Pull(versions: [], architectures: [Pull.ownArchitecture], sources: $0, environment: environment).hasty
    }
  }

  /// That of the content, else the installed one, else it is downloaded.
  ///
  /// - Throws: `HelmMissing`, or why it cannot be downloaded.
  package func helm() throws(EaselError) -> TemporaryProgram {
    let result = foundHelm ?? Result { try findHelm() }.mapError(EaselError.init(wrapping:))
    foundHelm = result
    return try result.get()
  }

  private func findHelm() throws -> TemporaryProgram {
    guard let helm = try find("helm", { $0.includesHelm = true }) else {
      throw EaselError(.refused, .helmMissing, "the content has no helm", advice: .carry("--profile PROFILE"))
    }
    return helm
  }

  /// From the same places as helm. The version is the one to download.
  package func kubectl(for version: KubernetesVersion) throws -> TemporaryProgram {
    try require("kubectl", of: version) {
      $0.program = (.kubernetes("kubectl", version, Pull.ownArchitecture), "dl.k8s.io")
    }
  }

  package func etcdutl(for version: KubernetesVersion) throws -> TemporaryProgram {
    try require("etcdutl", of: version) {
      let tools = Toolset.versions(for: version, etcd: version.knownMinor.etcd, replaced: $0.sources.tools)
      $0.program = (.tool("etcdctl", tools["etcdctl"] ?? "", Pull.ownArchitecture), "github.com")
    }
  }

  private func require(_ name: String, of version: KubernetesVersion, _ request: (inout Pull) -> Void) throws
    -> TemporaryProgram
  {
    guard let program = try find(name, request) else {
      throw EaselError(.refused, .contentMissing, "the content has no \(name)", advice: .carry("\(version)"))
    }
    return program
  }

  private func find(_ name: String, _ request: (inout Pull) -> Void) throws -> TemporaryProgram? {
    func program(in directories: [ContentDirectory]) throws -> TemporaryProgram? {
      for directory in directories {
        guard let item = directory.index.newest(role: "binary", name: name, arch: Pull.ownArchitecture),
          item.isThere(in: directory.path)
        else { continue }
        return try TemporaryProgram(name, copyOf: "\(directory.path)/\(item.path)", sha256: item.sha256)
      }
      return nil
    }
    func downloaded() throws -> TemporaryProgram? {
      try program(in: helmFolder.flatMap { try? ContentDirectory(path: $0) }.map { [$0] } ?? [])
    }
    if let found = try program(in: directories) { return found }
    if let path = findProgram(name, in: environment["PATH"] ?? "") { return try TemporaryProgram(installed: path) }
    if let found = try downloaded() { return found }
    if var pull = pull(), let helmFolder {
      request(&pull)
      try trust?.check(hosts: pull.hosts)
      log("fetching \(name) from \(pull.hosts.joined(separator: ", "))")
      _ = try pull.run(to: helmFolder)
    }
    return try downloaded()
  }
}

extension ContentWriter {
  /// Adds a file that a profile names by address.
  func add(_ file: ProfileSources.Fetched) throws {
    let sha256 = SHA256.hex(file.bytes)
    // The same file can have several addresses.
    let name = String(SHA256.hex("\(file.key) \(sha256)".utf8).prefix(32))
    let item = ContentIndex.Item(
      path: "sources/\(name)", sha256: sha256, size: Int64(file.bytes.count), role: "source", name: name, version: "",
      arch: "",
      source: file.key)
    try add(file.bytes, as: item)
  }
}
