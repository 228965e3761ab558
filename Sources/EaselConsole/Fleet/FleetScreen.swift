internal import EaselFleet
internal import EaselModel
internal import EaselTerminal

/// The tabs of `easel --fleet`: the overview, the sites, their findings by cause, and the rollout. Its changes are verbs of the command line.
struct FleetScreen: ListTabsScreen {
  private enum Page: Int { case overview, sites, findings, rollout }

  private static let fetchSeconds = 60.0

  private let fleet: Fleet
  private(set) var feed: FleetFeed
  private var page = Page.overview
  /// The label by which the user has grouped the cells.
  private var grouping: String?
  private var urgent = FleetLists.sites(without: ["easel", "link"])
  private var sites = FleetLists.sites()
  private var findings = FleetLists.findings()
  private var rollout = FleetLists.rollout()
  /// The finding whose sites are listed.
  private var cause: String?
  /// The selected site's report, for a wide terminal.
  private var report: (site: String, page: ReportPage)?
  private var isReading = false
  private var isSyncing = false
  private var fetchedAt: Timestamp?
  /// Where the list was last drawn, for the mouse.
  private var listArea = Rect(width: 0, height: 0)

  init(_ fleet: Fleet, _ feed: FleetFeed) {
    self.fleet = fleet
    self.feed = feed
    updateLists()
  }

  var title: String { titles[page.rawValue] }
  var tab: RootTab { .overview }
  private var titles: [String] { [tr("Overview"), tr("Sites"), tr("Findings"), tr("Rollout")] }
  var tabs: (titles: [String], selected: Int)? { (titles, page.rawValue) }
  var drawsPanes: Bool { tabs?.selected == 0 }
  var keyMap: KeyMap { Self.keys }
  var isTyping: Bool { isFiltering }
  var wantsTicks: Bool { true }
  var subject: Subject? { selected.map { Subject(kind: .membership, name: $0.name) } }

  static let keys = KeyMap(
    "fleet",
    [
      Binding(
        "open", [.enter], tr("Open the site's live console, or else its last report"), hint: tr("open"),
        group: tr("Fleet")),
      Binding("membership.diagnose", [.character("i")], tr("Show its last report"), group: tr("Fleet")),
      Binding(
        "fleet.sync", [.character("r")], tr("Sync with the git host"), hint: tr("sync"), group: tr("Fleet"),
        changes: true),
      Binding("fleet.group", [], tr("Group the cells by the next label"), group: tr("Fleet")),
    ] + ObjectList<FindingGroup>.bindings)

  var list: (any FilterableList)? {
    get { ([urgent, sites, findings, rollout] as [any FilterableList])[page.rawValue] }
    set {
      switch page {
      case .overview: urgent = newValue as? ObjectList<FleetLists.SiteRow> ?? urgent
      case .sites: sites = newValue as? ObjectList<FleetLists.SiteRow> ?? sites
      case .findings: findings = newValue as? ObjectList<FleetLists.FindingRow> ?? findings
      case .rollout: rollout = newValue as? ObjectList<FleetLists.RolloutRow> ?? rollout
      }
    }
  }

  private var selected: SiteStatus? {
    switch page {
    case .overview: urgent.selected?.site
    case .sites: sites.selected?.site
    case .findings: nil
    case .rollout: rollout.selected?.site
    }
  }

  private var mapIndex: Int { feed.maps.firstIndex { $0.label == grouping } ?? 0 }
  private var overview: FleetOverview { FleetOverview(feed: feed, map: feed.maps[mapIndex]) }

  var footnote: String? {
    let text = page == .rollout ? rollout.selected.map(FleetLists.note) : selected?.causeText
    guard let selected, let text, !text.isEmpty else { return nil }
    return "\(selected.name): \(text)"
  }

  func offers(_ action: ActionID) -> Bool {
    switch action {
    case "fleet.abort", "fleet.budget": feed.view.rollout?.isOpen == true
    case "fleet.group": page == .overview && feed.maps.count > 1
    case "membership.diagnose": selected != nil
    default: SiteReportScreen.offers(action, for: selected)
    }
  }

  func actsOnRow(_ action: ActionID) -> Bool { action == "open" || action.rawValue.hasPrefix("membership.") }

  private mutating func updateLists() {
    let now = feed.now
    urgent.updateKeepingTop(feed.sites.lazy.map { (site: $0, now: now) })
    sites.update(
      (cause.map { cause in feed.sites.filter { $0.causes.contains(cause) } } ?? feed.sites).lazy.map {
        (site: $0, now: now)
      })
    findings.update(feed.findings)
    rollout.updateKeepingTop(feed.rolloutRows)
  }

  mutating func openTab(_ index: Int, _ surroundings: Surroundings) { page = Page(rawValue: index) ?? page }

  mutating func unwind() -> Bool {
    if list?.clearFilter() == true { return true }
    guard page == .sites, cause.take() != nil else { return false }
    page = .findings
    updateLists()
    return true
  }

  mutating func begin(_ surroundings: Surroundings) -> [Request] {
    let (fleet, known, now) = (fleet, feed, surroundings.environment.clock())
    // It only fetches: signing and publishing take a key press.
    if abs(now.seconds(since: max(fetchedAt ?? .zero, known.view.syncedAt ?? .zero))) >= Self.fetchSeconds {
      fetchedAt = now
      surroundings.environment.blocking { fleet.fetchUnlessBusy() }
    }
    guard !isReading else { return [] }
    isReading = true
    let read = Request.run(
      { _ -> FleetFeed? in
        let stamp = fleet.stamp
        if stamp != known.stamp { return FleetFeed(try fleet.view(), stamp: stamp, now: now) }
        return abs(now.seconds(since: known.now)) < 10 ? nil : FleetFeed(known.view, stamp: stamp, now: now)
      }, then: Reply.fleet)
    return [read] + (report?.site == selected?.name ? [] : readReport())
  }

  private func readReport() -> [Request] {
    selected.map { [SiteReportScreen.read($0.name, of: fleet, feed.view)] } ?? []
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    switch reply {
    case .fleet(.success(let new)):
      isReading = false
      guard let new else { return [] }
      feed = new
      updateLists()
      return readReport()
    case .fleet(.failure(let error)):
      isReading = false
      return [.say(error.description, isProblem: true)]
    case .done(let result, _):
      isSyncing = false
      switch result {
      case .success(let text): return [.say(text, isProblem: false)] + begin(surroundings)
      case .failure(let error):
        return [.say(error.addressed(to: surroundings.environment.program).description, isProblem: true)]
      }
    case .report(let site, let page): report = page.map { (site, $0) }
    case .ran(let status) where status != 0:
      return perform("membership.diagnose", surroundings) + [
        .say(tr("ssh does not reach the site; this is its last report"), isProblem: true)
      ]
    default: break
    }
    return []
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    if !isTyping, let number = key.typed?.wholeNumberValue, titles.indices.contains(number - 1) {
      openTab(number - 1, surroundings)
      return readReport()
    }
    return list?.handle(key) == true ? readReport() : nil
  }

  mutating func handle(_ mouse: Mouse, _ surroundings: Surroundings) -> [Request] {
    guard listArea.contains(mouse.position) else { return [] }
    var moved = mouse
    moved.position.x -= listArea.x
    moved.position.y -= listArea.y
    return list?.click(moved) == true ? perform("open", surroundings) : []
  }

  mutating func paste(_ text: String) { list?.filter.paste(text) }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if list?.perform(action) == true { return [] }
    if action == "fleet.sync" { return sync() }
    if action == "fleet.group" {
      grouping = feed.maps[(mapIndex + 1) % feed.maps.count].label
      return []
    }
    if action == "open", page == .findings, let group = findings.selected?.group {
      cause = group.cause
      page = .sites
      sites = FleetLists.sites()
      updateLists()
      return []
    }
    guard let site = selected else { return [] }
    if action == "open", let url = site.ssh, url.hasPrefix("ssh"), surroundings.environment.hasTerminal {
      return [
        .runProgram(
          surroundings.environment.process.consoleCommand(for: url) + (surroundings.isReadOnly ? ["--read-only"] : []))
      ]
    }
    return [.open(SiteReportScreen(site, of: fleet, feed.view))]
  }

  /// The page stays, and shows the result.
  private mutating func sync() -> [Request] {
    guard !isSyncing else { return [.say(tr("the last sync has not ended yet"), isProblem: false)] }
    isSyncing = true
    let work: @Sendable (ConsoleEnvironment) throws -> String = { [fleet] _ in
      let session = try FleetSession(fleet)
      try session.sync()
      if let problem = EaselError.all(session.problems) { throw problem }
      let count = session.newReports
      let reports = tr(count, one: "Synced: \(count) new report", other: "Synced: \(count) new reports")
      return ([reports] + session.headlines).joined(separator: "; ")
    }
    return [.run(work) { .done($0, command: "easel fleet sync") }]
  }

  func detail(_ surroundings: Surroundings) -> (title: String, lines: [[Span]])? {
    if page == .findings, let group = findings.selected?.group {
      return (group.text, [[Span(abridged(group.sites, limit: 300))]])
    }
    return selected.map { site in
      (tr("Last report"), report.flatMap { $0.site == site.name ? $0.page.lines : nil } ?? [])
    }
  }

  /// The lines above the list.
  private var head: [[Span]] {
    var lines = [
      [Span(siteCount(feed.sites.count), .heading)]
        + feed.counts.marks.map { Span("  \(feed.counts[$0]) \($0.word)", $0.style) }
    ]
    if let cause, page == .sites {
      lines.append([Span(tr("Only those with: \(FindingGroup.words(cause)). Esc goes back."), .accent)])
    } else if page == .sites, !feed.findings.isEmpty {
      lines.append(feed.findings.prefix(3).map { Span($0.text + "   ", $0.mark.style) })
    }
    if let state = feed.rolloutState, feed.rollout?.state != .done || page == .rollout { lines.append([state]) }
    return lines + feed.view.problems.prefix(2).map { [Span($0, .critical)] }
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    if page == .overview, canvas.height >= 12 {
      listArea = overview.draw(on: canvas, report: detail(surroundings)?.lines ?? [])
    } else {
      let rows = head.flatMap { CellText.wrap($0, width: canvas.width - 2, hang: 0) }
      let height = min(rows.count + 1, canvas.height / 2)
      for (y, row) in rows.prefix(height).enumerated() { canvas.spans(row, x: 1, y: y) }
      listArea = Rect(y: height, width: canvas.width, height: canvas.height - height)
    }
    let body = canvas.part(listArea)
    list?.draw(on: body)
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    let facts = [feed.verdict.text.trimmed] + head.map(\.plainText) + (page == .overview ? overview.lines : [])
    return facts.map { PlainLine($0) } + (list?.lines() ?? [])
  }

  /// The console's first line.
  func drawTop(on canvas: Canvas, isReadOnly: Bool, now: Timestamp) {
    let view = feed.view
    let marks =
      (view.settings.simulated == true ? [Span("  " + tr("SIMULATED"), .accent)] : [])
      + (isReadOnly ? [Span("  " + tr("READ-ONLY"), .warning)] : [])
    let synced =
      view.syncedAt.map { tr("synced \(max(0, now.seconds(since: $0)).asDuration) ago") } ?? tr("never synced")
    let name = [Span(" " + tr("fleet \(view.settings.name)"), .heading)]
    let title = [Span(" Easel ", .title)]
    let verdict = [Span("  "), feed.verdict]
    let fitting = [name + marks, marks].first { (title + $0 + verdict).cellWidth <= canvas.width } ?? []
    canvas.statusLine(
      left: title + fitting + verdict,
      right: [isSyncing ? Span(tr("syncing ...") + " ", .info) : Span(synced + " ", .muted)])
  }
}

extension ObjectList {
  /// For rows in the order of urgency: a selection at the top stays there.
  fileprivate mutating func updateKeepingTop(_ rows: some RandomAccessCollection<Row>) {
    let isAtTop = table.scroll.selected == 0
    update(rows)
    if isAtTop { table.scroll.selected = 0 }
  }
}
