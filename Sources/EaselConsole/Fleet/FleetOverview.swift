internal import EaselFleet
internal import EaselModel
internal import EaselTerminal

/// The panes of a fleet's first page, around its list of the most urgent sites.
struct FleetOverview {
  /// A frame, the headings and two sites.
  private static let minListHeight = 5

  let feed: FleetFeed
  let map: SiteMap

  /// The same facts for linear mode.
  var lines: [String] {
    map.groups().map { "\($0.name): \($0.counts.text)" } + feed.versions.map(\.text) + feed.waves.map(\.text)
  }

  /// - Parameter report: of the selected site, for a wide terminal.
  /// - Returns: the place of the list.
  func draw(on canvas: Canvas, report: [[Span]]) -> Rect {
    var area = canvas.bounds
    let width = canvas.width - 4
    let rollout = rolloutLines(width: width, maxWaves: max(3, canvas.height / 7), canvas.glyphs)
    let problems = feed.view.problems.prefix(2).flatMap {
      CellText.wrap([Span($0, .critical)], width: width, hang: 2).prefix(2)
    }
    drawPane(tr("The last sync"), problems, atTopOf: &area, on: canvas)
    let room = area.height - Self.minListHeight - (rollout.isEmpty ? 0 : rollout.count + 2) - 2
    let (sites, note) = siteLines(width: width, height: min(room, canvas.height / 2), canvas.glyphs)
    drawPane(siteCount(feed.sites.count), note: note, sites, atTopOf: &area, on: canvas)
    let audience = feed.view.rollout?.selector.map { tr("to \($0.text)") }
    drawPane(tr("Waves"), note: audience ?? "", rollout, atTopOf: &area, on: canvas)
    if canvas.width >= 160 {
      let sideWidth = canvas.width * 2 / 5
      area.width -= sideWidth
      drawSide(report, in: Rect(x: area.right, y: area.y, width: sideWidth, height: area.height), on: canvas)
    }
    let troubled = feed.counts.troubled
    _ = canvas.part(area).pane(
      troubled == 0
        ? [Span(tr("Sites"), .heading), Span("  " + tr("none needs attention"), .muted)]
        : [
          Span(tr("Needs attention"), feed.counts.marks[0].style),
          Span("  " + tr("\(siteCount(troubled)), then the others"), .muted),
        ])
    return area.inset(horizontal: 1, vertical: 1)
  }

  private func drawSide(_ report: [[Span]], in place: Rect, on canvas: Canvas) {
    var area = place
    let findings = feed.findings.prefix(area.height / 4).map { [Span($0.text, $0.mark.style)] }
    drawPane(tr("Findings"), note: "\(feed.findings.count)", findings, atTopOf: &area, on: canvas)
    let inside = canvas.part(area).pane([Span(tr("Last report"), .heading)])
    var pager = PagerState(wraps: true)
    Pager(report).draw(&pager, on: inside)
  }

  /// An empty pane takes no room, and neither does one that would leave none for a site.
  private func drawPane(
    _ title: String, note: String = "", _ lines: [[Span]], atTopOf area: inout Rect, on canvas: Canvas
  ) {
    let height = lines.count + 2
    guard !lines.isEmpty, area.height - height >= 4 else { return }
    let inside = canvas.part(Rect(x: area.x, y: area.y, width: area.width, height: height))
      .pane([Span(title, .heading)] + (note.isEmpty ? [] : [Span("  " + note, .muted)]))
    for (y, line) in lines.enumerated() { inside.spans(line, x: 1, y: y) }
    area.y += height
    area.height -= height
  }

  private func siteLines(width: Int, height: Int, _ glyphs: GlyphSet) -> (lines: [[Span]], note: String) {
    guard !feed.sites.isEmpty else { return ([], "") }
    let legend = feed.counts.marks.map { Span("\($0.sign(in: glyphs)) \(feed.counts[$0]) \($0.word)   ", $0.style) }
    let isRoomy = height >= 10
    var below = CellText.wrap(legend, width: width, hang: 0)
    if isRoomy { below = [[]] + below + [[]] }
    below += feed.versions.prefix(isRoomy ? 2 : 1).map {
      $0.line(width: width, target: feed.rollout?.target, glyphs: glyphs)
    }
    let (cells, scale) = map.layout(width: width, height: height - below.count, glyphs: glyphs)
    let notes = [map.label.map { tr("by \($0)") }, scale > 1 ? tr("a cell is up to \(scale) sites") : nil]
    return (cells + below, notes.compactMap(\.self).joined(separator: "; "))
  }

  /// Of many waves, those around the current one.
  private func rolloutLines(width: Int, maxWaves: Int, _ glyphs: GlyphSet) -> [[Span]] {
    guard let state = feed.rolloutState else { return [] }
    let current = feed.view.rollout?.released ?? 0
    let shown = feed.waves.prefix(max(maxWaves, current + 1)).suffix(maxWaves)
    return CellText.wrap([state], width: width, hang: 2).prefix(2)
      + shown.flatMap { $0.lines(width: width, glyphs: glyphs) }
  }
}
