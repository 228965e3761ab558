internal import EaselAgentProtocol
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// The clusters, their nodes, and their load.
extension OverviewPanes {
  /// Those that need attention come first. A small site also shows its nodes.
  func clusters(width: Int) -> OverviewPane {
    let all = site.snapshot.clusters
    guard !all.isEmpty else {
      return OverviewPane(.clusters, tr("Clusters"), mayChange ? tr("none yet; c creates one") : tr("none yet"))
    }
    var listed: Set<String> = []
    let troubled = site.attention.prefix(100).compactMap { site.cluster($0.subject) }
    let shown = (troubled + all.prefix(100)).filter { listed.insert($0.name).inserted }.prefix(100).map(
      site.snapshot.current)
    let hasNodes =
      !site.snapshot.isGlance && all.count <= Monitoring.clusterLimit
      && site.snapshot.machines.count <= Monitoring.nodeLimit
    let nodes = shown.map { hasNodes ? NodeRow.rows($0, site) : [] }
    let nameWidth = CellText.widest(
      of: shown.map(\.name) + nodes.joined().map { "  " + $0.machine.spec.nodeName }, least: 8, most: max(12, width / 5)
    )
    let columns = NodeColumns(width: width - nameWidth - 4)
    let head = OverviewLine(spans: [.padded("  " + tr("NODE"), nameWidth + 1, .muted)] + columns.titles)
    var lines: [OverviewLine] = []
    for (cluster, nodes) in zip(shown, nodes) {
      lines +=
        [line(of: cluster, nameWidth, width)] + (hasCharts && !nodes.isEmpty ? [head] : [])
        + nodes.map { line(of: $0, in: cluster, nameWidth, columns) }
    }
    let count = all.count + (site.snapshot.omittedClusters ?? 0)
    return OverviewPane(.clusters, tr("Clusters"), "\(count)", lines + Self.more(count - shown.count))
  }

  private func line(of cluster: Cluster, _ nameWidth: Int, _ width: Int) -> OverviewLine {
    var spans: [Span] = [
      .padded(cluster.name, nameWidth, .heading), Span(" "),
      .padded(cluster.statusPhrase.text, 13, cluster.statusPhrase.style),
    ]
    // What stands beside a cluster that nobody has polled for long must not be taken for now.
    let old = site.snapshot.observedAt(cluster).flatMap { site.now.seconds(since: $0) > Words.oldAfter ? $0 : nil }
    let trailing = old.map { [Span(tr("  old, seen \(Words.age($0, at: site.now)) ago"), .stale)] } ?? []
    for fact in facts(of: cluster)
    where !hasCharts || spans.cellWidth + fact.cellWidth + trailing.cellWidth + 4 <= width { spans += fact }
    return OverviewLine(
      spans: spans, trailing: trailing, place: .cluster(cluster.name, tab: "overview"),
      identity: "cluster \(cluster.name)")
  }

  /// The most important first.
  private func facts(of cluster: Cluster) -> [[Span]] {
    func fact(_ label: String, _ text: String, _ style: Style) -> [Span] {
      [Span("  \(label) ", .muted), Span(text, style)]
    }
    func share(_ label: String, _ good: Int, of all: Int) -> [Span] {
      all == 0 ? [] : fact(label, "\(good)/\(all)", good == all ? .ok : .warning)
    }
    let (control, workers, backup) = (
      cluster.ready(.controlPlane), cluster.ready(.worker), BackupRow.latest(of: cluster, site)
    )
    let (pods, etcd, addOns) = (
      site.details.monitoring.pods[cluster.name]?.total, EtcdHealth(cluster.status.observed),
      cluster.status.observed?.addOns ?? []
    )
    let unknown = site.details.monitoring.problems[cluster.name] == nil ? [] : fact(tr("pods"), tr("unknown"), .stale)
    return [
      [Span(" " + (cluster.status.kubernetesVersion ?? cluster.spec.kubernetesVersion).description, .muted)],
      cluster.isWatched ? [Span("  " + tr("only watched"), .info)] : [],
      pods.map { share(tr("pods"), $0.pods - $0.failing, of: $0.pods) } ?? unknown,
      fact(tr("backup"), backup.text, backup.style),
      fact(tr("control"), control.text, control.style), fact(tr("workers"), workers.text, workers.style),
      etcd.isKnown ? share("etcd", etcd.healthy, of: etcd.voters) : [],
      share(tr("add-ons"), addOns.count { $0.phase == .healthy }, of: addOns.count),
    ]
  }

  private struct NodeColumns {
    /// The widths; 0 for what there is no room for.
    let role: Int, history: Int, bytes: Int, disk: Int

    init(width: Int) {
      (role, bytes, disk) = width >= 130 ? (15, 12, 12) : width >= 90 ? (14, 0, 6) : (0, 0, 0)
      history = min(LoadSample.limit, max(0, (width - role - bytes - disk - 40) / 2))
    }

    var titles: [Span] {
      [
        (tr("STATE"), 14), (tr("ROLE"), role), (history >= 10 ? tr("CPU, last hour") : tr("CPU"), history + 7),
        (history >= 12 ? tr("MEMORY, last hour") : tr("MEMORY"), history + bytes + 7), (tr("DISK"), disk + 7),
        (tr("PODS"), 4),
      ].map { .padded($1 > 0 ? $0 : "", $1, .muted) }
    }
  }

  private func line(of node: NodeRow, in cluster: Cluster, _ nameWidth: Int, _ columns: NodeColumns) -> OverviewLine {
    let (name, load) = (node.machine.spec.nodeName, site.details.monitoring.nodes[node.machine.name])
    let (usage, pods) = (load?.usage, site.details.monitoring.pods[cluster.name].map { $0.byNode[name]?.pods ?? 0 })
    let isServing = node.machine.status.phase == .running && node.host?.status.phase ?? .ready == .ready
    let state = isServing ? node.condition : node.machine.statusPhrase(on: node.host)
    func history(_ label: String, _ values: [Int?]?, _ style: Style) -> Span {
      hasCharts
        ? .padded(Chart(values ?? []).rows(width: columns.history)[0], columns.history, usage == nil ? .muted : style)
        : Span(" \(label) ")
    }
    var spans: [Span] = [
      .padded("  " + name, nameWidth), Span(" "), .padded(state.text, 14, state.style),
      .padded(
        columns.role > 0 ? node.machine.spec.pool ?? Words.word(node.machine.spec.role) : "", columns.role, .muted),
    ]
    spans += [
      history(tr("CPU"), load?.cpu, .ok), Self.percent(usage?.cpu), Span("  "),
      history(tr("memory"), load?.memory, .accent), Self.percent(usage?.memory?.fraction),
    ]
    if columns.bytes > 0 {
      spans.append(.padded(usage?.memory.map { tr(" of \(Words.bytes($0.totalBytes))") } ?? "", columns.bytes, .muted))
    }
    let disk = usage?.fullestDisk?.usage.fraction
    spans.append(Span(hasCharts ? "  " : " \(tr("disk")) "))
    spans +=
      disk.map { meter($0, width: columns.disk, $0 < 0.85 ? Style(.bar) : UsageText.style($0)) } ?? [
        .padded("", columns.disk), Self.percent(nil),
      ]
    spans.append(Span((hasCharts ? "  " : " \(tr("pods")) ") + (pods.map(String.init) ?? "-")))
    return OverviewLine(
      spans: spans, place: node.host.map { .host($0.name) } ?? .cluster(cluster.name, tab: "nodes"),
      identity: "node \(node.machine.name)")
  }

  /// The average of the monitored nodes.
  func chart(_ kind: OverviewPane.Kind, size: Size) -> OverviewPane {
    let nodes = site.details.monitoring.nodes.values.map { kind == .cpu ? $0.cpu : $0.memory }
    let values = (0..<LoadSample.limit).map { minute -> Int? in
      let known = nodes.compactMap { $0.dropFirst(minute).first ?? nil }
      return known.isEmpty ? nil : known.reduce(0, +) / known.count
    }
    let (chart, known) = (Chart(values), values.compactMap(\.self))
    let lines = chart.rows(width: size.width - 7, height: size.height, ceiling: chart.ceiling).enumerated().map {
      index, row in
      OverviewLine(spans: [
        .padded(index == 0 ? "\(chart.ceiling)%" : index == size.height - 1 ? "0%" : "", 5, .muted),
        Span(row, kind == .cpu ? .ok : .accent),
      ])
    }
    let note =
      known.last.map { tr("average of the nodes, last hour; now \($0)%, peak \(known.max() ?? 0)%") }
      ?? tr("no sample yet")
    return OverviewPane(kind, kind == .cpu ? tr("CPU load") : tr("Memory in use"), note, lines)
  }
}
