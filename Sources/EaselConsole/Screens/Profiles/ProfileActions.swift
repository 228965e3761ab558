internal import EaselModel
internal import EaselTerminal

/// The actions on a version of a profile, in the list and on its page.
enum ProfileActions {
  static let bindings = [
    Binding(
      "profile.version", [.character("e")], tr("Edit its values as a new version"), hint: tr("edit"),
      group: tr("Profile"), changes: true),
    Binding(
      "profile.rollout", [.character("u")], tr("Roll this version out to the profile's clusters"), hint: tr("roll out"),
      group: tr("Profile"), changes: true),
  ]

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
    default: return []
    }
  }
}
