internal import EaselModel
internal import EaselPlans
internal import EaselSiteAPI
internal import EaselTerminal

/// What a large terminal shows around the state of a host: its load over the last hour, its hardware, and its recent history.
struct HostPanes {
  private static let minSize = Size(width: 110, height: 24)
  private static let maxLines = 40

  private let load: NodeLoad?
  private let hardware: [[Span]]
  private let events: [[Span]]
  private let tasks: [[Span]]

  init(_ host: Host, _ site: SiteView) {
    func age(_ time: Timestamp) -> Span { .padded(Words.age(time, at: site.now), 7, .muted) }
    load = site.load(of: host)
    hardware = HostPages.hardware(host, site)
    events = site.events(about: host.name, kind: .host).prefix(Self.maxLines).map { [age($0.at), Span($0.message)] }
    tasks = site.tasks(on: host).prefix(Self.maxLines).map { task in
      let state = task.status.state
      return [
        age(task.metadata.createdAt), .padded(Words.word(state), 11, state == .failed ? .critical : .muted),
        Span(task.title),
        Span("  " + task.causeName, .muted),
      ]
    }
  }

  /// - Parameter height: the number of lines of the state, which gets its room first.
  /// - Returns: the place for the state.
  func draw(on canvas: Canvas, around height: Int) -> Canvas {
    guard canvas.width >= Self.minSize.width, canvas.height >= Self.minSize.height else { return canvas }
    let half = canvas.width / 2
    func row(y: Int, height: Int) -> (left: Canvas, right: Canvas) {
      (
        canvas.part(Rect(y: y, width: half, height: height)),
        canvas.part(Rect(x: half, y: y, width: canvas.width - half, height: height))
      )
    }
    let spare = canvas.height - max(height, hardware.count) - 2
    let chartHeight = load == nil || spare < 4 ? 0 : spare < 14 ? spare : min(16, spare / 2)
    let historyHeight = spare - chartHeight < 4 ? 0 : spare - chartHeight
    if let load, chartHeight > 0 {
      let charts = row(y: 0, height: chartHeight)
      draw(load.cpu, tr("CPU, last hour"), load.usage == nil ? .muted : .ok, on: charts.left)
      draw(load.memory, tr("Memory, last hour"), load.usage == nil ? .muted : .accent, on: charts.right)
    }
    if historyHeight > 0 {
      let history = row(y: canvas.height - historyHeight, height: historyHeight)
      draw(events, tr("Recent events"), on: history.left)
      draw(tasks, tr("Recent tasks"), on: history.right)
    }
    let facts = row(y: chartHeight, height: canvas.height - chartHeight - historyHeight)
    draw(hardware, tr("Hardware"), on: facts.right)
    return facts.left.pane([Span(tr("Host"), .heading)])
  }

  private func draw(_ lines: [[Span]], _ title: String, on canvas: Canvas) {
    let inside = canvas.pane([Span(title, .heading)])
    if lines.isEmpty { inside.text(tr("none"), x: 1, .muted) }
    for (y, line) in lines.prefix(inside.height).enumerated() { inside.spans(line, x: 1, y: y) }
  }

  private func draw(_ percentages: [Int?], _ title: String, _ style: Style, on canvas: Canvas) {
    let chart = Chart(percentages)
    let peak = percentages.compactMap(\.self).max().map { tr("peak \($0)%") } ?? tr("no sample yet")
    let inside = canvas.pane([Span(title, .heading), Span("  " + peak, .muted)])
    for (y, row) in chart.rows(width: inside.width - 7, height: inside.height, ceiling: chart.ceiling).enumerated() {
      inside.text(row, x: 6, y: y, style)
    }
    inside.text("\(chart.ceiling)%", x: 1, .muted)
    inside.text("0%", x: 1, y: inside.height - 1, .muted)
  }
}

extension SiteView {
  /// Nil unless the site monitors the host's node.
  func load(of host: Host) -> NodeLoad? { host.status.machine.flatMap { details.monitoring.nodes[$0] } }

  /// Newest first.
  func tasks(on host: Host) -> [DurableTask] {
    snapshot.tasks.filter { $0.spec.target.host?.uid == host.uid }
      .sorted { ($1.metadata.createdAt, $1.name) < ($0.metadata.createdAt, $0.name) }
  }
}
