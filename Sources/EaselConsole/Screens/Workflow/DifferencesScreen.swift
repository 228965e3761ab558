internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// Shows what differs from the baselines, and lets a person choose the items to restore or accept.
struct DifferencesScreen: FormScreen {
  let title: String
  var form: Form
  private let verb: Operation.Verb
  private let cluster: Cluster
  private let confirm: String
  private let defects: [ClusterObservation.Defect]

  var tab: RootTab { .clusters }
  var steps: FormSteps { .only(tr("plan")) }

  /// Nil if there is nothing to read and nothing to choose.
  init?(_ verb: Operation.Verb, on cluster: Cluster, title: String, confirm: String) {
    let all = cluster.status.observed?.defects ?? []
    let defects = all.filter { $0.kind.isDrift || verb == .acceptChanges && $0.kind == .foreignManifest }
    guard defects.count > 1 || defects.contains(where: { $0.difference != nil || $0.mismatch != nil }) else {
      return nil
    }
    self.defects = defects
    self.verb = verb
    self.cluster = cluster
    self.title = title
    self.confirm = confirm
    let options = defects.map { defect in
      let isPossible = Self.obstacle(to: verb, defect, cluster) == nil
      let isAbsent = defect.kind != .changed && defect.digest == nil
      let state = defect.mismatch != nil ? tr("data depends on it") : isAbsent ? tr("missing") : tr("changed")
      let label = (defect.node.map { "\($0): " } ?? "") + defect.shortSubject
      return Option(defect.item, label, detail: state, disabledReason: isPossible ? nil : tr("cannot be chosen"))
    }
    form = Form([Field("items", tr("Items"), .choice(Choice(options, allowsSeveral: true)))])
  }

  private static func obstacle(to verb: Operation.Verb, _ defect: ClusterObservation.Defect, _ cluster: Cluster)
    -> String?
  {
    verb == .acceptChanges ? defect.obstacleToAcceptance(in: cluster) : defect.obstacleToRepair
  }

  private var choice: Choice? { if case .choice(let choice)? = form.fields.first?.value { choice } else { nil } }

  /// Every choice is valid.
  mutating func validate() {}

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if action == "form.clear" { return startOver() }
    guard action == "form.next" else { return [] }
    let chosen = defects.filter { choice?.chosen.contains($0.item) == true }
    let items = ItemChoice(
      names: chosen.map(\.item), isForced: verb == .repairCluster && chosen.contains { $0.mismatchAtRisk != nil })
    let intent = Intent.run(verb, cluster: cluster.name, arguments: items.arguments)
    return [.open(PlanScreen(intent, title: title, confirm: confirm, tab: .clusters))]
  }

  private var details: [[Span]] {
    guard let defect = defects.first(where: { $0.item == choice?.selected?.id }) else { return [] }
    var lines = [[Span(defect.sentence, .heading)]]
    let loss = verb == .repairCluster ? defect.mismatchAtRisk?.loss : nil
    if let warning = Self.obstacle(to: verb, defect, cluster) ?? loss { lines.append([Span(warning, .warning)]) }
    return lines + (defect.difference ?? []).map { [Span(difference: "  \($0)") ?? Span("  \($0)", .muted)] }
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    let hint =
      verb == .repairCluster
      ? tr("Choose items, or none to repair all that loses no data.")
      : tr("Choose items, or none to accept all that can be accepted.")
    canvas.spans([Span(hint, .muted)], x: 1)
    let height = max(1, min(defects.count + 1, canvas.height / 2 - 1))
    form.draw(on: canvas.part(Rect(x: 1, y: 2, width: canvas.width - 2, height: height)))
    var pager = PagerState(wraps: true)
    let rest = Rect(x: 1, y: height + 3, width: canvas.width - 1, height: max(0, canvas.height - height - 3))
    Pager(details).draw(&pager, on: canvas.part(rest))
  }
}

extension Span {
  /// An indented line that was removed or added; nil for other text.
  init?(difference line: String) {
    guard line.hasPrefix("  - ") || line.hasPrefix("  + ") else { return nil }
    self.init(line, line.hasPrefix("  - ") ? .critical : .ok)
  }
}
