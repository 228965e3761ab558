internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// The way from a finding to the plan of its remedy.
enum RemedyPage {
  /// The plan; the diagnosis if the remedy is not a change of Easel's, or if the cause is gone.
  static func open(_ summary: String, of name: String, _ surroundings: Surroundings) -> [Request] {
    guard let site = surroundings.site, let cluster = site.cluster(name), !surroundings.isReadOnly,
      let plan = Diagnosis(of: cluster, in: site.snapshot).findings.first(where: { $0.summary == summary }).flatMap(
        plan)
    else { return [.open(DiagnosisScreen(.cluster(name), selecting: summary))] }
    return [.open(plan)]
  }

  static func plan(for finding: Diagnosis.Entry) -> PlanScreen? {
    guard let intent = finding.intent else { return nil }
    let preface: [[Span]] =
      [[Span(finding.summary, Attention.Urgency(finding.severity).mark.style)]]
      + finding.evidence.prefix(2).map { [Span("  "), Span($0, .muted)] } + [[Span("  "), Span(finding.advice)], []]
    var (title, confirm) = (String(finding.command.trimmingPrefix("easel ")), tr("Continue"))
    if case .run(let verb, let cluster, let machine, _) = intent,
      let words = WorkflowActions.words(of: verb, on: machine ?? cluster)
    {
      (title, confirm) = words
    }
    return PlanScreen(intent, title: title, confirm: confirm, tab: .clusters, preface: preface)
  }
}
