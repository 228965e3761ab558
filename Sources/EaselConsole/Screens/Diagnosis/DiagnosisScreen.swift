internal import EaselEngine
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// What is wrong with a cluster, a host or the site itself: each cause with its evidence and its remedy.
struct DiagnosisScreen: ConsoleScreen {
  enum Target: Sendable, Hashable {
    case cluster(String)
    case host(String)
    case site

    var subject: Subject? {
      switch self {
      case .cluster(let name): Subject(kind: .cluster, name: name)
      case .host(let name): Subject(kind: .host, name: name)
      case .site: nil
      }
    }

    /// Nil if the object no longer exists.
    func diagnosis(in site: SiteView) -> Diagnosis? {
      var diagnosis: Diagnosis? =
        switch self {
        case .cluster(let name): site.cluster(name).map { Diagnosis(of: $0, in: site.snapshot) }
        case .host(let name): site.host(name).map { Diagnosis(of: $0, in: site.snapshot) }
        case .site: Diagnosis(of: site.snapshot, where: \.isOfSite)
        }
      if let error = site.details.writeError { diagnosis?.noteUnwritableSite(error, in: site.snapshot) }
      return diagnosis
    }
  }

  private let target: Target
  private var diagnosis: Diagnosis?
  /// The summary of the selected finding.
  private var selection: String?
  /// Its selected remedy.
  private var remedy = 0
  private var pager = PagerState(wraps: true)
  private var now = Timestamp.zero
  private var failingPods = 0
  /// Of the data that was diagnosed; time alone does not change the remedies.
  private var serial: Int?

  init(_ target: Target, selecting summary: String? = nil) { (self.target, selection) = (target, summary) }

  var subject: Subject? { target.subject }
  var title: String { subject.map { tr("Diagnosis of \($0.name)") } ?? tr("Diagnosis of the site") }
  var tab: RootTab { subject.map { $0.kind == .cluster ? .clusters : .hosts } ?? .overview }
  var keyMap: KeyMap { Self.keys }

  static let keys = KeyMap(
    "diagnosis",
    [
      Binding(
        "open", [.enter], tr("Continue with the selected remedy; a change shows its plan first"),
        hint: tr("use the remedy"), group: tr("Diagnosis")),
      Binding(
        "diagnosis.copy", [.character("y")], tr("Copy the command"), hint: tr("copy command"), group: tr("Diagnosis")),
    ])

  private var findings: [Diagnosis.Entry] { diagnosis?.entries ?? [] }
  private var index: Int { findings.firstIndex { $0.summary == selection } ?? 0 }
  private var selected: Diagnosis.Entry? { findings.dropFirst(index).first }

  private var option: Diagnosis.Option? {
    selected.flatMap { $0.remedies.dropFirst(remedy).first ?? $0.remedies.first }
  }
  /// The remedies of all findings.
  private var choices: [(finding: Int, remedy: Int)] {
    findings.indices.flatMap { finding in findings[finding].remedies.indices.map { (finding, $0) } }
  }

  func hint(_ action: ActionID) -> String? { ObjectActions.all.contains(action) ? "" : nil }
  func offers(_ action: ActionID) -> Bool { selected != nil || action.rawValue.hasSuffix(".bundle") }
  func actsOnRow(_ action: ActionID) -> Bool { !action.rawValue.hasSuffix(".bundle") }

  mutating func refresh(_ surroundings: Surroundings) {
    guard let site = surroundings.site else { return }
    let isOld = site.snapshot.isStale(diagnosis?.observedAt)
    now = site.now
    if case .cluster(let name) = target { failingPods = site.details.monitoring.pods[name]?.total.failing ?? 0 }
    guard serial != surroundings.serial || isOld else { return }
    serial = surroundings.serial
    diagnosis = target.diagnosis(in: site)
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    let (choices, index) = (choices, index)
    let place = choices.firstIndex { $0 == (index, remedy) } ?? choices.firstIndex { $0.finding == index } ?? 0
    let next: Int? =
      switch key {
      case .up: place - 1
      case .down: place + 1
      case .home: 0
      default: nil
      }
    if let next, choices.indices.contains(next) {
      (selection, remedy, pager.top) = (findings[choices[next].finding].summary, choices[next].remedy, 0)
      return []
    }
    return key != .left && pager.handle(key) ? [] : nil
  }

  mutating func handle(_ mouse: Mouse, _ surroundings: Surroundings) -> [Request] { scroll(mouse, surroundings) }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    guard let selected, let option else { return [.say(tr("there is nothing to repair"), isProblem: false)] }
    return action == "diagnosis.copy"
      ? External.copy(option.command)
      : RemedyPage.requests(option, for: selected, surroundings)
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    guard case .polled(let error) = reply else { return [] }
    return [.say(error?.message ?? tr("checked; the findings are current"), isProblem: error != nil)]
  }

  private var heading: [Span] {
    guard let diagnosis else { return [Span(tr("It no longer exists."), .muted)] }
    let count = diagnosis.findings.count
    let pods = tr(
      failingPods, one: "\(failingPods) pod fails: W shows it", other: "\(failingPods) pods fail: W shows them")
    let age = diagnosis.observedAt.map { tr("observed \(Words.age($0, at: now)) ago") } ?? tr("never observed")
    return [
      count == 0
        ? Span(tr("No problem found"), .ok)
        : Span(tr(count, one: "\(count) finding", other: "\(count) findings"), .heading),
      Span("  " + age + (diagnosis.operation.map { tr("; \($0) has not ended") } ?? ""), .muted),
      Span(failingPods == 0 ? "" : "  " + pods, .warning),
    ]
  }

  private var verified: [[Span]] {
    func list(_ title: String, _ items: [String]) -> [[Span]] {
      items.isEmpty ? [] : [[Span(title, .heading)]] + items.map { [Span("  "), Span($0)] }
    }
    return list(tr("Shown to work"), diagnosis?.verified ?? []) + list(tr("Not covered"), diagnosis?.limits ?? [])
  }

  private func details(of option: Diagnosis.Option) -> [[Span]] {
    [[Span("  "), Span(Words.prose(option.advice))], [Span("  "), Span(option.command, .accent)]]
  }

  private func evidence(of finding: Diagnosis.Entry) -> [[Span]] {
    var lines = finding.evidence.isEmpty ? [] : [[Span(tr("Evidence"), .heading)]]
    lines += finding.evidence.map { [Span("  "), Span(difference: $0) ?? Span(Words.prose($0))] }
    guard let sentences = finding.automation else { return lines }
    return lines + [[], [Span(tr("Automation"), .heading)]] + sentences.map { [Span("  "), Span($0)] }
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    canvas.spans(heading, x: 1)
    guard let selected, let option else {
      return Pager(verified).draw(
        &pager, on: canvas.part(Rect(x: 1, y: 2, width: canvas.width - 1, height: max(0, canvas.height - 2))))
    }
    var (rows, chosen) = ([OverviewLine](), 0)
    for finding in findings {
      let mark = finding.severity.mark
      rows.append(OverviewLine(spans: [mark, Span(Words.prose(finding.summary), mark.style)]))
      let titles = finding.remedies.map { RemedyPage.title(of: $0, surroundings) }
      let width = CellText.widest(of: titles, most: canvas.width / 2)
      for (title, other) in zip(titles, finding.remedies) {
        if finding.summary == selected.summary, other.command == option.command { chosen = rows.count }
        rows.append(
          OverviewLine(spans: [Span("   "), .padded(title, width), Span("  " + Words.prose(other.advice), .muted)]))
      }
    }
    let height = max(1, min(rows.count, canvas.height / 2 - 1))
    rows.draw(
      from: max(0, chosen - height + 1), selected: chosen, indent: 2,
      on: canvas.part(Rect(y: 1, width: canvas.width, height: height)))
    let rest = Rect(x: 1, y: height + 2, width: canvas.width - 1, height: max(0, canvas.height - height - 2))
    Pager([[Span(tr("Remedy"), .heading)]] + details(of: option) + [[]] + evidence(of: selected)).draw(
      &pager, on: canvas.part(rest))
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    var number = -1
    return ([heading] + (findings.isEmpty ? verified : [])).map { PlainLine($0.plainText) }
      + findings.flatMap { finding in
        [PlainLine(Words.prose(finding.summary))] + evidence(of: finding).map { PlainLine($0.plainText) }
          + finding.remedies.map { option in
            number += 1
            return PlainLine(
              "\(RemedyPage.title(of: option, surroundings)): \(Words.prose(option.advice)) (\(option.command))",
              choice: number,
              identity: finding.summary + option.command)
          }
      }
  }
}
