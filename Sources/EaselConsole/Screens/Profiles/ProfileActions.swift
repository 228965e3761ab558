internal import EaselModel
internal import EaselTerminal

/// The actions on a version of a profile, in the list and on its page.
enum ProfileActions {
  static let bindings = [
    Binding(
      "profile.version", [.character("e")], tr("Edit its values as a new version"), hint: tr("edit"), changes: true),
    Binding(
      "profile.rollout", [.character("u")], tr("Roll this version out, or assign it to a cluster"),
      hint: tr("roll out"),
      changes: true),
    Binding(
      "profile.clusters", [.character("t")], tr("Clusters that use it"), hint: tr("clusters")),
    Binding(
      "profile.previous", [.character("=")], tr("Compare with the version before it"), hint: tr("compare")),
    Binding(
      "profile.delete", [.character("D")], tr("Delete this version"), hint: tr("delete"),
      changes: true),
  ]

  static func version(before profile: Profile, _ site: SiteView) -> Profile? {
    site.snapshot.profiles.versions(of: profile.stack).prefix { $0.name != profile.name }.last
  }

  /// Nil if a cluster has another version of it.
  static func rolloutHint(for profile: Profile, _ site: SiteView) -> String? {
    let isOutdated = site.snapshot.clusters.contains { cluster in
      cluster.spec.profiles.contains { $0.name == profile.stack && $0 != profile.reference }
    }
    return isOutdated ? nil : tr("assign")
  }

  static func requests(_ action: ActionID, _ profile: Profile, _ surroundings: Surroundings) -> [Request] {
    guard let site = surroundings.site else { return [] }
    switch action {
    case "profile.version" where profile.stack == Profile.builtInName:
      return [.say(tr("\(profile.stack) is built in: build a new profile instead"), isProblem: false)]
    case "profile.version": return [.open(NewProfileScreen(profile, site))]
    case "profile.rollout":
      return [
        RolloutScreen(profile, site).map { .open($0) }
          ?? .say(tr("no cluster has another version of \(profile.stack)"), isProblem: false)
      ]
    case "profile.clusters":
      let users = site.snapshot.clusters.filter { $0.spec.profiles.contains(profile.reference) }.map(\.name)
      if users.count == 1 { return [.open(ClusterDetailScreen(users[0]))] }
      return [.open(ClustersScreen(filter: "profile:\(profile.stack)"))]
    case "profile.previous":
      guard let older = version(before: profile, site) else {
        return [.say(tr("there is no older version of \(profile.stack)"), isProblem: false)]
      }
      return [.open(CompareScreen(older, profile))]
    case "profile.delete":
      return [
        .open(
          PlanScreen(
            .deleteProfile(name: profile.name), title: tr("Delete the profile \(profile.name)"), confirm: tr("Delete"),
            tab: .profiles))
      ]
    default: return []
    }
  }
}
