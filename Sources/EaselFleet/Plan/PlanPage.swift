/// What the command line and the console say of a change to a fleet.
package struct PlanPage: Sendable {
  package struct Line: Sendable {
    package let text: String
    /// Nil for a line that is neither good nor bad.
    package var severity: SiteStatus.Health?
  }

  package struct Section: Sendable {
    /// Nil for lines that speak for themselves.
    package let title: String?
    package let lines: [Line]
  }

  package internal(set) var sections: [Section] = []

  /// A section without lines is left out.
  mutating func add(_ title: String?, lines: [Line]) {
    if !lines.isEmpty { sections.append(Section(title: title, lines: lines)) }
  }

  mutating func add(_ title: String?, _ texts: [String], severity: SiteStatus.Health? = nil) {
    add(title, lines: texts.map { Line(text: $0, severity: severity) })
  }

  package var textLines: [String] {
    sections.flatMap { section in
      section.title.map { [$0 + ":"] + section.lines.map { "  " + $0.text } } ?? section.lines.map(\.text)
    }
  }
}
