internal import EaselEngine
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// Upgrades a cluster; offers only versions that it can be upgraded to.
struct UpgradeScreen: VersionForm {
  private let cluster: Cluster
  var form: Form
  var offer: VersionOffer
  /// The newest version that its nodes run.
  private let reached: KubernetesVersion
  /// The nodes that an abort or a skip left at an earlier one.
  private let behind: [Machine]
  /// The range of the cluster's profile.
  private let allowed: KubernetesMinors?
  var title: String { tr("Upgrade \(cluster.name)") }
  var tab: RootTab { .clusters }
  var steps: FormSteps { .only(tr("plan")) }

  init(_ cluster: Cluster, _ surroundings: Surroundings) {
    self.cluster = cluster
    offer = VersionOffer(surroundings)
    reached = cluster.targetVersion(of: surroundings.site?.snapshot.machines.of(cluster.uid) ?? [])
    var completed = cluster
    completed.spec.kubernetesVersion = reached
    behind = surroundings.site?.snapshot.behind(completed) ?? []
    allowed = surroundings.site?.snapshot.profiles.minors(allowedBy: cluster.spec.profiles)
    form = Form([])
    showVersions()
  }

  private var isChoice: Bool { !offer.catalog.all.isEmpty }

  mutating func showVersions() {
    let unfinished = behind.isEmpty && reached == cluster.spec.kubernetesVersion ? nil : reached
    let reachable = offer.catalog.upgrades(of: cluster.spec, allowed: allowed).filter { $0 > reached }
    let proposed = unfinished ?? offer.catalog.upgradeProposal(for: cluster.spec, allowed: allowed)
    let help =
      tr(
        """
        One minor version at a time: the control plane first, one by one, then the workers. \
        A downgrade is not possible.
        """
      )
    let when = ScheduleField.field(for: cluster, chosen: ScheduleField.schedule(in: form))
    if isChoice {
      let count = behind.count
      let options = ([unfinished].compactMap { $0 } + reachable.reversed()).map { version in
        if version == unfinished {
          return Option(
            version.description, version.description,
            detail: tr(
              count, one: "upgrades the node that is behind",
              other: "upgrades the \(count) nodes that are behind"))
        }
        let same = version.minor == cluster.spec.kubernetesVersion.minor
        return offer.option(version, detail: same ? tr("patches of the same minor") : tr("the next minor"))
      }
      form = Form([
        Field(
          "version", tr("Version "),
          .choice(Choice(options, chosen: Set([proposed?.description].compactMap { $0 }))),
          help: help),
        when,
      ])
    } else {
      form = Form([
        Field(
          "version", tr("Version"), .text(TextField("", limit: 40)), help: help,
          placeholder: "v1.\(cluster.spec.kubernetesVersion.minor + 1).0"),
        when,
      ])
    }
  }

  mutating func validate() { _ = wanted() }

  /// The chosen version; nil if it is invalid.
  private mutating func wanted() -> Cluster.Spec? {
    form.setError(nil, for: "version")
    guard let version = KubernetesVersion(form.text(of: "version").asVersion) else {
      if !form.text(of: "version").isEmpty { form.setError(tr("enter a version such as v1.31.4"), for: "version") }
      return nil
    }
    var spec = cluster.spec
    spec.kubernetesVersion = version
    if behind.isEmpty, version == cluster.spec.kubernetesVersion {
      form.setError(tr("the cluster already runs this version"), for: "version")
    }
    if let error = ClusterValidation.checkChange(from: cluster.spec, to: spec).first {
      form.setError(error.message, for: "version")
    }
    return form.isValid ? spec : nil
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if action == "form.versions" { return offer.look(surroundings) }
    guard action == "form.next" else { return [] }
    guard let spec = wanted() else { return [.say(tr("choose a version first"), isProblem: true)] }
    var intent = Intent.changeCluster(name: cluster.name, spec: spec, expecting: cluster.metadata.generation)
    if let site = surroundings.site { intent = intent.onto(site, from: cluster.spec) }
    return [
      .open(
        PlanScreen(
          intent.at(ScheduleField.schedule(in: form)),
          title: tr("Upgrade \(cluster.name) to \(spec.kubernetesVersion)"), confirm: tr("Upgrade"),
          tab: .clusters))
    ]
  }

  private var head: [Span] {
    [
      Span(tr("\(cluster.name) is at "), .heading), Span(reached.description, .accent),
    ]
      + (behind.first.map { first in
        let (name, words, count) = (first.name, first.versionWords, behind.count)
        let text = tr(count, one: ", \(name) at \(words)", other: ", \(count) nodes at another version")
        return [Span(text, .warning)]
      } ?? []) + [Span(tr(". Upgrade to"), .heading)]
  }

  private var hasNoVersions: Bool { isChoice && form["version"]?.optionCount == 0 }
  private static let noVersions = tr("There is no newer version here that it can be upgraded to.")
  private static let remedy = tr("Download or import one on the Content tab.")

  func offers(_ action: ActionID) -> Bool { action != "form.next" || !hasNoVersions }

  var plainIntro: String? { head.plainText + (hasNoVersions ? ". \(Self.noVersions) \(Self.remedy)" : "") }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    canvas.spans(head, x: 1)
    if hasNoVersions {
      canvas.text(Self.noVersions, x: 3, y: 2, .muted)
      canvas.text(Self.remedy, x: 3, y: 3, .muted)
      return
    }
    form.draw(on: canvas.part(Rect(x: 1, y: 2, width: canvas.width - 2, height: canvas.height - 2)))
  }
}

extension Field {
  fileprivate var optionCount: Int {
    if case .choice(let choice) = value { choice.options.count } else { 0 }
  }
}
