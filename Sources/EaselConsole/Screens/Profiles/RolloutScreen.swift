internal import EaselModel
internal import EaselTerminal

/// Asks for the cluster with which a rollout starts, then shows the plans of all. A cluster that lacks the profile can be
/// chosen too, and then gets it alone.
struct RolloutScreen: FormScreen {
  private let profile: Cluster.ProfileReference
  /// The clusters with another version of it.
  private let users: Set<String>
  var form: Form

  var title: String {
    users.isEmpty ? tr("Assign \(profile.name) \(profile.version)") : tr("Roll out \(profile.name) \(profile.version)")
  }
  var tab: RootTab { .profiles }
  var steps: FormSteps { .only(tr("plan")) }
  var plainIntro: String? {
    !users.contains(form.text(of: "first"))
      ? tr("The chosen cluster gets the profile \(profile.name). No other cluster changes.")
      : tr(
        "Each cluster starts when the add-ons of those before it are healthy. One that cannot be reached is deferred.")
  }

  /// Nil if no cluster can get this version.
  init?(_ profile: Profile, _ site: SiteView) {
    self.profile = profile.reference
    let options = site.snapshot.clusters.compactMap { cluster in
      cluster.spec.profiles.first { $0.name == profile.stack && $0 != profile.reference }.map {
        Option(cluster.name, cluster.name, detail: tr("has \($0.version)"))
      }
    }
    users = Set(options.map(\.id))
    let lacking = site.snapshot.clusters.filter { cluster in
      !cluster.isWatched && !cluster.spec.profiles.contains { $0.name == profile.stack }
    }.map { Option($0.name, $0.name, detail: tr("does not have this profile yet")) }
    guard let first = options.first ?? lacking.first else { return nil }
    let choice = Choice(options + lacking, chosen: [first.id])
    guard !users.isEmpty else {
      form = Form([Field("first", tr("Give it to"), .choice(choice), help: tr("The plan shows what is installed."))])
      return
    }
    form = Form([
      Field(
        "first", tr("Start with"), .choice(choice),
        help: tr("Choose the cluster where a failure matters least. The others follow by name.")),
      Field(
        "waves", tr("Or in waves"), .text(TextField(limit: 4096)),
        help: tr("Labels such as ring=canary, separated by blanks. Clusters with none of them come last.")),
      Field(
        "failures", tr("Failures allowed"), .text(TextField("0")), help: tr("If more clusters fail, the rest wait.")),
    ])
  }

  mutating func validate() {}

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    guard action == "form.next", let site = surroundings.site else { return [] }
    if case let name = form.text(of: "first"), !users.contains(name) { return give(to: name, site, surroundings) }
    guard let failures = UInt16(form.text(of: "failures")) else {
      return [.say(tr("enter a number of failures"), isProblem: true)]
    }
    let waves = CommandCall.split(form.text(of: "waves"))
    let intents: [Intent]
    do {
      intents = try site.snapshot.rollout(
        of: profile, first: waves.isEmpty ? form.text(of: "first") : nil, waves: waves, maxFailures: Int(failures))
    } catch { return [.say(EaselError(wrapping: error).message, isProblem: true)] }
    guard !intents.isEmpty else {
      return [.back, .say(tr("no cluster has another version of \(profile.name)"), isProblem: false)]
    }
    let plan = PlanScreen(
      ChangeSet(intents), title: title, confirm: tr("Roll out"), tab: .operations, preface: downgradeWarning(site))
    return [.open(plan)]
  }

  private func downgradeWarning(_ site: SiteView) -> [[Span]] {
    let newer = site.snapshot.profiles.versions(of: profile.name).map(\.reference).drop { $0 != profile }.dropFirst()
    let names = site.snapshot.clusters.filter { $0.spec.profiles.contains(where: newer.contains) }.map(\.name)
    guard !names.isEmpty else { return [] }
    return [[Span(tr("This is an older version than that of \(abridged(names, limit: 5))."), .warning)], []]
  }

  /// Opens the plan, or first the form if the profile has variables.
  private func give(to name: String, _ site: SiteView, _ surroundings: Surroundings) -> [Request] {
    if let refusal = ActionRefusal("cluster.change-profile", on: Subject(kind: .cluster, name: name), site) {
      return [.say("\(name): \(refusal.reason)", isProblem: true)]
    }
    guard let cluster = site.cluster(name), let added = site.profile(profile),
      var screen = UpgradeProfileScreen(cluster, adding: added, site)
    else { return [.say(tr("the cluster or the profile no longer exists"), isProblem: true)] }
    screen.validate()
    return screen.form.fields.isEmpty ? screen.perform("form.next", surroundings) : [.open(screen)]
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    _ = canvas.part(Rect(x: 1, width: canvas.width - 2, height: 2)).paragraph(plainIntro ?? "", .plain)
    form.draw(below: 3, saying: "", isProblem: false, most: 0, on: canvas)
  }
}
