package import EaselFleet
internal import EaselTerminal

/// A fleet's plans and reports get the look of the console's own pages.
extension CommandSession {
  package func write(_ page: PlanPage) {
    let sections = page.sections.map { section -> [[Span]] in
      let title = section.title.map { [[Span($0, .heading)]] } ?? []
      return title + section.lines.map { [Span("  "), Span($0.text, $0.severity.style)] }
    }
    guard !sections.isEmpty else { return }
    write(page.textLines.joined(separator: "\n"), shownAs: Array(sections.joined(separator: [[]])))
  }

  package func write(_ page: ReportPage) { write(page.text, shownAs: page.lines) }
}
