import EaselModel
import EaselYAML

/// `rollout.yaml`: which sites get a new version, and in which waves. Its progress is derived from the reports, so every clone sees the same.
package struct Rollout: Codable, Sendable, Equatable {
  static let file = "rollout.yaml"
  /// It has the files of a change that are not in place yet.
  static let folder = "rollout/"

  package struct Options: Sendable {
    package var steps = "1,10%,100%"
    package var maxFailures = 0
    package var soakSeconds: Int?

    package init() {}
  }

  package struct Target: Codable, Sendable, Equatable, CustomStringConvertible {
    package var version: KubernetesVersion?
    /// For boxes, with `version` as its Kubernetes.
    package var image: OSImage.Reference?
    package var profile: Cluster.ProfileReference?
    package var easel: ReleaseNumber?
    /// For a change of files: the subject of its last commit, and the published commit that it was made on.
    var change: String?
    var base: String?

    package init(
      version: KubernetesVersion? = nil, image: OSImage.Reference? = nil, profile: Cluster.ProfileReference? = nil
    ) {
      (self.version, self.image, self.profile) = (version, image, profile)
    }

    package var description: String {
      change.map { "\"\($0)\"" } ?? easel.map { "Easel \($0)" } ?? profile?.text ?? image?.description ?? version?
        .description ?? ""
    }

    /// What it is a version of.
    var subject: [String?] { [easel.map { _ in "Easel" }, profile?.name, image?.name] }

    /// Nil for a cluster that it does not concern.
    func applied(to old: Cluster.Spec) -> Cluster.Spec? {
      var spec = old
      if let profile, old.profiles.contains(where: { $0.name == profile.name }) { spec.use(profile) }
      if let version, let image, old.image?.canReach(image) == true {
        spec.use(OSImage(image, kubernetesVersion: version))
      }
      if let version, image == nil, !old.has(.images) { spec.kubernetesVersion = max(version, old.kubernetesVersion) }
      return spec == old ? nil : spec
    }
  }

  package var target: Target
  package var maxFailures: Int
  /// How long the sites of a wave must have been healthy; nil for one report.
  package var soakSeconds: Int?
  /// The labels of its sites, and of the later ones that get its target once it has succeeded; nil for all.
  package internal(set) var selector: LabelSelector?
  /// How many waves have their orders.
  package var released = 0
  package var waves: [[String]]
  /// What was wrong with sites before, which is no failure of the rollout.
  var knownCauses: [String: [String]] = [:]
  /// The same for `FleetSite.Summary.keptValues`.
  var keptValues: [String: [String]]?

  static func read(at commit: String, in git: Git) throws -> Rollout? {
    try git.read(["\(commit):\(file)"])[0].flatMap { try YAMLReader.value(Self.self, bytes: $0, file: file) }
  }

  /// Whether the last commit that has changed the file has taken a wave back.
  func isReverted(at commit: String, in git: Git) throws -> Bool {
    guard isOpen else { return false }
    let last = try git.run("log", "-1", "--format=%H %s", commit, "--", Self.file)
    guard !last.dropFirst(41).hasPrefix("Release wave"), let before = try? Self.read(at: "\(last.prefix(40))^", in: git)
    else {
      return false
    }
    return before.target == target && before.waves.count == waves.count && before.released > released
  }

  /// The sizes of the waves for `1,10%,100%`. Each step is how many sites have the order by then; the rest forms a last wave.
  package static func sizes(_ steps: String, total: Int) throws -> [Int] {
    var sizes: [Int] = []
    var reached = 0
    let given = steps.split(separator: ",").map { String($0).trimmed }
    // Whether a number is above a percentage depends on the fleet, so each unit is compared with itself.
    let units = [given.compactMap { Int($0) }, given.filter { $0.hasSuffix("%") }.compactMap { Int($0.dropLast()) }]
    if given.dropLast().contains("100%") || units.contains(where: { $0 != $0.sorted() }) {
      throw EaselError(
        .usage, .invalidRollout,
        "each wave counts all sites so far, so none can be smaller than an earlier one or follow 100%",
        advice: "put the smallest first, such as 1,10%,100%")
    }
    for step in steps.split(separator: ",", omittingEmptySubsequences: false).map({ String($0).trimmed }) + ["100%"] {
      guard let number = Int(step.hasSuffix("%") ? step.dropLast() : step[...]), number > 0,
        number <= 100 || !step.hasSuffix("%")
      else {
        throw EaselError(
          .usage, .invalidRollout, "\"\(step)\" is neither a number of sites nor a percentage",
          advice: "write waves such as 1,10%,100%")
      }
      let count = min(total, step.hasSuffix("%") ? (total * number + 99) / 100 : number)
      if count > reached { sizes.append(count - reached) }
      reached = max(reached, count)
    }
    return sizes
  }
}

extension Rollout {
  /// The sites that will soon tell whether the change works come first: healthy, following and connected.
  ///
  /// - Parameters:
  ///   - last: the sites that form a last wave of their own.
  ///   - idle: those that it does not change. They prove nothing, so they join the last wave.
  init(
    to target: Target, for sites: [FleetSite], last: Set<String> = [], idle: Set<String> = [], _ options: Options,
    _ settings: FleetSettings,
    now: Timestamp
  ) throws {
    self.init(target: target, maxFailures: options.maxFailures, soakSeconds: options.soakSeconds, waves: [])
    var kept: [String: [String]] = [:]
    var ranks: [[String]] = [[], [], [], []]
    for site in sites {
      let status = SiteStatus(site, settings, now: now)
      if !site.faults.isEmpty { knownCauses[site.name] = site.faults }
      if target.change != nil, let values = site.report?.keptValues { kept[site.name] = values }
      if last.contains(site.name) || idle.contains(site.name) { continue }
      let follows = site.report?.mode == .follow && site.report?.state.needsPerson == false
      ranks[status.health != .healthy ? 3 : !follows ? 2 : status.byStick ? 1 : 0].append(site.name)
    }
    keptValues = kept.isEmpty ? nil : kept
    var rest = Array(ranks.joined())[...]
    for size in try Self.sizes(options.steps, total: rest.count) {
      waves.append(Array(rest.prefix(size)))
      rest = rest.dropFirst(size)
    }
    guard !waves.isEmpty else {
      throw EaselError(
        .refused, .invalidRollout, "these sites have an earlier release, which gets a group's files only at once",
        advice: "install a later one there, or publish the change to all: \(easel: "fleet sync")")
    }
    let isAnyHealthy = !ranks[..<3].joined().isEmpty
    if !last.isEmpty { waves.append(last.sorted()) }
    waves[waves.count - 1] += idle.subtracting(last).sorted()
    guard waves.count == 1 || isAnyHealthy else {
      throw EaselError(
        .refused, .invalidRollout, "no site is healthy, so a first wave would prove nothing",
        advice: "repair one, or use --waves 100%")
    }
  }

  package var isOpen: Bool { released < waves.count }
}

extension FleetSite {
  /// What would make it a failure of a rollout.
  var faults: [String] {
    report.map { $0.causes + ([.failed, .refused].contains($0.state) ? ["Order" + $0.state.rawValue] : []) } ?? []
  }
}
