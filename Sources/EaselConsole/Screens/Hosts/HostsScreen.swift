internal import EaselSiteAPI
internal import EaselModel
internal import EaselTerminal

/// All hosts with their inventory and cluster.
struct HostsScreen: ListScreen {
  struct Row {
    var host: Host
    var role: String
    var isCordoned: Bool
    var now: Timestamp
    var seen: Timestamp?
    /// Nil unless the site monitors its node.
    var usage: HostUsage?
  }

  var title: String { tr("Hosts") }
  var tab: RootTab { .hosts }
  var keyMap: KeyMap { Self.keys }
  var list = ObjectList<Row>(
    Self.columns, empty: tr("No hosts yet. Press c to add the first one."), hasMarks: true, identity: { $0.host.name })

  static let keys = KeyMap(
    "hosts",
    [
      Binding("open", [.enter], tr("Open the selected one"), hint: tr("open"), group: tr("Host")),
      Binding(
        "host.add", [.character("c")], tr("Add a host over SSH"), hint: tr("add"), group: tr("Host"), changes: true),
      Binding(
        "host.invite", [.character("J")], tr("Invite a box or another host, and accept it"), hint: tr("invite"),
        group: tr("Host"), changes: true),
    ] + ObjectList<Row>.markBindings)

  static let columns: [ListColumn<Row>] = [
    ListColumn(Column("name", tr("NAME"), min: 8, ideal: 14, flex: 1, truncate: .middle)) { TableCell($0.host.name) },
    ListColumn(Column("status", tr("STATUS"), min: 11, ideal: 11, flex: 1)) { row in
      let phrase = row.host.statusPhrase(isCordoned: row.isCordoned)
      return TableCell(phrase.text, phrase.style, short: row.isCordoned ? tr("Cordoned") : nil)
    },
    ListColumn(Column("cluster", tr("CLUSTER"), min: 8, ideal: 10, flex: 1, drop: 1)) { row in
      row.host.status.cluster.map { TableCell($0) } ?? TableCell(tr("free"), .muted)
    },
    ListColumn(Column("role", tr("ROLE"), min: 13, ideal: 13, flex: 1, drop: 5)) { TableCell($0.role) },
    loadColumn("load", tr("CPU")) { $0.cpu }, loadColumn("used", tr("MEM")) { $0.memory?.fraction },
    ListColumn(
      Column("cpu", tr("CORES"), min: 5, ideal: 5, align: .right, drop: 3),
      key: { .number(Double($0.host.status.inventory?.cpuCount ?? -1)) }
    ) { TableCell($0.host.status.inventory.map { "\($0.cpuCount)" } ?? "-") },
    ListColumn(
      Column("memory", tr("MEMORY"), min: 8, ideal: 8, align: .right, drop: 3),
      key: { .number(Double($0.host.status.inventory?.memoryBytes ?? -1)) }
    ) { TableCell($0.host.status.inventory.map { Words.bytes($0.memoryBytes) } ?? "-") },
    ListColumn(
      Column("disk", tr("DISK USED"), min: 9, ideal: 9, align: .right, drop: 4),
      key: { .number($0.host.fullestDisk ?? -1) }
    ) { row in
      guard let used = row.host.fullestDisk else { return TableCell("-") }
      return TableCell("\(Int(used * 100))%", used > 0.9 ? .warning : .plain)
    },
    ListColumn(Column("address", tr("ADDRESS"), min: 15, ideal: 15, flex: 1, drop: 2)) {
      TableCell($0.host.spec.address)
    },
    ListColumn(Column("system", tr("SYSTEM"), min: 18, ideal: 22, flex: 1, drop: 7)) {
      TableCell($0.host.system ?? "-", .muted)
    },
    ListColumn(
      Column("seen", tr("SEEN"), min: 6, ideal: 6, align: .right, drop: 6),
      key: { .number(-Double($0.seen?.milliseconds ?? 0)) }
    ) { TableCell(Words.age($0.seen, at: $0.now), .muted) },
  ]

  private static func loadColumn(_ id: String, _ title: String, _ fraction: @escaping @Sendable (HostUsage) -> Double?)
    -> ListColumn<Row>
  {
    ListColumn(
      Column(id, title, min: 4, ideal: 4, align: .right, drop: 3), key: { .number($0.usage.flatMap(fraction) ?? -1) }
    ) {
      UsageText.cell($0.usage.flatMap(fraction))
    }
  }

  static func rows(_ site: SiteView) -> some RandomAccessCollection<Row> {
    site.snapshot.hosts.lazy.map {
      Row(
        host: site.snapshot.current($0), role: site.role(of: $0), isCordoned: site.isCordoned($0), now: site.now,
        seen: site.snapshot.lastSeen($0), usage: site.load(of: $0)?.usage)
    }
  }

  func open(_ row: Row, _ surroundings: Surroundings) -> [Request] { [.open(HostDetailScreen(row.host.name))] }

  var subject: Subject? { list.selected.map { Subject(kind: .host, name: $0.host.name) } }

  func detail(of row: Row, _ site: SiteView) -> (title: String, lines: [[Span]])? {
    (row.host.name, HostPages.preview(row.host, site, usage: row.usage))
  }

  mutating func act(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    HostActions.requests(action, hosts: [], surroundings)
  }
}
