internal import EaselEngine
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// The panes of the overview, from the snapshot only. A pane with nothing to say is nil.
struct OverviewPanes {
  let site: SiteView
  /// Nil for the text of `easel status`.
  let surroundings: Surroundings?
  /// The one cluster that the panes are about; nil for the site.
  let cluster: Cluster?
  /// The line that the user has moved to.
  let selection: OverviewLine?
  /// Linear mode has the numbers of charts, and no columns.
  var isLinear: Bool
  /// How the reader of `easel status` reaches the site.
  var program = "easel"

  init(site: SiteView, surroundings: Surroundings? = nil, clusterName: String? = nil, selection: OverviewLine? = nil) {
    self.site = site
    self.surroundings = surroundings
    self.selection = selection
    cluster = clusterName.flatMap(site.cluster).map(site.snapshot.current)
    isLinear = surroundings?.environment.isLinear == true
  }

  var mayChange: Bool { surroundings?.isReadOnly == false }

  /// Without an engine, nobody would notice a failure.
  private var withoutFindings: OverviewPane {
    let snapshot = site.snapshot
    guard !site.isSimulated, !snapshot.engineRuns, let oldest = snapshot.clusters.compactMap(snapshot.observedAt).min()
    else { return OverviewPane(.attention, tr("Nothing needs your attention"), style: .ok) }
    let age = max(0, snapshot.now.seconds(since: oldest)).asDuration
    return OverviewPane(.attention, tr("No engine is running; nothing was wrong \(age) ago"), style: .warning)
  }

  func attention(width: Int) -> OverviewPane? {
    guard !site.snapshot.isGlance else { return OverviewPane(.attention, tr("Reading the hosts ...")) }
    let all = cluster.map { cluster in site.attention.filter { $0.subject == cluster.name } } ?? site.attention
    guard let worst = all.first else {
      return cluster == nil ? withoutFindings : nil
    }
    let shown = all.prefix(50)
    let nameWidth = CellText.widest(of: shown.map(\.subject), least: 4, most: max(10, width - 62))
    let findings = shown.filter { $0.entry != nil }
    let explained = findings.first { $0.place == selection?.place } ?? findings.first
    let lines = shown.flatMap { item in
      let mark = item.severity.mark
      let text = Words.prose(item.text)
      let reason = Words.prose(item.reason).prefixed(": ")
      let age = item.since.map { Words.age($0, at: site.now) } ?? ""
      let line = OverviewLine(
        spans: [mark, .padded(item.subject, nameWidth), Span("  "), Span(text, mark.style), Span(reason)],
        trailing: [Span(age.prefixed("  "), .muted), Span(surroundings == nil ? "" : "  \(item.key)", .key)],
        place: item.place, full: text + reason,
        powersOn: item.entry?.finding.hosts.first { site.host($0)?.canBePoweredOn == true },
        identity: "attention \(item.subject) \(item.place.identity)", cluster: item.subject)
      return [line] + (surroundings == nil || item.place == explained?.place && !isLinear ? remedies(of: item) : [])
    }
    return OverviewPane(
      .attention, tr("Needs attention"), "\(all.count)", style: Style(worst.severity.mark.style.role, .bold),
      lines + Self.more(all.count - shown.count))
  }

  /// Their titles in one line, or for `easel status` their commands.
  private func remedies(of item: Attention) -> [OverviewLine] {
    guard let options = item.entry?.remedies(in: site.snapshot) else { return [] }
    guard let surroundings else {
      return options.enumerated().map {
        OverviewLine(spans: [Span($0 == 0 ? "     run: " : "     or:  "), Span($1.command(for: program))])
      }
    }
    // A simulated host has no switch of its own.
    let listed = options.filter { if case .switchOn = $0.action { !site.isSimulated } else { true } }
    let titles = listed.flatMap { [Span(" | ", .muted), Span(RemedyPage.title(of: $0, surroundings))] }
    return [OverviewLine(spans: [Span("   " + tr("remedies:") + " ", .muted)] + titles.dropFirst())]
  }

  static func more(_ count: Int) -> [OverviewLine] {
    count > 0 ? [OverviewLine(spans: [Span(tr("and \(count) more"), .muted)])] : []
  }

  /// The unfinished operations; while there are few, each with its timeline.
  func operations(width: Int, hasLanes: Bool) -> OverviewPane? {
    let all = site.unfinished.filter { cluster == nil || $0.spec.target.uid == cluster?.uid }
    guard !all.isEmpty else { return nil }
    let nameWidth = CellText.widest(of: all.prefix(50).map(\.name), least: 10, most: max(10, width - 56))
    let lines = all.prefix(50).flatMap { operation in
      let progress = OperationProgress(operation, site: site)
      var time = Words.duration(progress.elapsed)
      if let left = OperationProgress.remaining(operation, site: site), left > 0 {
        time = tr("\(time), about \(Words.duration(left)) left")
      }
      let line = OverviewLine(
        spans: [
          .padded(operation.name, nameWidth), Span("  "), progress.summary,
          Span(progress.detail.prefixed("  "), .muted),
        ],
        trailing: operation.isWaitingAsPlanned ? [] : [Span(" " + time, .muted)], place: .operation(operation.name),
        full: progress.summary.text + progress.detail.prefixed("  "), identity: "operation \(operation.name)",
        cluster: operation.spec.target.name)
      let showsLanes = hasLanes && !isLinear && all.count <= 2 && !operation.isWaitingAsPlanned
      let lanes = showsLanes ? Timeline.lanes(operation, site, width: width - 4) : []
      return [line] + lanes.prefix(8).map { OverviewLine(spans: [Span("  ")] + $0) } + Self.more(lanes.count - 8)
    }
    return OverviewPane(.operations, tr("Operations"), "\(all.count)", lines + Self.more(all.count - 50))
  }

  /// The pods of the monitored clusters; failing ones first.
  func namespaces(width: Int) -> OverviewPane? {
    let all = site.details.monitoring.pods.filter { cluster == nil || $0.key == cluster?.name }.flatMap {
      cluster, summary in
      summary.byNamespace.map { (cluster: cluster, name: $0, count: $1) }
    }
    .sorted {
      ($1.count.failing, $1.count.pods, $0.cluster, $0.name) < ($0.count.failing, $0.count.pods, $1.cluster, $1.name)
    }.prefix(50)
    guard let most = all.map(\.count.pods).max() else { return nil }
    func title(_ owner: String, _ name: String) -> String { cluster == nil ? "\(owner)/\(name)" : name }
    let nameWidth = CellText.widest(of: all.map { title($0.cluster, $0.name) }, least: 10, most: 32)
    let barWidth = max(0, min(most, 20, width - nameWidth - 27))
    let lines = all.map { cluster, name, count in
      let bad = (count.failing * barWidth + most - 1) / most
      let good = min(barWidth - bad, ((count.pods - count.failing) * barWidth + most - 1) / most)
      let cells = [
        Span(String(repeating: "▆", count: bad), .warning),
        .padded(String(repeating: "▆", count: good), barWidth - bad, .ok),
      ]
      return OverviewLine(
        spans: [.padded(title(cluster, name), nameWidth), Span("  ")] + cells + [
          .padded("  \(count.pods - count.failing)/\(count.pods)", 10, count.failing > 0 ? .warning : .plain),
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
    if case let columns = max(1, (width - 3) / 2), !isLinear, capacity.hosts <= 4 * columns {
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
          spans: [.padded(label, 17, .muted)] + meter(share, width: min(30, width - 48), Style(.bar)) + [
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
    let columns = isLinear ? 0 : max(0, width)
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
    site.certificates.enumerated().map { index, entry in
      let life = CertificateLife(entry.certificate, at: site.now)
      return OverviewLine(
        spans: [
          .padded(index == 0 ? tr("Certificates") : "", 17, .muted), .padded(life.words, 10, life.style),
          Span(entry.cluster),
          Span("  " + tr("\(entry.certificate.name) on \(entry.certificate.node)"), .muted),
        ],
        place: .cluster(entry.cluster, tab: "certificates"), identity: "certificate \(entry.cluster)")
    }
  }

  /// Of routine events that differ only in numbers, the newest stands for all.
  func events(_ count: Int, width: Int) -> OverviewPane? {
    var (shown, places) = ([(event: EaselModel.Event, others: Int)](), [String: Int]())
    let events = cluster.map { site.events(about: $0.name, kind: .cluster) } ?? site.events
    for event in events.prefix(300) {
      let group =
        event.severity == .warning
        ? "\(event.sequence)"
        : String(
          decoding: event.message.utf8.filter { !(UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }, as: UTF8.self)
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
