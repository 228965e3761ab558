import EaselContent
import EaselModel
import EaselPlans
import EaselProcess
import EaselRuntime
import EaselSiteAPI
import Synchronization

/// What a site can have from upstream: asked of the sources when somebody wants to know, and remembered for a while.
struct Upstream: Sendable {
  var directory: StateDirectory
  var site: Site
  /// Is told whom is about to be asked for what.
  var tell: @Sendable (String) -> Void = { _ in }

  /// Milliseconds since the boot, and the answer.
  private static let known = Mutex<[String: (at: Int64, answer: Result<Pull.Estimate, EaselError>)]>([:])

  /// The newest patch of a minor that is published.
  ///
  /// - Throws: `ContentMissing` (refused) where nothing may be downloaded, or `DownloadFailed`, both with how to carry it there.
  func newest(_ wish: VersionWish) throws -> KubernetesVersion {
    if site.spec.simulation != nil { return VersionCatalog.simulatedPatch(of: wish.minor) }
    guard site.spec.downloads != .forbid else {
      throw EaselError(
        .refused, .contentMissing, "there is no Kubernetes \(wish) here, and downloads are forbidden in this site",
        advice: .carry("\(wish)"))
    }
    let pull = try pull(wish, [])
    tell("asking \(pull.hosts[0]) for the newest Kubernetes \(wish)")
    return try carrying("\(wish)") { try pull.exactVersions()[0] }
  }

  /// The newest patch release of each of these minors that is published, oldest first.
  func published(minors: Set<Int>) throws -> [KubernetesVersion] {
    let wishes = try minors.sorted().map { try VersionWish("v1.\($0)") }
    let environment = ProcessEnvironment.current()
    let sources = try Sources(file: nil, environment: environment)
    return try carrying("\(wishes[wishes.count - 1])") {
      try Pull(versions: wishes, architectures: [], sources: sources, environment: environment).published()
    }
  }

  /// How much the `fetches` of an operation are and where they come from, a sentence each. The add-ons' images are left out: they
  /// are optional, and their registries need not be reachable from here.
  ///
  /// - Parameter images: what the item of images stands for.
  /// - Throws: `SourceNotTrusted` (refused) or `DownloadFailed`: then the operation could not fetch them either.
  func downloads(_ fetches: [String], images: [String] = []) throws -> [String] {
    try fetches.map { FetchItem($0) }.filter { !$0.isAddOnImages }.map { item in
      let images = item.isImages ? missing(images, arch: item.arch) : []
      let what = "\(title(of: item, images)) for \(item.arch)"
      if site.spec.simulation != nil {
        let content = ContentIndex.synthetic(versions: [KubernetesVersion(item.name)].compactMap { $0 })
        let size = content.including(images: images).items.reduce(0) { $0 + $1.size }
        return "\(what): about \(megabytes(size)) on a real site; this simulated one downloads nothing"
      }
      let estimate = try estimate(item, images)
      if estimate.size == 0 { return "\(what): all of it is here" }
      let redirects =
        estimate.hosts.contains(where: ["dl.k8s.io", "github.com", "registry.k8s.io"].contains)
        ? ", and the hosts that these redirect to" : ""
      return "\(what): about \(megabytes(estimate.size)) from \(estimate.hosts.joined(separator: ", "))\(redirects)"
    }
  }

  private func missing(_ images: [String], arch: String) -> [String] {
    (try? directory.content(of: site))?.missing(images: images, arch: arch) ?? images
  }

  private func title(of item: FetchItem, _ images: [String]) -> String {
    item.isImages ? images.joined(separator: ", ") : "\(item.isProgram ? "" : "Kubernetes ")\(item.name)"
  }

  private func estimate(_ item: FetchItem, _ images: [String]) throws -> Pull.Estimate {
    let environment = ProcessEnvironment.current()
    var pull = try Pull(item, sources: Sources(file: nil, environment: environment), environment: environment)
    pull.images = images
    try TrustList(state: directory.path).check(hosts: pull.hosts)
    let (key, now) = ("\(directory.path) \(item) \(images)", MonotonicClock.milliseconds())
    if let last = Self.known.withLock({ $0[key] }), now - last.at < 60_000 { return try last.answer.get() }
    tell(
      "checking the size of \(title(of: item, images)) at \(pull.hosts.joined(separator: ", "))")
    pull.here = (try? ContentDirectory(path: directory.contentFolder(of: site)))?.present ?? []
    let arguments =
      item.isImages
      ? images.map { "--image \($0)" }.joined(separator: " ")
      : ["helm": "--profile PROFILE", "restic": "VERSION"][item.name] ?? item.name
    let answer = Result { [pull] in try carrying(arguments) { try pull.estimate() } }.mapError(
      EaselError.init(wrapping:))
    Self.known.withLock { $0[key] = (now, answer) }
    return try answer.get()
  }

  private func pull(_ wish: VersionWish, _ architectures: [String]) throws -> Pull {
    let environment = ProcessEnvironment.current()
    return Pull(
      versions: [wish], architectures: architectures, sources: try Sources(file: nil, environment: environment),
      environment: environment)
  }

  /// Where the sources cannot be reached, the content can be carried.
  private func carrying<T>(_ what: String, _ work: () throws -> T) throws -> T {
    do { return try work() } catch var error as EaselError where error.is(.downloadFailed) {
      error.remedy = "\(error.remedy); or, \(Advice.carry(what))"
      throw error
    }
  }
}
