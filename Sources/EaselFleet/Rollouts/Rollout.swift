import EaselModel
import EaselYAML

/// `rollout.yaml`: which sites get a new version, and in which waves. Its progress is derived from the reports, so every clone sees the same.
package struct Rollout: Codable, Sendable, Equatable {
  static let file = "rollout.yaml"

  package struct Target: Codable, Sendable, Equatable, CustomStringConvertible {
    package var version: KubernetesVersion?
    /// For boxes, with `version` as its Kubernetes.
    package var image: OSImage.Reference?
    package var profile: Cluster.ProfileReference?

    package init(
      version: KubernetesVersion? = nil, image: OSImage.Reference? = nil, profile: Cluster.ProfileReference? = nil
    ) {
      (self.version, self.image, self.profile) = (version, image, profile)
    }

    package var description: String { profile?.text ?? image?.description ?? version?.description ?? "" }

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
  /// How many waves have their orders.
  package var released = 0
  package var waves: [[String]]
  /// What was wrong with sites before, which is no failure of the rollout.
  var knownCauses: [String: [String]] = [:]

  static func read(at commit: String, in git: Git) throws -> Rollout? {
    try git.read(["\(commit):\(file)"])[0].flatMap { try YAMLReader.value(Self.self, bytes: $0, file: file) }
  }

  /// The sizes of the waves for `1,10%,100%`. Each step is how many sites have the order by then; the rest forms a last wave.
  package static func sizes(_ steps: String, total: Int) throws -> [Int] {
    var (sizes, reached) = ([Int](), 0)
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
  package init(
    to target: Target, for sites: [FleetSite], steps: String, maxFailures: Int, _ settings: FleetSettings,
    now: Timestamp
  ) throws {
    self.init(target: target, maxFailures: maxFailures, waves: [])
    var ranks: [[String]] = [[], [], [], []]
    for site in sites {
      let status = SiteStatus(site, settings, now: now)
      if !site.faults.isEmpty { knownCauses[site.name] = site.faults }
      let follows = site.report?.mode == .follow && site.report?.state.needsPerson == false
      ranks[status.health != .healthy ? 3 : !follows ? 2 : status.byStick ? 1 : 0].append(site.name)
    }
    var rest = Array(ranks.joined())[...]
    for size in try Self.sizes(steps, total: rest.count) {
      waves.append(Array(rest.prefix(size)))
      rest = rest.dropFirst(size)
    }
    guard waves.count == 1 || ranks[3].count < sites.count else {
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
