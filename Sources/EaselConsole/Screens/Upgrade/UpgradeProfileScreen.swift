internal import EaselModel
internal import EaselTerminal

/// Changes the version of a cluster's profile and its add-on profiles, and fills in the variables that are new there.
struct UpgradeProfileScreen: FormScreen {
  private let cluster: Cluster
  private let profiles: Objects<Profile>
  /// What the cluster has, with its add-on profiles.
  private let current: Profile?
  /// The versions to choose from, newest first.
  private let versions: [Cluster.ProfileReference]
  /// The profile that the cluster gets; nil if the user chooses here.
  private let added: Cluster.ProfileReference?
  var form = Form([])
  /// With the chosen profiles.
  private var spec: Cluster.Spec

  var title: String {
    added.map { tr("Assign \($0.name) \($0.version) to \(cluster.name)") }
      ?? tr("Upgrade the profile of \(cluster.name)")
  }
  var tab: RootTab { .clusters }
  var steps: FormSteps { .only(tr("plan")) }

  /// Nil if the site has no other version, and no add-on profile.
  ///
  /// - Parameter added: a profile that the cluster lacks. It replaces the cluster's own if it cannot be an add-on profile.
  init?(_ cluster: Cluster, adding added: Profile? = nil, _ site: SiteView) {
    let reference = added.flatMap { $0.canBeAddOn ? nil : $0.reference } ?? cluster.spec.profile
    (self.cluster, spec, profiles) = (
      cluster, cluster.spec, (cluster.spec.has(.hosts) ? site.offeringEdge : site.snapshot).profiles
    )
    self.added = added?.reference
    current = site.profile(of: cluster.spec)
    let hasAddOns = AddOnProfileField.field(profiles, chosen: spec.addOnProfiles, besides: reference.name) != nil
    versions = profiles.versions(of: reference.name).map(\.reference).filter { hasAddOns || $0 != cluster.spec.profile }
      .reversed()
    guard let newest = versions.first else { return nil }
    spec.profile = added == nil ? newest : reference
    if let added, added.canBeAddOn { spec.addOnProfiles.include(added.reference) }
    show()
  }

  private var chosen: Profile? { profiles.composed(for: spec) }

  /// The variables that the cluster has not been asked for.
  private func newVariables(_ profile: Profile) -> [Profile.Variable] {
    let known = Set(current?.spec.variables.map(\.name) ?? [])
    return profile.spec.variables.filter { !known.contains($0.name) }
  }

  private func leaving(_ profile: Profile) -> [String] {
    let layers = Set(profile.spec.layers.map(\.name))
    return current?.spec.addOns.map(\.name).filter { !layers.contains($0) } ?? []
  }

  private mutating func show() {
    guard let profile = chosen else { return }
    let options = versions.compactMap { profiles.composed($0, cluster.spec.addOnProfiles) }.map { other in
      Option(
        other.spec.version, other.spec.version,
        detail: other.reference == cluster.spec.profile ? tr("unchanged") : Self.changes(from: current, to: other))
    }
    let version = Field(
      "version", tr("Version"), .choice(Choice(options, chosen: [spec.profile.version])),
      help: tr("The plan shows what changes in each layer and on each node."))
    let addOns =
      form[AddOnProfileField.id]
      ?? AddOnProfileField.field(profiles, chosen: spec.addOnProfiles, besides: spec.profile.name)
    var fields = added == nil ? [version, addOns].compactMap(\.self) : []
    fields += VariableFields.fields(newVariables(profile), values: [:], secrets: [:])
    let leaving = leaving(profile)
    if !leaving.isEmpty {
      fields.append(
        Field(
          "deleteData", tr("Delete data of"),
          .choice(Choice(leaving.map { Option($0, $0) }, chosen: [], allowsSeveral: true)),
          help: tr("These add-ons are removed. Their volume claims and custom resources stay unless you mark them."),
          keys: tr("Space marks.")))
    }
    let focused = form.focused?.id
    form = Form(fields)
    if let focused { form.focus(on: focused) }
  }

  private static func changes(from old: Profile?, to new: Profile) -> String {
    guard let old else { return "" }
    let changes = LayerChange.between(old, and: new)
    func names(_ action: LayerChange.Action, _ word: String) -> String? {
      let names = changes.filter { $0.action == action }.map(\.name)
      return names.isEmpty ? nil : "\(word) \(names.joined(separator: ", "))"
    }
    return [names(.install, tr("adds")), names(.change, tr("changes")), names(.remove, tr("removes"))]
      .compactMap(\.self).joined(separator: "; ")
  }

  mutating func validate() {
    let shown = spec.profiles
    if added == nil {
      spec.profile = versions.first { $0.version == form.text(of: "version") } ?? spec.profile
      spec.addOnProfiles = AddOnProfileField.take(&form, profiles, after: spec.addOnProfiles)
    }
    if spec.profiles != shown { show() }
    guard let chosen else { return }
    let variables = newVariables(chosen)
    for field in form.fields { form.setError(nil, for: field.id) }
    form.setError(AddOnProfileField.errors(spec, profiles).first?.text, for: AddOnProfileField.id)
    let (values, secrets) = values(chosen)
    _ = VariableFields.paths(variables).show(
      VariableFields.errors(values, secrets: secrets, known: cluster.maskedValues, of: chosen), on: &form)
  }

  private func values(_ profile: Profile) -> (plain: [String: String], secrets: [String: String]) {
    let names = Set(profile.spec.variables.map(\.name))
    var values = cluster.spec.variables.filter { names.contains($0.key) }
    var secrets: [String: String] = [:]
    VariableFields.take(form, newVariables(profile), into: &values, secrets: &secrets)
    return (values, secrets)
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    guard action == "form.next" else { return [] }
    validate()
    guard let chosen, spec.profiles != cluster.spec.profiles else {
      return [.say(tr("choose another version, or other add-on profiles"), isProblem: true)]
    }
    if let wrong = form.fields.first(where: { $0.error != nil }) {
      form.focus(on: wrong.id)
      return [.say(tr("fix the marked field first"), isProblem: true)]
    }
    let (values, secrets) = values(chosen)
    spec.variables = values
    let names = spec.profiles.map { "\($0.name) \($0.version)" }.joined(separator: ", ")
    let data = form.text(of: "deleteData").split(separator: ",").map(String.init)
    let intent = Intent.changeCluster(
      name: cluster.name, spec: spec, expecting: cluster.metadata.generation, deleteData: data)
    var changes = ChangeSet(surroundings.site.map { intent.onto($0, from: cluster.spec) } ?? intent)
    changes.secrets = secrets.sealed(for: cluster.name)
    guard added == nil else { return [.open(PlanScreen(changes, title: title, confirm: tr("Assign"), tab: .clusters))] }
    let heading = tr("Upgrade \(cluster.name) to \(names)")
    return [.open(PlanScreen(changes, title: heading, confirm: tr("Upgrade"), tab: .clusters))]
  }

  private var head: String {
    if let added { return tr("The profile \(added.name) asks for these values.") }
    return tr(
      "\(cluster.name) has the profile \(cluster.spec.profile.name) \(cluster.spec.profile.version). Choose its version and the add-on profiles."
    )
  }
  var plainIntro: String? { head }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    canvas.text(head, x: 1, .heading)
    form.draw(on: canvas.part(Rect(x: 1, y: 2, width: canvas.width - 2, height: canvas.height - 2)))
  }
}
