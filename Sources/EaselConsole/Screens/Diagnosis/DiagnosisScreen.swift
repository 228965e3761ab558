internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// What is wrong with a cluster or a host: each cause with its evidence and its remedy.
struct DiagnosisScreen: ConsoleScreen {
  enum Subject: Sendable, Hashable {
    case cluster(String)
    case host(String)
  }

  private let subject: Subject
  private var diagnosis: Diagnosis?
  /// The summary of the selected finding.
  private var selection: String?
  private var pager = PagerState(wraps: true)
  private var now = Timestamp.zero
  /// Of the data that was diagnosed; time alone does not change the remedies.
  private var serial: Int?

  init(_ subject: Subject, selecting summary: String? = nil) { (self.subject, selection) = (subject, summary) }

  var title: String {
    switch subject {
    case .cluster(let name), .host(let name): tr("Diagnosis of \(name)")
    }
  }
  var tab: RootTab { if case .cluster = subject { .clusters } else { .hosts } }
  var keyMap: KeyMap { Self.keys }

  static let keys = KeyMap(
    "diagnosis",
    [
      Binding("open", [.enter], tr("Show the plan of the remedy"), hint: tr("plan the remedy"), group: tr("Diagnosis")),
      Binding(
        "diagnosis.copy", [.character("y")], tr("Copy the command"), hint: tr("copy command"), group: tr("Diagnosis")),
    ])

  private var findings: [Diagnosis.Entry] { diagnosis?.findings ?? [] }
  private var index: Int { findings.firstIndex { $0.summary == selection } ?? 0 }
  private var selected: Diagnosis.Entry? { findings.dropFirst(index).first }

  func offers(_ action: ActionID) -> Bool { action == "open" ? selected?.intent != nil : selected != nil }
  func actsOnRow(_ action: ActionID) -> Bool { true }

  mutating func refresh(_ surroundings: Surroundings) {
    guard let site = surroundings.site else { return }
    let isOld = site.snapshot.isStale(diagnosis?.observedAt)
    now = site.now
    guard serial != surroundings.serial || isOld else { return }
    serial = surroundings.serial
    switch subject {
    case .cluster(let name): diagnosis = site.cluster(name).map { Diagnosis(of: $0, in: site.snapshot) }
    case .host(let name): diagnosis = site.host(name).map { Diagnosis(of: $0, in: site.snapshot) }
    }
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    let next: Int? =
      switch key {
      case .up: index - 1
      case .down: index + 1
      case .home: 0
      default: nil
      }
    if let next, findings.indices.contains(next) {
      (selection, pager.top) = (findings[next].summary, 0)
      return []
    }
    return key != .left && pager.handle(key) ? [] : nil
  }

  mutating func handle(_ mouse: Mouse, _ surroundings: Surroundings) -> [Request] { scroll(mouse, surroundings) }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    guard let selected else { return [.say(tr("there is nothing to repair"), isProblem: false)] }
    if action == "diagnosis.copy" {
      return [.effect(.copy(selected.command)), .say(tr("copied the command"), isProblem: false)]
    }
    guard let plan = RemedyPage.plan(for: selected) else {
      return [.say(tr("run it in a shell: \(selected.command)"), isProblem: false)]
    }
    return surroundings.isReadOnly ? [.say(tr("read-only"), isProblem: true)] : [.open(plan)]
  }

  private var heading: [Span] {
    guard let diagnosis else { return [Span(tr("It no longer exists."), .muted)] }
    let count = findings.count
    let age = diagnosis.observedAt.map { tr("observed \(Words.age($0, at: now)) ago") } ?? tr("never observed")
    return [
      count == 0
        ? Span(tr("No problem found"), .ok)
        : Span(tr(count, one: "\(count) finding", other: "\(count) findings"), .heading),
      Span("  " + age + (diagnosis.operation.map { tr("; \($0) has not ended") } ?? ""), .muted),
    ]
  }

  private var verified: [[Span]] {
    guard let shown = diagnosis?.verified, !shown.isEmpty else { return [] }
    return [[Span(tr("Shown to work"), .heading)]] + shown.map { [Span("  "), Span($0)] }
  }

  private func details(of finding: Diagnosis.Entry) -> [[Span]] {
    [
      [Span(tr("Remedy"), .heading)], [Span("  "), Span(finding.command, .accent)], [Span("  "), Span(finding.advice)],
      [],
    ]
      + [[Span(tr("Evidence"), .heading)]] + finding.evidence.map { [Span("  "), Span($0)] }
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    canvas.spans(heading, x: 1)
    guard let selected else {
      return Pager(verified).draw(
        &pager, on: canvas.part(Rect(x: 1, y: 2, width: canvas.width - 1, height: max(0, canvas.height - 2))))
    }
    let height = max(1, min(findings.count, canvas.height / 3))
    let first = max(0, index - height + 1)
    for (row, finding) in findings.dropFirst(first).prefix(height).enumerated() {
      let (mark, style) = Attention.Urgency(finding.severity).mark
      canvas.spans([Span(mark, style), Span(finding.summary, style)], x: 2, y: row + 1, width: canvas.width - 2)
      if first + row == index { canvas.put(.selected, x: 0, y: row + 1) }
    }
    let rest = Rect(x: 1, y: height + 2, width: canvas.width - 1, height: max(0, canvas.height - height - 2))
    Pager(details(of: selected)).draw(&pager, on: canvas.part(rest))
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    ([heading] + (findings.isEmpty ? verified : [])).map { PlainLine($0.plainText) }
      + findings.enumerated().flatMap { number, finding in
        [PlainLine(finding.summary, choice: number, identity: finding.summary)]
          + details(of: finding).filter { !$0.isEmpty }.map { PlainLine($0.plainText) }
      }
  }
}
