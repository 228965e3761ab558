internal import EaselModel
internal import EaselTerminal

/// The field that chooses a cluster's add-on profiles.
enum AddOnProfileField {
  static let id = "addOnProfiles"
  static let path = "spec.addOnProfiles"

  /// Nil if the site has no profile that can be one.
  ///
  /// - Parameter base: the name of a profile that is left out.
  static func field(_ profiles: Objects<Profile>, chosen: [Cluster.ProfileReference], besides base: String? = nil)
    -> Field?
  {
    let candidates = profiles.filter { profile in
      chosen.contains(profile.reference)
        || profile.stack != base && profile.canBeAddOn
    }
    guard !candidates.isEmpty else { return nil }
    let options = candidates.sorted(by: ProfileRow.precedes).map { profile in
      Option(
        profile.reference.text, "\(profile.stack) \(profile.spec.version)",
        detail: profile.spec.addOns.map(\.name).joined(separator: ", "))
    }
    return Field(
      id, tr("Add-on profiles"), .choice(Choice(options, chosen: Set(chosen.map(\.text)), allowsSeveral: true)),
      help: tr("Optional. They are installed after the profile, in the order in which you mark them."),
      keys: tr("Space marks."))
  }

  /// The marked profiles in their order. A newly marked version takes the place of another one, whose mark is removed.
  static func take(_ form: inout Form, _ profiles: Objects<Profile>, after previous: [Cluster.ProfileReference])
    -> [Cluster.ProfileReference]
  {
    guard case .choice(var choice)? = form[id]?.value else { return previous }
    let marked = profiles.map(\.reference).filter { choice.chosen.contains($0.text) }
    var chosen = previous.filter(marked.contains)
    for new in marked where !previous.contains(new) { chosen.include(new) }
    choice.chosen = Set(chosen.map(\.text))
    form[id]?.value = .choice(choice)
    return chosen
  }

  static func errors(_ spec: Cluster.Spec, _ profiles: Objects<Profile>) -> [EaselErrorText] {
    profiles.compositionProblems(of: spec).map { EaselErrorText(path: path, text: $0.message) }
  }
}

extension Profile {
  /// Whether a cluster can have it beside its own profile.
  var canBeAddOn: Bool { !spec.addOns.isEmpty && !spec.layers.contains { $0.kind == .os || $0.kind == .network } }
}
