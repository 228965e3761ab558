internal import EaselEngine
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// The clusters of a dashboard, those that need attention first. Each gets a line before any node does.
struct ClusterTable {
  private enum Field: CaseIterable {
    case name, state, version, nodes, etcd, addOns, pods, cpu, memory, disk, backup, next
  }

  private static let limit = 100
  private let source: OverviewPanes
  private let clusters: [Cluster]
  /// By the index of the cluster. Of a large site, only clusters that are troubled or selected have them.
  private var nodes: [[NodeRow]] = []
  /// The cluster whose nodes are shown if there is no room for all.
  private let expanded: Int
  /// With the gap after each; a field without room is absent.
  private var widths: [Field: Int] = [:]
  private var historyWidth = 0

  private var site: SiteView { source.site }
  private var total: Int {
    source.cluster == nil ? site.snapshot.clusters.count + (site.snapshot.omittedClusters ?? 0) : 1
  }

  init(_ source: OverviewPanes, width: Int) {
    self.source = source
    let site = source.site
    let troubled = site.attention.prefix(Self.limit).filter { $0.severity != .notice }.compactMap {
      site.cluster($0.subject)
    }
    var listed: Set<String> = []
    let ordered = (troubled + site.snapshot.clusters.prefix(Self.limit)).filter { listed.insert($0.name).inserted }
    clusters = source.cluster.map { [$0] } ?? ordered.prefix(Self.limit).map(site.snapshot.current)
    expanded = clusters.firstIndex { $0.name == source.selection?.cluster } ?? 0
    nodes = clusters.indices.map { index in
      index < Monitoring.clusterLimit || index == expanded ? NodeRow.rows(clusters[index], site) : []
    }

    let names = clusters.map(\.name) + nodes.joined().map { "  " + $0.machine.spec.nodeName }
    widths = [
      .name: CellText.widest(of: names, least: 7, most: max(12, width / 5)) + 2, .state: 15, .version: 10, .nodes: 7,
      .pods: 9, .cpu: 7, .memory: 8, .backup: 11,
    ]
    if width >= 100 || source.isLinear { widths[.disk] = 7 }
    if width >= 150 || source.isLinear { widths.merge([.etcd: 8, .addOns: 9, .backup: 18]) { $1 } }
    if clusters.contains(where: { !next(for: $0).text.isEmpty }), width >= 100 || source.isLinear {
      widths[.next] = width >= 150 ? 36 : 24
    }
    let spare = (width - widths.values.reduce(0, +)) / 2
    historyWidth = source.isLinear || spare < 4 ? 0 : min(60, spare)
    for field in [Field.cpu, .memory] { widths[field]? += historyWidth }
  }

  // Which lines

  private var clusterLineCount: Int { clusters.isEmpty ? 0 : 1 + clusters.count }
  /// The titles, the clusters, and the nodes that are in trouble.
  var essentialLineCount: Int { clusterLineCount + min(10, nodes.joined().count(where: \.isTroubled)) }

  /// With all nodes if they fit, and otherwise with room for those of any one cluster.
  func lineCount(within room: Int) -> Int {
    let all = clusterLineCount + nodes.joined().count
    return all <= room ? all : min(room, essentialLineCount + (nodes.map(\.count).max() ?? 0))
  }

  /// The machines that get one of the lines which the clusters leave.
  private func shownNodes(height: Int) -> Set<String> {
    let room = max(0, height - clusterLineCount)
    let all = Array(nodes.joined())
    // The page of a cluster scrolls to the others.
    if all.count <= room || source.cluster != nil { return Set(all.prefix(Self.limit).map(\.machine.name)) }
    let healthy = nodes[expanded].filter { !$0.isTroubled }
    return Set((all.filter(\.isTroubled) + healthy).prefix(room).map(\.machine.name))
  }

  func pane(height: Int) -> OverviewPane {
    guard !clusters.isEmpty else {
      return OverviewPane(.clusters, tr("Clusters"), source.mayChange ? tr("none yet; c creates one") : tr("none yet"))
    }
    let shown = shownNodes(height: height)
    var lines = source.isLinear ? [] : [OverviewLine(spans: spans { [Span(title(of: $0), .muted)] })]
    for (cluster, nodes) in zip(clusters, nodes) {
      lines.append(line(of: cluster))
      lines += nodes.filter { shown.contains($0.machine.name) }.map { line(of: $0, in: cluster) }
    }
    guard source.cluster == nil else {
      return OverviewPane(
        .clusters, tr("Nodes"), "\(nodes[0].count)", lines + OverviewPanes.more(nodes[0].count - shown.count))
    }
    return OverviewPane(.clusters, tr("Clusters"), "\(total)", lines + OverviewPanes.more(total - clusters.count))
  }

  // Their cells

  private func title(of field: Field) -> String {
    switch field {
    case .name: tr("NAME")
    case .state: tr("STATE")
    case .version: tr("VERSION")
    case .nodes: tr("NODES")
    case .etcd: tr("ETCD")
    case .addOns: tr("ADD-ONS")
    case .pods: tr("PODS")
    case .cpu: historyWidth >= 10 ? tr("CPU, last hour") : historyWidth > 0 ? tr("CPU") : "  " + tr("CPU")
    case .memory: tr("MEMORY")
    case .disk: " " + tr("DISK")
    case .backup: tr("BACKUP")
    case .next: tr("NEXT")
    }
  }

  /// A cell may run on into the empty ones after it. Linear mode has a label before each number instead of columns.
  private func spans(_ cell: (Field) -> [Span]) -> [Span] {
    var line: [Span] = []
    var start = 0
    for field in Field.allCases {
      guard let width = widths[field] else { continue }
      defer { start += width }
      guard case let spans = cell(field), spans.cellWidth > 0 else { continue }
      if source.isLinear {
        line.append(
          Span([.name, .state, .version, .next].contains(field) ? " " : " \(title(of: field).lowercased()) "))
      } else if start > 0 {
        line.append(Span(String(repeating: " ", count: max(1, start - line.cellWidth))))
      }
      line += spans
    }
    return line
  }

  private func name(_ text: String, _ style: Style) -> [Span] {
    [source.isLinear ? Span(text) : .padded(text, (widths[.name] ?? 0) - 2, style, cutting: .middle)]
  }

  private func load(_ field: Field, _ loads: [NodeLoad]) -> [Span] {
    guard field != .disk else {
      return [OverviewPanes.percent(loads.compactMap { $0.usage?.fullestDisk?.usage.fraction }.max())]
    }
    let share = loads.share { field == .cpu ? $0.cpu : $0.memory?.fraction }
    let history = Chart(loads.average { field == .cpu ? $0.cpu : $0.memory }).rows(width: historyWidth)[0]
    return [
      .padded(history, historyWidth, share == nil ? .muted : field == .cpu ? .ok : .accent),
      OverviewPanes.percent(share),
    ]
  }

  private func next(for cluster: Cluster) -> Span {
    if let operation = cluster.status.operation.flatMap(site.operation) {
      return OperationProgress(operation, site: site).summary
    }
    if let time = site.snapshot.observedAt(cluster), site.snapshot.isStale(time) {
      return Span(tr("old, seen \(Words.age(time, at: site.now)) ago"), .stale)
    }
    return Span(cluster.isWatched ? tr("only watched") : "", .info)
  }

  private func line(of cluster: Cluster) -> OverviewLine {
    let status = cluster.status
    let loads = site.loads(of: cluster)
    func share(_ good: Int, of all: Int) -> [Span] {
      guard all > 0 else { return [Span("-", .muted)] }
      // Without the API, these numbers are those of an earlier poll.
      guard status.observed?.apiHealthy != false else { return [Span("?/\(all)", .stale)] }
      return [Span("\(good)/\(all)", good == all ? .ok : status.operation == nil ? .warning : .info)]
    }
    let spans = spans { field in
      switch field {
      case .name: return name(cluster.name, .heading)
      case .state: return [site.status(of: cluster)]
      case .version: return [Span((status.kubernetesVersion ?? cluster.spec.kubernetesVersion).description, .muted)]
      case .nodes:
        return share(
          status.controlPlaneReady + status.workersReady, of: cluster.spec.controlPlane.replicas + cluster.workersWanted
        )
      case .etcd:
        let etcd = EtcdHealth(status.observed)
        return [
          etcd.isKnown && etcd.voters > 0
            ? Span("\(etcd.healthy)/\(etcd.voters)" + (etcd.style == .critical ? " !!" : ""), etcd.style)
            : Span("-", .muted)
        ]
      case .addOns:
        let addOns = status.observed?.addOns ?? []
        return share(addOns.count { $0.phase == .healthy }, of: addOns.count)
      case .pods:
        if let pods = site.details.monitoring.pods[cluster.name]?.total {
          return share(pods.pods - pods.failing, of: pods.pods)
        }
        return [site.details.monitoring.problems[cluster.name] == nil ? Span("-", .muted) : Span(tr("unknown"), .stale)]
      case .cpu, .memory, .disk: return load(field, loads)
      case .backup:
        let backup = BackupRow.latest(of: cluster, site)
        return [Span(backup.text, backup.style)]
      case .next: return [next(for: cluster)]
      }
    }
    // Operations have a pane of their own, but the other notes have no other place on a narrow terminal.
    let note = widths[.next] == nil && status.operation == nil ? next(for: cluster) : Span("")
    return OverviewLine(
      spans: spans, trailing: [Span(note.text.prefixed(" "), note.style)],
      place: .cluster(cluster.name, tab: source.cluster == nil ? "overview" : "nodes"),
      identity: Self.identity(of: cluster.name), cluster: cluster.name)
  }

  private func line(of node: NodeRow, in cluster: Cluster) -> OverviewLine {
    let spec = node.machine.spec
    let loads = [site.details.monitoring.nodes[node.machine.name]].compactMap(\.self)
    let pods = site.details.monitoring.pods[cluster.name].map { $0.byNode[spec.nodeName]?.pods ?? 0 }
    let spans = spans { field in
      switch field {
      case .name: name("  " + spec.nodeName, .plain)
      case .state: [node.state]
      case .version: [.padded(spec.pool ?? Words.word(spec.role), 15, .muted)]
      case .pods: [pods.map { Span("\($0)") } ?? Span("-", .muted)]
      case .cpu, .memory, .disk: load(field, loads)
      case .nodes, .etcd, .addOns, .backup, .next: []
      }
    }
    return OverviewLine(
      spans: spans, place: node.host.map { .host($0.name) } ?? .cluster(cluster.name, tab: "nodes"),
      powersOn: node.host?.canBePoweredOn == true ? node.host?.name : nil, identity: "node \(node.machine.name)",
      cluster: cluster.name)
  }

  static func identity(of cluster: String) -> String { "cluster \(cluster)" }
}

extension NodeRow {
  fileprivate var state: Span {
    let isServing = machine.status.phase == .running && host?.status.phase ?? .ready == .ready
    let phrase = isServing ? condition : machine.statusPhrase(on: host)
    return Span(phrase.text, phrase.style)
  }

  fileprivate var isTroubled: Bool { [.warning, .critical].contains(state.style) }
}
