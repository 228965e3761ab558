internal import EaselEngine
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// The first line of every page: the site, its verdict, and the time.
extension ConsoleApp {
  func drawTop(on canvas: Canvas) {
    if let fleet = stack[0].screen as? FleetScreen {
      return fleet.drawTop(on: canvas, isReadOnly: environment.isReadOnly, now: environment.clock())
    }
    guard let site = (feed ?? glance)?.view else { return canvas.statusLine(left: [Span(" Easel", .title)]) }
    var left = [Span(" Easel ", .title), Span(" \(site.siteName)", .heading)]
    if site.isSimulated { left.append(Span("  " + tr("SIMULATED"), .accent)) }
    if environment.isReadOnly { left.append(Span("  " + tr("READ-ONLY"), .warning)) }
    let verdict = stale == nil ? site.verdict : Span(" \(tr("STALE")) ", .banner)
    let verdictWidth = min(CellText.width(of: verdict.text), 46)

    // The simulated clock stops while the engine is idle, so it must be marked.
    let kind = site.isSimulated ? [Span(tr("sim") + " ", .muted)] : []
    let time = kind + [Span(Words.clock(site.now) + " ", stale == nil ? .plain : .stale)]
    let timeAndZone = kind + [Span(Words.clockAndZone(site.now) + " ", stale == nil ? .plain : .stale)]
    let engine = [Span(tr("engine") + " ", .muted), engineState(site), Span("  ")]
    func fits(_ more: [Span], beside verdict: Int) -> Bool {
      left.cellWidth + verdict + more.cellWidth + 3 <= canvas.width
    }
    if let user = site.details.user {
      let isLimited = user.role != .administrator
      let name = Span("  " + user.title, isLimited ? .accent : .muted)
      if isLimited ? fits([name], beside: 20) : fits([name] + engine + timeAndZone, beside: verdictWidth) {
        left.append(name)
      }
    }
    let right =
      [engine + timeAndZone, engine + time, time].first { fits($0, beside: verdictWidth) }
      ?? (verdict.style != .alert && fits(time, beside: 16) ? time : [])
    canvas.statusLine(left: left, right: right)

    // On a tiny terminal, the verdict covers the end of the names.
    let start = min(left.cellWidth + 2, canvas.width - min(verdictWidth, 14))
    let room = canvas.width - start - (right.isEmpty ? 0 : right.cellWidth + 1)
    let width = min(room, CellText.width(of: verdict.text))
    canvas.text(
      verdict.text, x: max(start, min((canvas.width - width) / 2, start + room - width)), verdict.style, width: width)
  }

  private func engineState(_ site: SiteView) -> Span {
    if stale != nil { return Span(tr("unknown"), .warning) }
    let phases = Set(site.unfinished.filter { !$0.isWaitingAsPlanned }.map(\.status.phase))
    if !site.snapshot.engineRuns {
      if phases.isEmpty { return Span(tr("idle"), .muted) }
      if phases.contains(where: \.isMoving) {
        return site.snapshot.lacksEngine ? Span(tr("NONE"), .critical) : Span(tr("starting"), .ok)
      }
      // Another change is needed first, and that change starts an engine.
      return waiting(phases)
    }
    if phases.isEmpty { return Span(tr("running"), .ok) }
    return phases.contains(where: \.isMoving) ? Span(tr("working"), .ok) : waiting(phases)
  }

  private func waiting(_ phases: Set<Operation.Phase>) -> Span {
    phases.contains(.stopped) ? Span(tr("needs attention"), .critical) : Span(tr("blocked"), .warning)
  }

}

extension SiteView {
  /// The worst that needs attention, in a few words.
  var verdict: Span {
    guard !snapshot.isGlance else { return Span("") }
    let faults = attention.lazy.filter {
      $0.severity != .notice || $0.entry.map { $0.finding.cause != .reminder } == true
    }
    guard let worst = faults.first else {
      if let operation = unfinished.first(where: \.status.phase.isMoving) {
        return Span(" \(tr("changing \(operation.spec.target.name)")) ", Style(.info, .reverse))
      }
      let count = attention.count
      return count == 0
        ? Span(" \(tr("all well")) ", Style(.ok, .reverse))
        : Span(" \(tr(count, one: "\(count) reminder", other: "\(count) reminders")) ", Style(.info, .reverse))
    }
    let headline =
      switch worst.entry?.finding {
      case let finding? where finding.cause == .quorumLost: tr("QUORUM LOST")
      case let finding? where finding.risksQuorum: tr("ONE MORE FAILURE LOSES QUORUM")
      default: if case .pod = worst.place { tr("a pod fails") } else { Words.prose(worst.text) }
      }
    let subject =
      headline.prefix { !" :".contains($0) } == worst.subject && worst.entry != nil ? "" : worst.subject + ": "
    let mark = worst.severity.mark
    let style = worst.severity == .critical ? .alert : Style(mark.style.role, .reverse)
    return Span(" \(mark.text.trimmed) \(subject)\(headline) ", style)
  }
}
