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
    tr("Each cluster starts when the add-ons of those before it are healthy. One that cannot be reached is deferred.")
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
    return [.open(PlanScreen(ChangeSet(intents), title: title, confirm: tr("Roll out"), tab: .operations))]
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    _ = canvas.part(Rect(x: 1, width: canvas.width - 2, height: 2)).paragraph(plainIntro ?? "", .plain)
    form.draw(below: 3, saying: "", isProblem: false, most: 0, on: canvas)
  }
}
