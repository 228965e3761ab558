internal import EaselModel
internal import EaselTerminal

/// Asks for the cluster with which a rollout starts, then shows the plans of all.
struct RolloutScreen: FormScreen {
  private let profile: Cluster.ProfileReference
  var form: Form

  var title: String { tr("Roll out \(profile.name) \(profile.version)") }
  var tab: RootTab { .profiles }
  var steps: FormSteps { .only(tr("plan")) }
  var plainIntro: String? {
    tr("Each cluster starts when the add-ons of the one before it are healthy. A failure stops the rest.")
  }

  /// Nil if no cluster has another version.
  init?(_ profile: Profile, _ site: SiteView) {
    self.profile = profile.reference
    let options = site.snapshot.clusters.compactMap { cluster in
      cluster.spec.profiles.first { $0.name == profile.stack && $0 != profile.reference }.map {
        Option(cluster.name, cluster.name, detail: tr("has \($0.version)"))
      }
    }
    guard let first = options.first else { return nil }
    form = Form([
      Field(
        "first", tr("Start with"), .choice(Choice(options, chosen: [first.id])),
        help: tr("Choose the cluster where a failure matters least. The others follow by name."))
    ])
  }

  mutating func validate() {}

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    guard action == "form.next", let site = surroundings.site else { return [] }
    let intents = site.snapshot.rollout(of: profile, first: form.text(of: "first"))
    guard !intents.isEmpty else {
      return [.back, .say(tr("no cluster has another version of \(profile.name)"), isProblem: false)]
    }
    return [.open(PlanScreen(ChangeSet(intents), title: title, confirm: tr("Roll out"), tab: .operations))]
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    _ = canvas.part(Rect(x: 1, width: canvas.width - 2, height: 2)).paragraph(plainIntro ?? "", .plain)
    form.draw(below: 3, saying: "", isProblem: false, most: 0, on: canvas)
  }
}
