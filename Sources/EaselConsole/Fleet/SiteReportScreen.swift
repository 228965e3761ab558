internal import EaselFleet
internal import EaselModel
internal import EaselTerminal

/// The last report of a site in a fleet.
struct SiteReportScreen: ConsoleScreen {
  private let site: SiteStatus
  private let request: Request
  private var page: [[Span]] = []
  private var pager = PagerState(wraps: true)

  init(_ site: SiteStatus, of fleet: Fleet, _ view: FleetView) {
    (self.site, request) = (site, Self.read(site.name, of: fleet, view))
  }

  static func read(_ name: String, of fleet: Fleet, _ view: FleetView) -> Request {
    .perform { environment in
      .report(
        name,
        (try? view.site(name)).map { ReportPage($0, fleet.report(of: $0), view.settings, now: environment.clock()) })
    }
  }

  var title: String { site.name }
  var tab: RootTab { .overview }
  var keyMap: KeyMap { Self.keys }
  var subject: Subject? { Subject(kind: .membership, name: site.name) }
  static let keys = KeyMap("report", [])

  static func offers(_ action: ActionID, for site: SiteStatus?) -> Bool {
    switch action {
    case "membership.accept": site?.health == .pending || site?.causes.contains("ForgedReport") == true
    case "membership.resolve": site?.causes.contains("Diverged") == true
    case "membership.retry", "membership.skip", "membership.abort", "membership.cancel", "membership.repair",
      "membership.backup", "membership.unpin":
      site.map { $0.health != .pending } ?? false
    default: true
    }
  }

  func offers(_ action: ActionID) -> Bool { Self.offers(action, for: site) }

  mutating func begin(_ surroundings: Surroundings) -> [Request] { [request] }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    if case .report(_, let report) = reply { page = report?.lines ?? [] }
    return []
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    key != .left && pager.handle(key) ? [] : nil
  }
  mutating func handle(_ mouse: Mouse, _ surroundings: Surroundings) -> [Request] { scroll(mouse, surroundings) }
  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) { Pager(page).draw(&pager, on: canvas) }
  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] { page.map { PlainLine($0.plainText) } }
}

extension ReportPage {
  var lines: [[Span]] {
    facts.reduce(into: PageText(labelWidth: 12)) { page, fact in
      page.fact(fact.label, fact.text, fact.severity.style)
    }.lines
  }
}
