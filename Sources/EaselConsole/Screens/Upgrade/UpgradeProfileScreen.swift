internal import EaselModel
internal import EaselTerminal

/// Changes a cluster to another version of its profile, and fills in the variables that are new there.
struct UpgradeProfileScreen: FormScreen {
  private let cluster: Cluster
  /// The profile of the cluster, and its other versions, newest first.
  private let current: Profile?
  private let others: [Profile]
  var form: Form
  /// The version whose fields are shown.
  private var shown = ""

  var title: String { tr("Upgrade the profile of \(cluster.name)") }
  var tab: RootTab { .clusters }
  var steps: FormSteps { .only(tr("plan")) }

  /// Nil if the site has no other version.
  init?(_ cluster: Cluster, _ site: SiteView) {
    let reference = cluster.spec.profile
    self.cluster = cluster
    current = site.profile(of: cluster.spec)
    others = site.snapshot.profiles.versions(of: reference.name).filter { $0.reference != reference }.reversed()
      .compactMap { site.snapshot.profiles.composed($0.reference, cluster.spec.addOnProfiles) }
    guard let newest = others.first else { return nil }
    form = Form([])
    show(newest)
  }

  private var chosen: Profile? { others.first { $0.spec.version == form.text(of: "version") } }

  /// The variables that the cluster has not been asked for.
  private func newVariables(_ profile: Profile) -> [Profile.Variable] {
    let known = Set(current?.spec.variables.map(\.name) ?? [])
    return profile.spec.variables.filter { !known.contains($0.name) }
  }

  private func leaving(_ profile: Profile) -> [String] {
    let layers = Set(profile.spec.layers.map(\.name))
    return current?.spec.addOns.map(\.name).filter { !layers.contains($0) } ?? []
  }

  private mutating func show(_ profile: Profile) {
    shown = profile.spec.version
    let versions = others.map { other in
      Option(other.spec.version, other.spec.version, detail: Self.changes(from: current, to: other))
    }
    var fields = [
      Field(
        "version", tr("Version"), .choice(Choice(versions, chosen: [shown])),
        help: tr("The plan shows what changes in each layer and on each node."))
    ]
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
    form = Form(fields)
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
    guard let chosen else { return }
    if chosen.spec.version != shown { show(chosen) }
    let variables = newVariables(chosen)
    for field in form.fields { form.setError(nil, for: field.id) }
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
    guard action == "form.next", let chosen else { return [] }
    validate()
    if let wrong = form.fields.first(where: { $0.error != nil }) {
      form.focus(on: wrong.id)
      return [.say(tr("fix the marked field first"), isProblem: true)]
    }
    let (values, secrets) = values(chosen)
    var spec = cluster.spec
    (spec.profile, spec.variables) = (chosen.reference, values)
    let data = form.text(of: "deleteData").split(separator: ",").map(String.init)
    var changes = ChangeSet(
      .changeCluster(
        name: cluster.name, spec: spec, expecting: cluster.metadata.generation, deleteData: data))
    changes.secrets = secrets.sealed(for: cluster.name)
    return [
      .open(
        PlanScreen(
          changes, title: tr("Upgrade \(cluster.name) to \(chosen.stack) \(chosen.spec.version)"),
          confirm: tr("Upgrade"), tab: .clusters))
    ]
  }

  private var head: String {
    tr("\(cluster.name) has \(cluster.spec.profile.name) \(cluster.spec.profile.version). Upgrade to")
  }
  var plainIntro: String? { head }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    canvas.text(head, x: 1, .heading)
    form.draw(on: canvas.part(Rect(x: 1, y: 2, width: canvas.width - 2, height: canvas.height - 2)))
  }
}
