import EaselClusterAPI
import EaselContent
import EaselModel
import EaselRuntime
import EaselSiteAPI
import EaselSimulation

/// Plans changes against the site's content, with an estimate of the downloads that they need and the hand edits that they overwrite.
package struct LocalPlanService: PlanService {
  private let directory: StateDirectory
  private let log: @Sendable (String) -> Void

  /// - Parameter log: receives a line before each request to upstream.
  package init(_ directory: StateDirectory, log: @escaping @Sendable (String) -> Void = { _ in }) {
    (self.directory, self.log) = (directory, log)
  }

  package func plans(
    for intents: [Intent], in snapshot: SiteSnapshot, as actor: Actor, detailed: Bool,
    locate: (Int, EaselError) -> EaselError
  ) throws -> [PlanPreview] {
    let verified = try intents.map {
      try directory.verifyBackup(of: $0, in: snapshot, store: directory.openStoreToRead())
    }
    var plans = try Preview.of(
      verified.map(\.intent), as: actor, in: snapshot, content: { try directory.content(for: $0, in: snapshot) },
      tellsPlans: detailed, placing: locate)
    for (index, warnings) in verified.map(\.warnings).enumerated() where !warnings.isEmpty {
      plans[index].warnings = (plans[index].warnings ?? []) + warnings
    }
    let upstream = Upstream(directory: directory, site: snapshot.site, tell: log)
    for index in plans.indices {
      do {
        plans[index].downloads = try upstream.downloads(plans[index].fetches, images: intents[index].images)
        let edits = try HandEditCheck.warnings(for: plans[index], in: snapshot, directory: directory)
        plans[index].handEdits = edits.isEmpty ? nil : edits
      } catch let error as EaselError {
        throw locate(index, error)
      }
    }
    return plans
  }

  package func withBuiltInProfiles(_ intents: [Intent], in site: SiteSnapshot) throws -> [Intent] {
    // Without a management cluster they are refused, which needs no download first.
    guard site.site.spec.simulation == nil, !site.managements.isEmpty else { return intents }
    var imports: [Intent] = []
    var known = Set(site.profiles.map(\.reference))
    let completed = try intents.map { intent -> Intent in
      guard case .createCluster(let name, var spec, let labels) = intent,
        let builtIn = (try? Environment.named(spec.infrastructure?.environment ?? ""))?.builtInProfile,
        spec.profile.name == Profile.builtInName || [builtIn.name, builtIn.text].contains(spec.profile.text)
      else { return intent }
      if known.insert(builtIn).inserted {
        let sources = try directory.profileSources(of: site.site, stores: false)
        sources.log = log
        if let profile = try ProfileDraft(builtIn: builtIn.name, from: .installed())?.profile(sources: sources) {
          imports.append(.importProfile(name: builtIn.name, spec: profile.spec))
        }
      }
      if spec.profile.name != builtIn.name { spec.profile = builtIn }
      return .createCluster(name: name, spec: spec, labels: labels)
    }
    return imports + completed
  }
}

extension Intent {
  fileprivate var images: [String] {
    switch self {
    case .createCluster(_, let spec, _), .changeCluster(_, let spec, _, _): NodeSettings(spec).images()
    default: []
    }
  }
}
