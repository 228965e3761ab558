internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// Creates a cluster step by step, with a page for each pool, then the plan. Input is validated immediately and kept as
/// a draft.
struct CreateWizardScreen: VersionForm {
  private var choices: WizardDraft
  var form: Form
  var offer: VersionOffer
  /// The visited fields: only these are marked as required when empty.
  private var touched: Set<String> = []
  private var isRestored: Bool
  /// The initial values, if there was no draft.
  private let untouched: WizardDraft
  private var site: SiteSnapshot?
  /// The values before it was cleared.
  private var setAside: WizardDraft?
  private var answers = WizardAnswers()
  private let files: any UserFiles

  var title: String { tr("Create a cluster") }
  var tab: RootTab { .clusters }
  var plainIntro: String? { isRestored ? tr("your draft was kept: continue here") : nil }
  var flowStep: String? { stepSpans.plainText }
  private var stepSpans: [Span] {
    let number = choices.step + 1
    return [
      Span(tr("Step \(number) of \(titles.count): "), .muted),
      Span(titles[min(choices.step, titles.count - 1)], .heading),
    ]
  }
  /// If it was cleared and not changed, keep the earlier values.
  var draft: (name: String, text: String?)? {
    (WizardDraft.key, isUntouched ? setAside?.text : choices.text)
  }
  var steps: FormSteps {
    let isLast = choices.step == titles.count - 1 && form.text(of: "more") != "yes"
    return FormSteps(next: isLast ? tr("plan") : tr("next step"), hasPrevious: choices.step > 0)
  }

  func hint(_ action: ActionID) -> String? { action == "form.clear" && setAside != nil ? tr("restore") : nil }

  func offers(_ action: ActionID) -> Bool { action != "form.clear" || !isUntouched || setAside != nil }

  mutating func startOver() -> [Request] {
    let (now, brings) = (isUntouched ? nil : choices, setAside != nil)
    choices = setAside ?? untouched
    setAside = now
    (touched, isRestored) = ([], false)
    show(step: choices.step)
    return Self.begun(brings)
  }

  /// Whether there is nothing worth saving.
  private var isUntouched: Bool {
    var start = choices
    start.step = untouched.step
    return start == untouched
  }

  func left(_ surroundings: Surroundings) -> [Request] {
    guard draft?.text != nil else { return [] }
    let key = surroundings.keys.label(of: "cluster.create")
    return [.say(tr("your draft is kept: \(key) on the Clusters page continues it"), isProblem: false)]
  }

  init(_ surroundings: Surroundings) {
    site = surroundings.site?.offeringEdge
    files = surroundings.files
    offer = VersionOffer(surroundings)
    var fresh = WizardDraft()
    if surroundings.site?.canInstallEdge == true { fresh.profile = Profile.edge.name }
    fresh.version = fresh.proposedVersion(offer.catalog, site)?.description ?? ""
    // Beside the sample, two simulated hosts stay free for trying to scale and to replace.
    let reserve = surroundings.site?.isSimulated == true && site?.clusters.first(named: "sample") != nil ? 2 : 0
    fresh.pools[0].machines = String(
      ClusterDefaults.suggestedWorkers(freeHosts: (site?.freeHosts.count ?? 0) - reserve))
    let kept = WizardDraft(text: surroundings.files.draft(named: WizardDraft.key))
    (isRestored, untouched, choices) = (kept != nil, fresh, kept ?? fresh)
    if let site { choices.keepHosts(of: site) }
    choices.readCredentials(site, with: files)
    form = WizardForms.form(choices, offer, site: site)
    validate()
  }

  mutating func refresh(_ surroundings: Surroundings) {
    site = surroundings.site?.offeringEdge ?? site
    if let site { choices.keepHosts(of: site) }
  }

  mutating func validate() {
    choices.readCredentials(site, with: files)
    for field in form.fields { form.setError(nil, for: field.id) }
    let here = choices.errors(site).filter { WizardForms.step(of: $0.path, choices, site) == choices.step }
    _ = WizardForms.paths(choices, site).show(here, on: &form)
    for field in form.fields where field.error != nil && field.text.isEmpty && !touched.contains(field.id) {
      form.setError(nil, for: field.id)
    }
  }

  private mutating func show(step: Int) {
    choices.step = min(step, titles.count - 1)
    choices.readCredentials(site, with: files)
    form = WizardForms.form(choices, offer, site: site)
    validate()
  }

  mutating func touch(_ field: String) { touched.insert(field) }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    let focused = form.focused?.id
    // The name can wait for the second step.
    if key == .enter, choices.step == 0, focused == "name", choices.name.isEmpty { return next(surroundings) }
    if let wrong = staying(key) { return wrong }
    switch form.handle(key) {
    case .unused: return nil
    case .changed:
      if let focused { touch(focused) }
      takeInput()
      if form.focused?.id != focused { return answers.show(on: &form, choices.environment, surroundings) }
    case .moved:
      if let focused { touch(focused) }
      validate()
      return answers.show(on: &form, choices.environment, surroundings)
    case .submitted: return next(surroundings)
    }
    return []
  }

  private var proposedVersion: String { choices.proposedVersion(offer.catalog, site)?.description ?? "" }

  /// Copies the form into the draft. The version follows the profile, unless the user has chosen another one.
  private mutating func takeInput() {
    let (profiles, isProposed) = ((choices.profile, choices.addOnProfiles), choices.version == proposedVersion)
    WizardForms.take(&form, into: &choices, site)
    if (choices.profile, choices.addOnProfiles) != profiles || choices.step == 0 {
      let isSupported = KubernetesVersion(choices.version).flatMap { choices.environment.supportedMinors?.contains($0) }
      if isProposed || isSupported == false { choices.version = proposedVersion }
      form["version"]?.value = WizardForms.versions(choices, offer, site)
    }
    validate()
  }

  private var titles: [String] { WizardForms.titles(choices, site) }

  /// Remove the page of an additional pool without machines and hosts.
  private mutating func dropEmptyPool() {
    let index = choices.step - WizardForms.firstPool
    guard index > 0, choices.pools.indices.contains(index), Int(choices.pools[index].machines) == 0,
      choices.pools[index].hosts.isEmpty
    else { return }
    choices.pools.remove(at: index)
    show(step: choices.step - 1)
  }

  private mutating func next(_ surroundings: Surroundings) -> [Request] {
    if choices.step == WizardForms.basics, choices.version.isEmpty, offer.canLook { return offer.look(surroundings) }
    for field in form.fields { touched.insert(field.id) }
    let files = files
    choices.readCredentials(site, with: files, again: true)
    choices.settings?.readCertificates(with: files)
    validate()
    if let wrong = form.fields.first(where: { $0.error != nil }) {
      form.focus(on: wrong.id)
      return [.say(tr("fix the marked field first"), isProblem: true)]
    }
    if form.text(of: "more") == "yes" {
      var taken = Set(choices.pools.map(\.name))
      var number = choices.pools.count + 1
      while !taken.insert("pool-\(number)").inserted { number += 1 }
      var pool = WizardDraft.Pool()
      pool.name = "pool-\(number)"
      choices.pools.append(pool)
    }
    dropEmptyPool()
    if choices.step < titles.count - 1 {
      if choices.step == 0 { touched.remove("name") }
      show(step: choices.step + 1)
      return answers.show(on: &form, choices.environment, surroundings)
    }
    if let first = choices.errors(site).first {
      show(step: WizardForms.step(of: first.path, choices, site))
      return [.say(first.text, isProblem: true)]
    }
    return [
      .open(
        PlanScreen(
          choices.changes(site), title: tr("Create cluster \(choices.name)"), confirm: tr("Create"), tab: .clusters))
    ]
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    switch action {
    case "form.next": return next(surroundings)
    case "form.previous":
      if choices.step > 0 { show(step: choices.step - 1) }
      return []
    case "form.clear": return startOver()
    case "form.versions": return offer.look(surroundings)
    default: return []
    }
  }

  mutating func begin(_ surroundings: Surroundings) -> [Request] {
    beginVersions(surroundings) + answers.show(on: &form, choices.environment, surroundings)
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    guard case .choices(let answer, let question) = reply else { return receiveVersions(reply) }
    return answers.take(answer, to: question) + answers.show(on: &form, choices.environment, surroundings)
  }

  mutating func showVersions() {
    if choices.version.isEmpty { choices.version = proposedVersion }
    show(step: choices.step)
  }

  mutating func paste(_ text: String) {
    if form.paste(text) == .changed {
      takeInput()
    }
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    var spans = stepSpans
    if canvas.width > 70 {
      let progress =
        titles.indices.map { $0 == choices.step ? "[\($0 + 1)]" : " \($0 + 1) " }.joined() + tr(" plan")
      spans.append(Span("   " + progress, .muted))
    }
    if isRestored { spans.append(Span(tr("   (your draft was kept)"), .muted)) }
    canvas.spans(spans, x: 1)
    form.draw(on: canvas.part(Rect(x: 1, y: 2, width: canvas.width - 2, height: canvas.height - 2)))
  }
}
