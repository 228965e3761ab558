internal import EaselFleet
internal import EaselModel
internal import EaselTerminal

/// The first page of `easel --fleet`: the sites, their findings by cause, and the rollout. Its changes are verbs of the command line.
struct FleetScreen: ListTabsScreen {
  private static let fetchSeconds = 60.0

  private let fleet: Fleet
  private(set) var feed: FleetFeed
  private var selectedTab = 0
  private var sites = FleetLists.sites()
  private var findings = FleetLists.findings()
  private var rollout = FleetLists.rollout()
  /// The finding whose sites are listed.
  private var cause: String?
  /// The selected site's report, for a wide terminal.
  private var report: (site: String, page: ReportPage)?
  private var isReading = false
  private var fetchedAt: Timestamp?

  init(_ fleet: Fleet, _ feed: FleetFeed) {
    (self.fleet, self.feed) = (fleet, feed)
    updateLists()
  }

  var title: String { titles[selectedTab] }
  var tab: RootTab { .overview }
  private var titles: [String] { [tr("Sites"), tr("Findings"), tr("Rollout")] }
  var tabs: (titles: [String], selected: Int)? { (titles, selectedTab) }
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
    ] + ObjectList<FindingGroup>.bindings)

  var list: (any FilterableList)? {
    get { ([sites, findings, rollout] as [any FilterableList])[selectedTab] }
    set {
      sites = newValue as? ObjectList<FleetLists.SiteRow> ?? sites
      findings = newValue as? ObjectList<FindingGroup> ?? findings
      rollout = newValue as? ObjectList<RolloutStatus.Entry> ?? rollout
    }
  }

  private var selected: SiteStatus? {
    guard selectedTab == 2, let name = rollout.selected?.site else {
      return selectedTab == 0 ? sites.selected?.site : nil
    }
    return feed.sites.first { $0.name == name }
  }

  var footnote: String? { selected.flatMap { $0.causes.isEmpty ? nil : "\($0.name): \($0.causeText)" } }

  func offers(_ action: ActionID) -> Bool {
    switch action {
    case "fleet.abort", "fleet.budget": feed.view.rollout?.isOpen == true
    case "membership.diagnose": selected != nil
    default: SiteReportScreen.offers(action, for: selected)
    }
  }

  func actsOnRow(_ action: ActionID) -> Bool { action == "open" || action.rawValue.hasPrefix("membership.") }

  private mutating func updateLists() {
    let (now, byResult) = (feed.now, Dictionary(grouping: feed.rollout?.sites ?? [], by: \.result))
    sites.update(
      (cause.map { cause in feed.sites.filter { $0.causes.contains(cause) } } ?? feed.sites).lazy.map {
        (site: $0, now: now)
      })
    findings.update(feed.findings)
    // What has failed or is awaited comes first, and a selection at the top stays there.
    let isAtTop = rollout.table.scroll.selected == 0
    defer { if isAtTop { rollout.table.scroll.selected = 0 } }
    rollout.update(RolloutStatus.Result.allCases.flatMap { byResult[$0] ?? [] })
  }

  mutating func openTab(_ index: Int, _ surroundings: Surroundings) { selectedTab = index }

  mutating func unwind() -> Bool {
    if list?.clearFilter() == true { return true }
    guard selectedTab == 0, cause.take() != nil else { return false }
    selectedTab = 1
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
      selectedTab = number - 1
      return readReport()
    }
    return list?.handle(key) == true ? readReport() : nil
  }

  mutating func handle(_ mouse: Mouse, _ surroundings: Surroundings) -> [Request] {
    var moved = mouse
    moved.position.y -= headHeight
    return list?.click(moved) == true ? perform("open", surroundings) : []
  }

  mutating func paste(_ text: String) { list?.filter.paste(text) }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if list?.perform(action) == true { return [] }
    if action == "open", selectedTab == 1, let group = findings.selected {
      (cause, selectedTab) = (group.cause, 0)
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

  func detail(_ surroundings: Surroundings) -> (title: String, lines: [[Span]])? {
    selected.map { site in (tr("Last report"), report.flatMap { $0.site == site.name ? $0.page.lines : nil } ?? []) }
  }

  /// The lines above the list.
  private var head: [[Span]] {
    var lines = [
      [Span(siteCount(feed.sites.count), .heading)]
        + feed.counts.map { Span("  \($1) \($0.rawValue.lowercased())", $0.style) }
    ]
    if let cause, selectedTab == 0 {
      lines.append([Span(tr("Only those with: \(FindingGroup.words(cause)). Esc goes back."), .accent)])
    } else if selectedTab == 0, !feed.findings.isEmpty {
      lines.append([Span(feed.findings.prefix(3).map(\.text).joined(separator: "   "), .warning)])
    }
    if let status = feed.rollout, status.state != .done || selectedTab == 2 {
      let keys =
        status.state == .stopped ? tr("a: allow more failures, or end it") : status.state == .ready ? tr("press r") : ""
      lines.append([
        Span(tr("Rollout of \(status.summary)") + keys.prefixed("; "), status.state == .stopped ? .critical : .info)
      ])
    }
    return lines + feed.view.problems.prefix(2).map { [Span($0, .critical)] }
  }

  private var headHeight = 0

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    let rows = head.flatMap { line in
      line.count > 1 ? [line] : CellText.wrap(line.plainText, width: canvas.width - 2).map { [Span($0, line[0].style)] }
    }
    headHeight = min(rows.count + 1, canvas.height / 2)
    for (y, row) in rows.prefix(headHeight).enumerated() { canvas.spans(row, x: 1, y: y) }
    let body = canvas.part(Rect(y: headHeight, width: canvas.width, height: canvas.height - headHeight))
    list?.draw(on: body)
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    head.map { PlainLine($0.plainText) } + (list?.lines() ?? [])
  }

  /// The console's first line.
  func drawTop(on canvas: Canvas, isReadOnly: Bool) {
    let view = feed.view
    let marks =
      (view.settings.simulated == true ? [Span("  " + tr("SIMULATED"), .accent)] : [])
      + (isReadOnly ? [Span("  " + tr("READ-ONLY"), .warning)] : [])
    let synced = view.syncedAt.map { tr("synced \(feed.now.seconds(since: $0).asDuration) ago") } ?? tr("never synced")
    canvas.statusLine(
      left: [Span(" Easel ", .title), Span(" " + tr("fleet \(view.settings.name)"), .heading)] + marks,
      right: [Span(synced + " ", .muted)])
  }
}
