internal import EaselEngine
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// The panes of the overview, from the snapshot only. A pane with nothing to say is nil.
struct OverviewPanes {
  let site: SiteView
  var mayChange = false
  /// Whether charts are drawn; linear mode has their numbers only.
  var hasCharts = true

  /// For a page that scrolls.
  func column(width: Int) -> [OverviewPane] {
    [
      attention(width: width), operations(width: width), clusters(width: width), hosts(width: width),
      events(8, width: width),
    ].compactMap(\.self)
  }

  func attention(width: Int) -> OverviewPane {
    guard !site.snapshot.isGlance else { return OverviewPane(.attention, tr("Reading the hosts ...")) }
    let all = site.attention
    guard let worst = all.first else { return OverviewPane(.attention, tr("Nothing needs your attention"), style: .ok) }
    let nameWidth = CellText.widest(of: all.prefix(50).map(\.subject), least: 4, most: max(10, width - 62))
    let lines = all.prefix(50).map { item in
      let style = item.severity.mark.style
      return OverviewLine(
        spans: [item.severity.mark, .padded(item.subject, nameWidth), Span("  "), Span(Words.prose(item.text), style)],
        trailing: [
          Span("  " + (item.since.map { Words.age($0, at: site.now) } ?? ""), .muted), Span("  \(item.key)", .key),
        ],
        place: item.place, full: Words.prose(item.text),
        powersOn: item.entry?.finding.hosts.first { site.host($0)?.canBePoweredOn == true },
        identity: "attention \(item.subject) \(item.place.identity)")
    }
    return OverviewPane(
      .attention, tr("Needs attention"), "\(all.count)", style: Style(worst.severity.mark.style.role, .bold),
      lines + Self.more(all.count - 50))
  }

  static func more(_ count: Int) -> [OverviewLine] {
    count > 0 ? [OverviewLine(spans: [Span(tr("and \(count) more"), .muted)])] : []
  }

  /// The unfinished operations; while there are few, each with its timeline.
  func operations(width: Int) -> OverviewPane? {
    let all = site.unfinished
    guard !all.isEmpty else { return nil }
    let nameWidth = CellText.widest(of: all.prefix(50).map(\.name), least: 10, most: max(10, width - 56))
    let lines = all.prefix(50).flatMap { operation in
      let progress = OperationProgress(operation, site: site)
      var time = Words.duration(progress.elapsed)
      if let left = OperationProgress.remaining(operation, site: site), left > 0 {
        time = tr("\(time), about \(Words.duration(left)) left")
      }
      let isHalted = [.stopped, .blocked].contains(operation.status.phase) && !progress.step.isEmpty
      let step =
        progress.step.isEmpty ? operation.phaseWord : (isHalted ? operation.phaseWord + ": " : "") + progress.step
      let line = OverviewLine(
        spans: [
          .padded(operation.name, nameWidth), Span(" "),
          .padded("\(Int(progress.fraction * 100))%", 4, operation.phaseStyle), Span(" "),
          Span(step, isHalted ? operation.phaseStyle : .plain), Span(progress.detail.prefixed("  "), .muted),
        ], trailing: [Span(" " + time, .muted)], place: .operation(operation.name),
        full: step + progress.detail.prefixed("  "), identity: "operation \(operation.name)")
      let lanes = hasCharts && all.count <= 2 ? Timeline.lanes(operation, site, width: width - 4) : []
      return [line] + lanes.prefix(8).map { OverviewLine(spans: [Span("  ")] + $0) } + Self.more(lanes.count - 8)
    }
    let titles = Set(
      all.map {
        $0.status.phase == .stopped ? tr("Stopped") : $0.status.phase == .blocked ? tr("Blocked") : tr("Running")
      })
    return OverviewPane(
      .operations, titles.sorted().joined(separator: ", "), "\(all.count)",
      lines + Self.more(all.count - 50))
  }

  /// The pods of the monitored clusters; failing ones first.
  func namespaces() -> OverviewPane? {
    let all = site.details.monitoring.pods.flatMap { cluster, summary in
      summary.byNamespace.map { (cluster: cluster, name: $0, count: $1) }
    }
    .sorted {
      ($1.count.failing, $1.count.pods, $0.cluster, $0.name) < ($0.count.failing, $0.count.pods, $1.cluster, $1.name)
    }.prefix(50)
    guard let most = all.map(\.count.pods).max() else { return nil }
    let nameWidth = CellText.widest(of: all.map { "\($0.cluster)/\($0.name)" }, least: 10, most: 32)
    let lines = all.map { cluster, name, count in
      let (good, bad) = (
        ((count.pods - count.failing) * min(most, 20) + most - 1) / most,
        min(20, (count.failing * min(most, 20) + most - 1) / most)
      )
      let cells = [
        Span(String(repeating: "▆", count: bad), .warning),
        .padded(String(repeating: "▆", count: min(good, min(most, 20) - bad)), min(most, 20) - bad, .ok),
      ]
      return OverviewLine(
        spans: [.padded("\(cluster)/\(name)", nameWidth), Span("  ")] + cells + [
          .padded("  \(count.pods - count.failing)/\(count.pods)", 11, count.failing > 0 ? .warning : .plain),
          Span(
            count.restarts == 0
              ? "" : tr(count.restarts, one: "\(count.restarts) restart", other: "\(count.restarts) restarts"), .muted),
        ], place: .cluster(cluster, tab: "workloads"), identity: "namespace \(cluster)/\(name)")
    }
    return OverviewPane(.namespaces, tr("Pods"), tr("by namespace"), lines)
  }

  /// Capacity, and the certificates that expire first.
  func hosts(width: Int) -> OverviewPane? {
    guard !site.snapshot.isGlance else { return nil }
    let capacity = site.capacity
    guard capacity.hosts > 0 else {
      return OverviewPane(.hosts, tr("Hosts"), tr("none yet; :add host adds one"), certificates)
    }
    let groups: [(count: Int, text: String, style: Style, cell: String)] = [
      (capacity.notReady, tr("\(capacity.notReady) not ready"), .critical, "x"),
      (capacity.off, tr("\(capacity.off) shut down"), .warning, "o"),
      (capacity.inMaintenance, tr("\(capacity.inMaintenance) in maintenance"), .info, "m"),
      (capacity.cordoned, tr("\(capacity.cordoned) cordoned"), .info, "c"),
      (capacity.ready, "", .ok, "▆"),
    ]
    let others = groups.dropLast().filter { $0.count > 0 }.flatMap { [Span(", ", .muted), Span($0.text, $0.style)] }
      .dropFirst()
    var lines = others.isEmpty ? [] : [OverviewLine(spans: Array(others))]
    if case let columns = max(1, (width - 3) / 2), hasCharts, capacity.hosts <= 4 * columns {
      let cells = groups.flatMap { [Span](repeating: Span($0.cell + " ", $0.style), count: $0.count) }
      lines += stride(from: 0, to: cells.count, by: columns).map {
        OverviewLine(spans: Array(cells.dropFirst($0).prefix(columns)).joiningRuns)
      }
    }
    func bar(_ label: String, _ used: Int64, of all: Int64, _ note: String) {
      guard all > 0 else { return }
      let share = Double(used) / Double(all)
      lines.append(
        OverviewLine(
          spans: [.padded(label, 17, .muted)] + meter(share, width: min(30, width - 46), Style(.bar)) + [
            Span("  " + note, .muted)
          ]))
    }
    let (cpus, memory, disk) = (capacity.cpus, capacity.memoryBytes, capacity.diskBytes)
    bar(tr("Cores allocated"), Int64(cpus.used), of: Int64(cpus.all), tr("\(cpus.used) of \(cpus.all) in clusters"))
    bar(
      tr("Memory allocated"), memory.used, of: memory.all,
      tr("\(Words.bytes(memory.used)) of \(Words.bytes(memory.all))"))
    bar(tr("Disk used"), disk.used, of: disk.all, tr("\(Words.bytes(disk.used)) of \(Words.bytes(disk.all))"))
    return OverviewPane(
      .hosts, tr("Hosts"), tr("\(capacity.hosts), \(capacity.ready) ready, \(capacity.free) free"), lines + certificates
    )
  }

  /// A bar with its percentage.
  func meter(_ share: Double, width: Int, _ style: Style) -> [Span] {
    let columns = hasCharts ? max(0, width) : 0
    let filled = Int((Double(columns) * min(1, max(0, share))).rounded())
    return [
      Span(String(repeating: "▆", count: filled), style),
      Span(String(repeating: "▁", count: columns - filled), .muted),
      Span(Self.percent(share).text, style.role == .bar ? .plain : style),
    ]
  }

  static func percent(_ share: Double?) -> Span {
    let text = share.map(UsageText.percent) ?? "-"
    return Span(String(repeating: " ", count: max(0, 5 - text.count)) + text, share.map(UsageText.style) ?? .muted)
  }

  private var certificates: [OverviewLine] {
    guard !site.certificates.isEmpty else { return [] }
    let nameWidth = CellText.widest(of: site.certificates.map(\.cluster), least: 16, most: 30)
    return [
      OverviewLine(spans: []),
      OverviewLine(spans: [Span(tr("Certificates"), .heading), Span("  " + tr("by days left"), .muted)]),
    ]
      + site.certificates.map { name, certificate in
        let life = CertificateLife(certificate, at: site.now)
        return OverviewLine(
          spans: [
            .padded(name, nameWidth), Span(" "), .padded(life.words, 10, life.style), Span(" "),
            Span(tr("\(certificate.name) on \(certificate.node)"), .muted),
          ],
          place: .cluster(name, tab: "certificates"), identity: "certificate \(name)")
      }
  }

  /// Of routine events that differ only in numbers, the newest stands for all.
  func events(_ count: Int, width: Int) -> OverviewPane? {
    var (shown, places) = ([(event: EaselModel.Event, others: Int)](), [String: Int]())
    for event in site.events.prefix(300) {
      let group =
        event.severity == .warning
        ? "\(event.sequence)" : String(event.message.filter { !$0.isNumber })
      if let place = places[group] {
        shown[place].others += 1
      } else if shown.count < count {
        places[group] = shown.count
        shown.append((event, 0))
      }
    }
    guard !shown.isEmpty else { return nil }
    let nameWidth = CellText.widest(of: shown.map(\.event.object.name), least: 4, most: width / 4)
    let lines = shown.map { event, others in
      OverviewLine(
        spans: [
          Span(Words.clock(event.at) + " ", .muted), .padded(event.object.name, nameWidth), Span("  "),
          Span(Words.prose(event.message), event.severity == .warning ? .warning : .plain),
        ],
        trailing: others > 0 ? [Span("  " + tr("+\(others) similar"), .muted)] : [], place: Attention.Place(event),
        full: Words.prose(event.message), identity: "event \(event.sequence)")
    }
    return OverviewPane(.events, tr("Recent events"), "", lines)
  }
}
