import EaselClusterAPI
import EaselContent
import EaselModel
import EaselSiteAPI

extension Call {
  /// Gives new clusters in controller mode that name no other profile the built-in one of their environment.
  ///
  /// - Returns: the intents, after the imports of the built-in profiles that they name and the site lacks.
  func withBuiltInProfiles(_ intents: [Intent]) throws -> [Intent] {
    let site = try snapshot
    let isSimulated = site.site.spec.simulation != nil
    var imports: [Intent] = []
    var known = Set(site.profiles.map(\.reference))
    for case .importProfile(let name, let spec) in intents { known.insert(.init(name: name, version: spec.version)) }
    func provide(_ profile: Cluster.ProfileReference) throws {
      guard known.insert(profile).inserted else { return }
      let sources = try handler.profileSources(stores: false)
      sources.log = say
      let draft = try ProfileDraft(builtIn: profile.name, from: .installed())
      if let read = try (isSimulated ? draft?.simulated : draft)?.profile(sources: sources) {
        imports.append(.importProfile(name: profile.name, spec: read.spec))
      }
    }
    let completed = try intents.map { intent -> Intent in
      // A user's own profile of that name takes precedence.
      if intent.profiles.contains(where: {
        $0.name == Profile.edge.name && ["", Profile.edge.version].contains($0.version)
      }),
        !known.contains(where: { $0.name == Profile.edge.name })
      {
        try provide(Profile.edge)
      }
      // Without a management cluster they are refused, which needs no download first.
      guard case .createCluster(let name, var spec, let labels) = intent, isSimulated || !site.managements.isEmpty,
        let builtIn = (try? Environment.named(spec.infrastructure?.environment ?? ""))?.builtInProfile,
        spec.profile.name == Profile.builtInName || [builtIn.name, builtIn.text].contains(spec.profile.text)
      else { return intent }
      try provide(builtIn)
      if spec.profile.name != builtIn.name { spec.profile = builtIn }
      return .createCluster(name: name, spec: spec, labels: labels)
    }
    return imports + completed
  }
}

extension LocalSite {
  /// A real cluster would report a placeholder as a healthy add-on.
  func refusePlaceholders(in intents: [Intent]) throws {
    for case .importProfile(let name, let spec) in intents {
      guard let layer = spec.layers.first(where: \.isPlaceholder), try snapshot().site.spec.simulation == nil else {
        continue
      }
      throw EaselError(
        .refused, .simulatedSite, "the layer \(layer.name) of profile \(name) is a placeholder from a simulated site",
        advice: "create the profile from its packs again, or remove that layer")
    }
  }
}

extension Intent {
  fileprivate var profiles: [Cluster.ProfileReference] {
    switch unscheduled {
    case .createCluster(_, let spec, _), .changeCluster(_, let spec, _, _): spec.profiles
    default: []
    }
  }
}
