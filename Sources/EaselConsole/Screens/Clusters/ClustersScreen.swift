internal import EaselModel
internal import EaselTerminal

/// All clusters, one per line.
struct ClustersScreen: ListScreen {
  struct Row {
    var cluster: Cluster
    var status: Span
    var operation: OperationProgress?
    var now: Timestamp
    var seen: Timestamp?
    var isStale = false
  }

  var title: String { tr("Clusters") }
  var tab: RootTab { .clusters }
  var keyMap: KeyMap { Self.keys }
  var list = ObjectList<Row>(
    Self.columns, empty: tr("No clusters yet. Press c to create the first one."), identity: { $0.cluster.name })

  /// Whether there is a draft of a new cluster.
  private var hasDraft = false
  private var createKey = ""

  var footnote: String? {
    hasDraft ? tr("you have a draft of a new cluster: \(createKey) continues it") : nil
  }

  mutating func begin(_ surroundings: Surroundings) -> [Request] {
    createKey = surroundings.keys.label(of: "cluster.create")
    hasDraft = !surroundings.isReadOnly && surroundings.files.draft(named: WizardDraft.key) != nil
    return []
  }

  /// - Parameter filter: the initial filter; empty for all.
  init(filter: String = "") {
    if !filter.isEmpty { list.narrow(filter) }
  }

  static let keys = KeyMap(
    "clusters",
    [
      Binding("open", [.enter], tr("Open the selected one"), hint: tr("open"), group: tr("Cluster")),
      Binding(
        "cluster.create", [.character("c")], tr("Create a cluster"), hint: tr("create"), group: tr("Cluster"),
        changes: true),
      Binding(
        "cluster.apply", [.character("<")], tr("Create or change from a file"), group: tr("Cluster"), changes: true),
    ] + ObjectList<Row>.bindings)

  static let columns: [ListColumn<Row>] = [
    ListColumn(Column("name", tr("NAME"), min: 8, ideal: 16, flex: 1)) { TableCell($0.cluster.name) },
    ListColumn(Column("status", tr("STATUS"), min: 13, ideal: 13)) {
      TableCell($0.status.text, $0.status.style)
    },
    ListColumn(Column("version", tr("VERSION"), min: 9, ideal: 9, drop: 2)) {
      TableCell(($0.cluster.status.kubernetesVersion ?? $0.cluster.spec.kubernetesVersion).description)
    },
    ListColumn(Column("control", tr("CONTROL"), min: 7, ideal: 7, drop: 3)) { row in
      TableCell(row.cluster.ready(.controlPlane).text, row.cluster.ready(.controlPlane).style)
    },
    ListColumn(Column("workers", tr("WORKERS"), min: 7, ideal: 7, drop: 3)) { row in
      TableCell(row.cluster.ready(.worker).text, row.cluster.ready(.worker).style)
    },
    ListColumn(Column("conditions", tr("CONDITIONS"), min: 18, ideal: 24, flex: 1, drop: 7)) { row in
      let bad = row.cluster.status.conditions.filter(\.isBad).map(\.type).sorted()
      let unknown = row.cluster.status.conditions.count { $0.status == .unknown }
      if bad.isEmpty, unknown > 0 { return TableCell(tr("\(unknown) unknown"), .stale) }
      if bad.isEmpty {
        let count = row.cluster.status.conditions.count
        return TableCell(count == 0 ? tr("none reported") : tr("\(count) good"), .muted)
      }
      if bad == ["Ready"], row.operation?.isMoving == true { return TableCell(tr("being changed"), .info) }
      return TableCell(tr("bad: \(bad.joined(separator: ", "))"), .warning)
    },
    ListColumn(
      Column("seen", tr("SEEN"), min: 10, ideal: 10, align: .right, drop: 9),
      key: { .number(-Double($0.seen?.milliseconds ?? 0)) }
    ) { row in
      guard let seen = row.seen else { return TableCell(tr("never"), .stale) }
      let old = row.isStale
      return TableCell(
        old ? tr("\(Words.age(seen, at: row.now)) old") : Words.age(seen, at: row.now), old ? .stale : .muted)
    },
    ListColumn(Column("profile", tr("PROFILE"), min: 10, ideal: 12, flex: 1, drop: 8)) {
      TableCell($0.cluster.spec.profile.name, .muted)
    },
    ListColumn(Column("progress", tr("PROGRESS"), min: 23, ideal: 23, flex: 2, drop: 4)) { row in
      guard let progress = row.operation else { return TableCell("") }
      return TableCell(progress.summary.text, progress.summary.style)
    },
    ListColumn(
      Column("age", tr("AGE"), min: 6, ideal: 6, align: .right, drop: 5),
      key: { .number(-Double($0.cluster.metadata.createdAt.milliseconds)) }
    ) { TableCell(Words.age($0.cluster.metadata.createdAt, at: $0.now), .muted) },
  ]

  static func rows(_ site: SiteView) -> some RandomAccessCollection<Row> {
    site.snapshot.clusters.lazy.map { cluster in
      let operation = cluster.status.operation.flatMap(site.operation).map { OperationProgress($0, site: site) }
      return Row(
        cluster: site.snapshot.current(cluster), status: site.status(of: site.snapshot.current(cluster)),
        operation: operation, now: site.now,
        seen: site.snapshot.observedAt(cluster), isStale: site.snapshot.isStale(site.snapshot.observedAt(cluster)))
    }
  }

  func open(_ row: Row, _ surroundings: Surroundings) -> [Request] { [.open(ClusterDetailScreen(row.cluster.name))] }

  var subject: Subject? { list.selected.map { Subject(kind: .cluster, name: $0.cluster.name) } }

  func detail(of row: Row, _ site: SiteView) -> (title: String, lines: [[Span]])? {
    (row.cluster.name, ClusterPages.overview(row.cluster, site))
  }

  mutating func act(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    ClusterActions.requests(action, cluster: list.selected?.cluster, surroundings)
  }
}
