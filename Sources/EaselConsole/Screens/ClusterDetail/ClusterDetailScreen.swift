internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// One cluster: overview, nodes, workloads, volumes, etcd, backups, current operation, events, certificates and definition.
struct ClusterDetailScreen: ListTabsScreen {
  let name: String
  private var open: Tab
  private var cluster: Cluster?
  private var lines: [[Span]] = []
  private var pager = PagerState(wraps: true)
  private var nodes = NodeRow.list
  private var usage = UsagePoller()
  private var events = ObjectList<EaselModel.Event>(
    EventsScreen.columns, empty: tr("Nothing has happened yet."), identity: { "\($0.sequence)" })
  private var certificates = CertificateRow.list
  private var progress: OperationDetailScreen?
  private var backups = BackupRow.list
  private var volumes = VolumeRow.list
  private var workloads: WorkloadsTab
  private var dashboard: Dashboard

  init(_ name: String, tab: String = "overview") {
    self.name = name
    open = Tab(rawValue: tab) ?? .overview
    workloads = WorkloadsTab(name)
    dashboard = Dashboard(cluster: name)
  }

  var title: String { name }
  var tab: RootTab { .clusters }
  var keyMap: KeyMap { Self.keys }
  var drawsPanes: Bool { open == .overview }
  var footnote: String? {
    switch open {
    case .overview: dashboard.footnote
    case .events: EventsScreen.footnote(events)
    case .nodes: nodes.selected?.usageSummary
    case .workloads: workloads.footnote
    case .volumes: volumes.selected?.footnote
    default: nil
    }
  }
  var subject: Subject? {
    if open == .overview, case .host(let host)? = dashboard.selected?.place { return Subject(kind: .host, name: host) }
    guard open == .nodes, let node = nodes.selected else { return Subject(kind: .cluster, name: name) }
    return Subject(kind: .machine, name: node.machine.name)
  }
  func detail(_ surroundings: Surroundings) -> (title: String, lines: [[Span]])? {
    if open == .nodes, let node = nodes.selected, let host = node.host, let site = surroundings.site {
      return (host.name, HostPages.preview(host, site, usage: node.usage))
    }
    return open == .workloads ? workloads.detail : open == .events ? events.detail : nil
  }
  var isTyping: Bool { isFiltering }

  var list: (any FilterableList)? {
    get {
      switch open {
      case .nodes: nodes
      case .events: events
      case .certificates: certificates
      case .backups: backups
      case .volumes: volumes
      case .workloads: workloads.list
      default: nil
      }
    }
    set {
      if let changed = newValue as? ObjectList<NodeRow> { nodes = changed }
      if let changed = newValue as? ObjectList<EaselModel.Event> { events = changed }
      if let changed = newValue as? ObjectList<CertificateRow> { certificates = changed }
      if let changed = newValue as? ObjectList<BackupRow> { backups = changed }
      if let changed = newValue as? ObjectList<VolumeRow> { volumes = changed }
      if let newValue, open == .workloads { workloads.list = newValue }
    }
  }
  var tabs: (titles: [String], selected: Int)? { (shownTabs.map(\.title), shownTabs.firstIndex(of: open) ?? 0) }

  /// Without Volumes, all tabs fit into 80 columns.
  private var shownTabs: [Tab] {
    Tab.allCases.filter { $0 != .volumes || open == .volumes || cluster?.volumes.isEmpty == false }
  }

  static let keys = KeyMap("cluster", Array(bindingGroups.joined()))

  private static let bindingGroups: [[Binding]] = [
    [
      Binding("open", [.enter], tr("Open the selected one"), hint: tr("open"), group: tr("Cluster"))
    ], NodeActions.bindings,
    [
      Binding(
        "list.mark", [.space], tr("Mark, to act on several at once"), hint: tr("mark"), group: tr("Node")),
      Binding(
        "addon.logs", [.character("L")], tr("Log of the selected pod, or of an add-on"), hint: tr("logs"),
        group: tr("Cluster")),
    ], WorkloadsTab.bindings, [ClusterActions.workloads, ClusterActions.restoreVolume],
    [
      Binding("page.pager", [.character("p")], tr("Open the page in $PAGER"), group: tr("Cluster"))
    ], ObjectList<NodeRow>.markBindings.filter { $0.action != "list.mark" },
  ]

  func offers(_ action: ActionID) -> Bool {
    if action.rawValue.hasPrefix("workloads.") { return open == .workloads }
    if action == "cluster.workloads" { return open != .workloads && open != .progress }
    if open == .workloads, action == "addon.logs" || action == "open" { return workloads.pod != nil }
    if action.rawValue.hasPrefix("node.") || action == "list.mark" { return open == .nodes && nodes.selected != nil }
    if open == .overview, action == "open" { return dashboard.selected != nil }
    if action == "addon.logs" { return open == .profile && !addOns.isEmpty }
    if action == "open" {
      return list.map { $0.counts.shown > 0 } ?? (open == .progress && progress?.offers(action) == true)
    }
    return !action.rawValue.hasPrefix("list.") || list != nil
  }

  private var addOns: [String] { cluster?.status.observed?.addOns?.map(\.name) ?? [] }

  func hint(_ action: ActionID) -> String? {
    switch action {
    // The rows of findings name their own keys.
    case "open" where open == .overview: ""
    case "cluster.delete": tr("delete cluster")
    case "open" where open == .backups || open == .volumes: tr("restore")
    case "cluster.backup" where open == .backups || open == .volumes: tr("back up")
    default: nil
    }
  }

  func actsOnRow(_ action: ActionID) -> Bool {
    open == .nodes && (action == "list.mark" || action.rawValue.hasPrefix("node."))
      || open == .workloads && action == "addon.logs"
  }

  mutating func openTab(_ index: Int, _ surroundings: Surroundings) {
    guard shownTabs.indices.contains(index) else { return }
    open = shownTabs[index]
    pager = PagerState(wraps: true)
    progress = nil
  }

  var wantsTicks: Bool {
    open == .workloads || open == .progress && progress?.wantsTicks == true
      || open == .nodes && cluster?.spec.has(.hosts) == true
  }

  mutating func begin(_ surroundings: Surroundings) -> [Request] {
    if open == .workloads { return workloads.begin(surroundings) }
    if open == .progress { return progress?.begin(surroundings) ?? [] }
    guard wantsTicks else { return [] }
    let shown = usage.results.count
    let requests = usage.requests(for: nodes.sampledHosts, surroundings.environment)
    if usage.results.count != shown { refresh(surroundings) }
    return requests
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    if case .logs = reply { return progress?.receive(reply, surroundings) ?? [] }
    if case .workloads(let result) = reply { workloads.take(result) }
    guard case .usage(let result, let host) = reply else { return [] }
    usage.take(result, of: host, at: surroundings.environment.clock())
    if open == .nodes { refresh(surroundings) }
    return []
  }

  mutating func refresh(_ surroundings: Surroundings) {
    guard let site = surroundings.site else { return }
    cluster = site.cluster(name).map(site.snapshot.current)
    guard let cluster else { return }
    switch open {
    case .overview: dashboard.refresh(surroundings)
    case .etcd: lines = ClusterPages.etcd(cluster, site)
    case .profile: lines = ClusterPages.profile(cluster, site)
    case .events: events.update(site.events(about: name, kind: .cluster))
    case .certificates: certificates.update(CertificateRow.rows(cluster, site))
    case .backups: backups.update(BackupRow.rows(cluster, site))
    case .volumes: volumes.update(VolumeRow.rows(cluster, site))
    case .workloads: workloads.refresh(at: site.now)
    case .yaml: lines = Pager(text: surroundings.files.manifest(of: Record(cluster))).lines
    case .nodes: nodes.update(NodeRow.rows(cluster, site, usage: usage))
    case .progress:
      let current = cluster.status.operation ?? site.operations(on: cluster.uid).first?.name
      if progress?.name != current { progress = current.map { OperationDetailScreen($0) } }
      progress?.refresh(surroundings)
    }
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    if let isUsed = list?.handle(key) { return isUsed ? [] : nil }
    switch open {
    case .overview: return dashboard.handle(key, surroundings) ? [] : nil
    case .progress: return progress?.handle(key, surroundings)
    default:
      if key == .left, pager.left == 0 { return nil }
      return pager.handle(key) ? [] : nil
    }
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if list?.perform(action) == true { return [] }
    if open == .workloads, ["open", "addon.logs"].contains(action) || action.rawValue.hasPrefix("workloads.") {
      return workloads.perform(action)
    }
    switch action {
    case "cluster.workloads" where open == .workloads: return []
    case _ where action == "cluster.workloads" || action.rawValue.hasPrefix("workloads."):
      if open == .nodes, let node = nodes.selected { workloads.show(node: node.machine.spec.nodeName) }
      return show(.workloads, surroundings)
    case "open" where open == .overview:
      guard case .cluster(name, let tab)? = dashboard.selected?.place, let tab = Tab(rawValue: tab) else {
        return dashboard.selected?.place?.requests(surroundings) ?? []
      }
      return show(tab, surroundings)
    case "open":
      if open == .backups || open == .volumes, let cluster, let site = surroundings.site {
        if surroundings.isReadOnly { return [.say(tr("read-only"), isProblem: true)] }
        if open == .volumes { return volumes.selected?.restore(site) ?? [] }
        return backups.selected.map {
          WorkflowActions.open(.restoreCluster, on: cluster, given: ["from": $0.backup.name], site)
        } ?? []
      }
      if open == .events { return EventsScreen.operation(of: events.selected) }
      if open == .nodes { return nodes.selected?.machine.host.map { [.open(HostDetailScreen($0.name))] } ?? [] }
      if open == .certificates, let node = certificates.selected?.certificate.node {
        return hosts(of: node, surroundings).map { .open(HostDetailScreen($0)) }
      }
      if open == .progress { return progress?.perform("open", surroundings) ?? [] }
      return []
    case "list.filter", "list.sort", "list.reverse", "list.mark", "list.unmark":
      return [
        .say(list == nil ? tr("this tab is not a list") : tr("rows of this list cannot be marked"), isProblem: false)
      ]
    case "page.pager":
      return External.show(
        self.lines(surroundings).map(\.text).joined(separator: "\n"), named: "\(name).txt", surroundings)
    case "cluster.restore-volume" where open == .volumes: return perform("open", surroundings)
    case "addon.logs":
      if open == .overview, let log = dashboard.selected?.place?.log { return [.open(log)] }
      let addOns = addOns
      if addOns.isEmpty { return [.say(tr("\(name) has reported no add-ons yet"), isProblem: false)] }
      if addOns.count == 1 { return [.open(AddOnLogScreen(addOns[0], of: name))] }
      let items = addOns.enumerated().map { index, addOn in
        Menu.Item(
          ActionID(rawValue: "addon:\(addOn)"), addOn, key: index < 9 ? .character(Character("\(index + 1)")) : nil)
      }
      return [.menu(Menu(tr("Log of"), items))]
    case _ where action.rawValue.hasPrefix("addon:"):
      return [.open(AddOnLogScreen(String(action.rawValue.dropFirst(6)), of: name))]
    case "node.cordon", "node.uncordon", "node.drain", "node.remove", "node.replace": return node(action, surroundings)
    default: return ClusterActions.requests(action, cluster: cluster, surroundings)
    }
  }

  private mutating func show(_ tab: Tab, _ surroundings: Surroundings) -> [Request] {
    open = tab
    refresh(surroundings)
    return begin(surroundings) + [.effect(.startTimer("tick", after: .milliseconds(500)))]
  }

  private func hosts(of node: String, _ surroundings: Surroundings) -> [String] {
    let machines = cluster.map { surroundings.site?.machines(of: $0) ?? [] } ?? []
    return machines.filter { $0.spec.nodeName == node }.compactMap(\.host?.name)
  }

  private func node(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    guard open == .nodes, nodes.selected != nil else {
      let place =
        surroundings.environment.isLinear ? tr("go to nodes first") : tr("open the Nodes tab with Tab, and select one")
      return [.say(place, isProblem: false)]
    }
    return NodeActions.requests(action, machines: nodes.chosen.map(\.machine), surroundings)
  }

  private func schedule(_ surroundings: Surroundings) -> String {
    tr("Backups are taken \(surroundings.site.map(BackupRow.schedule) ?? ""). The actions (a) change that.")
  }

  mutating func paste(_ text: String) { list?.filter.paste(text) }

  mutating func handle(_ mouse: Mouse, _ surroundings: Surroundings) -> [Request] {
    if let isOpened = open == .overview ? dashboard.click(mouse, surroundings) : list?.click(mouse) {
      return isOpened ? perform("open", surroundings) : []
    }
    return scroll(mouse, surroundings)
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    guard cluster != nil else {
      _ = canvas.part(canvas.bounds.inset(horizontal: 2)).paragraph(tr("Cluster \(name) no longer exists."), .muted)
      return
    }
    switch open {
    case .nodes, .events, .certificates, .volumes: list?.draw(on: canvas)
    case .overview: dashboard.draw(on: canvas, surroundings)
    case .workloads: workloads.draw(on: canvas)
    case .backups:
      canvas.text(schedule(surroundings), x: 1, .muted)
      backups.draw(on: canvas.part(Rect(y: 1, width: canvas.width, height: canvas.height - 1)))
    case .progress:
      if progress == nil {
        _ = canvas.part(canvas.bounds.inset(horizontal: 2)).paragraph(tr("Nothing has been changed here yet."), .muted)
      }
      progress?.draw(on: canvas, surroundings)
    default: Pager(lines).draw(&pager, on: canvas.part(Rect(x: 1, width: canvas.width - 1, height: canvas.height)))
    }
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    switch open {
    case .nodes, .events, .certificates, .volumes: return list?.lines() ?? []
    case .overview: return dashboard.lines(surroundings)
    case .workloads: return workloads.lines
    case .backups: return [PlainLine(schedule(surroundings))] + backups.lines()
    case .progress: return progress?.lines(surroundings) ?? [PlainLine(tr("Nothing has been changed here yet."))]
    default: return lines.map { PlainLine($0.plainText) }
    }
  }
}
