internal import EaselModel
internal import EaselTerminal

/// The members of a cluster: Easel's state of each machine next to Kubernetes' state of its node.
struct NodeRow {
  var machine: Machine
  var host: Host?
  var node: ClusterObservation.Node?
  var etcd: ClusterObservation.EtcdMember?
  var usage: HostUsage?

  static func rows(_ cluster: Cluster, _ site: SiteView, usage: UsagePoller = UsagePoller()) -> [NodeRow] {
    let nodes = Dictionary(
      (cluster.status.observed?.nodes ?? []).map { ($0.name, $0) }, uniquingKeysWith: { a, _ in a })
    let members = Dictionary(
      (cluster.status.observed?.etcd ?? []).map { ($0.name, $0) }, uniquingKeysWith: { a, _ in a })
    return site.machines(of: cluster).map { machine in
      NodeRow(
        machine: machine, host: (machine.host?.name).flatMap(site.host), node: nodes[machine.spec.nodeName],
        etcd: members[machine.spec.nodeName] ?? members[machine.name],
        usage: machine.host.flatMap { usage[$0.name] })
    }
  }

  /// Whether the node is Ready and its host, if it has one, responds.
  var isReady: Bool { node?.ready == true && (machine.host == nil || host?.takesChanges == true) }

  /// Not "ready" while the host does not respond or the etcd member is missing.
  var condition: (text: String, style: Style) {
    guard let node else { return (tr("not seen"), .muted) }
    if node.observedAt != nil { return (tr("unknown"), .stale) }
    if !isReady { return (tr("not ready"), .warning) }
    if machine.isControlPlane, machine.status.phase == .running {
      guard let etcd else { return (tr("no etcd"), .warning) }
      if !etcd.healthy { return (tr("etcd down"), .critical) }
    }
    return node.cordoned ? (tr("cordoned"), .info) : (tr("ready"), .ok)
  }

  /// The usage in one line, since a narrow terminal has no room for its columns.
  var usageSummary: String? {
    guard let usage else { return nil }
    let parts = [
      usage.cpu.map { tr("CPU \(UsageText.percent($0))") },
      usage.memory.map { tr("memory \(UsageText.percent($0.fraction)) of \(Words.bytes($0.totalBytes))") },
      usage.fullestDisk.map { tr("disk \($0.mountPoint) \(UsageText.percent($0.usage.fraction))") },
    ]
    return "\(machine.spec.nodeName): " + parts.compactMap { $0 }.joined(separator: ", ")
  }

  static let columns: [ListColumn<NodeRow>] = [
    ListColumn(Column("machine", tr("MACHINE"), min: 14, ideal: 16, flex: 2, truncate: .middle)) {
      TableCell($0.machine.name)
    },
    ListColumn(Column("name", tr("NODE"), min: 8, ideal: 10, flex: 2, truncate: .middle)) {
      row in
      let (node, host) = (row.machine.spec.nodeName, row.machine.host?.name)
      return TableCell(host == nil || host == node ? node : tr("\(node) on \(host ?? "")"))
    },
    ListColumn(Column("role", tr("ROLE"), min: 13, ideal: 13, flex: 1, drop: 5)) {
      TableCell($0.machine.spec.pool ?? Words.word($0.machine.spec.role))
    },
    ListColumn(Column("phase", tr("STATE"), min: 11, ideal: 12, drop: 2)) { row in
      let phrase = row.machine.statusPhrase(on: row.host)
      return TableCell(phrase.text, phrase.style)
    },
    ListColumn(Column("condition", tr("CONDITION"), min: 9, ideal: 10)) {
      TableCell($0.condition.text, $0.condition.style)
    },
    usageColumn("cpu", tr("CPU")) { $0.cpu }, usageColumn("memory", tr("MEM")) { $0.memory?.fraction },
    usageColumn("disk", tr("DISK")) { $0.fullestDisk?.usage.fraction },
    ListColumn(Column("etcd", tr("ETCD"), min: 7, ideal: 8, drop: 4)) { row in
      guard let etcd = row.etcd else { return TableCell(row.machine.isControlPlane ? "-" : "", .muted) }
      if etcd.observedAt != nil { return TableCell(tr("unknown"), .stale) }
      if !etcd.healthy { return TableCell(tr("down"), .critical) }
      return TableCell(etcd.roleWord)
    },
    ListColumn(Column("version", tr("KUBELET"), min: 9, ideal: 9, drop: 3)) {
      TableCell($0.node?.kubeletVersion ?? $0.machine.status.kubeletVersion?.description ?? "-")
    },

    ListColumn(Column("address", tr("ADDRESS"), min: 17, ideal: 17, drop: 8)) {
      TableCell($0.machine.address, .muted)
    },
  ]

  private static func usageColumn(
    _ id: String, _ title: String, _ fraction: @escaping @Sendable (HostUsage) -> Double?
  ) -> ListColumn<NodeRow> {
    ListColumn(
      Column(id, title, min: 4, ideal: 4, align: .right, drop: 6), key: { .number($0.usage.flatMap(fraction) ?? -1) }
    ) { UsageText.cell($0.usage.flatMap(fraction)) }
  }

  static var list: ObjectList<NodeRow> {
    ObjectList(columns, empty: tr("No machines yet."), hasMarks: true, identity: { $0.machine.name })
  }
}

extension ObjectList<NodeRow> {
  /// The hosts whose usage is sampled: those of the rows around the selection. Each one costs a connection.
  var sampledHosts: [String] {
    let most = 50
    let first = Swift.max(0, Swift.min(table.scroll.selected - most / 2, shown.count - most))
    return shown.dropFirst(first).prefix(most).compactMap { rows[$0].host?.name }
  }
}
