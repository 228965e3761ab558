internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// One cluster: overview, nodes, etcd, current operation, events, certificates and definition.
struct ClusterDetailScreen: ListTabsScreen {
  enum Tab: String, CaseIterable { case overview, nodes, etcd, profile, progress, events, certificates, yaml }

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

  init(_ name: String, tab: String = "overview") {
    self.name = name
    open = Tab(rawValue: tab) ?? .overview
  }

  var title: String { name }
  var tab: RootTab { .clusters }
  var keyMap: KeyMap { Self.keys }
  var footnote: String? {
    open == .events ? EventsScreen.footnote(events) : open == .nodes ? nodes.selected?.usageSummary : nil
  }
  var isTyping: Bool { isFiltering }

  var list: (any FilterableList)? {
    get {
      switch open {
      case .nodes: nodes
      case .events: events
      case .certificates: certificates
      default: nil
      }
    }
    set {
      if let changed = newValue as? ObjectList<NodeRow> { nodes = changed }
      if let changed = newValue as? ObjectList<EaselModel.Event> { events = changed }
      if let changed = newValue as? ObjectList<CertificateRow> { certificates = changed }
    }
  }
  var tabs: (titles: [String], selected: Int)? {
    (
      [tr("Overview"), tr("Nodes"), "etcd", tr("Profile"), tr("Progress"), tr("Events"), tr("Certs"), tr("YAML")],
      Tab.allCases.firstIndex(of: open) ?? 0
    )
  }

  private static let workflowBindings: [Binding] = WorkflowActions.all.map(\.binding)

  static let keys = KeyMap(
    "cluster",
    [
      Binding("open", [.enter], tr("Open the selected one"), hint: tr("open"), group: tr("Cluster")),
      // These come first so that they are hinted on their tab.
      Binding(
        "node.cordon", [.character("x")], tr("Cordon or uncordon the selected or marked nodes"), hint: tr("cordon"),
        group: tr("Node"), changes: true),
      Binding(
        "node.drain", [.character("d")], tr("Drain the selected or marked nodes"), hint: tr("drain"),
        group: tr("Node"), changes: true),
      Binding(
        "node.remove", [.character("R")], tr("Remove the selected machine; in controller mode, replace it"),
        hint: tr("remove"), group: tr("Node"), changes: true),
      Binding(
        "node.replace", [.character("W")], tr("Replace the selected machine by a new one"), hint: tr("replace"),
        group: tr("Node"), changes: true),
      Binding(
        "list.mark", [.space], tr("Mark, to act on several at once"), hint: tr("mark"), group: tr("Node")),
      Binding("addon.logs", [.character("L")], tr("Live logs of an add-on"), hint: tr("logs"), group: tr("Cluster")),
      ClusterActions.diagnose,
    ] + ClusterActions.changes + workflowBindings + [
      Binding(
        "cluster.export", [.character("X")], tr("Export a backup for etcd's own tools"), group: tr("Cluster"),
        changes: true),
      Binding(
        "cluster.pause", [.character("Z")], tr("Pause or resume Cluster API's work on its machines"),
        group: tr("Cluster"), changes: true),
      Binding(
        "cluster.kubeconfig", [.character("I")], tr("Import a new kubeconfig for the site"), group: tr("Cluster"),
        changes: true),
      Binding("cluster.personal-kubeconfig", [.character("H")], tr("Save a personal kubeconfig"), group: tr("Cluster")),
      Binding("cluster.objects", [.character("O")], tr("Its Cluster API objects"), group: tr("Cluster")),
      Binding(
        "cluster.operation", [.character("o")], tr("Its latest operation"), hint: tr("operation"),
        group: tr("Cluster")),
      Binding(
        "cluster.menu", [.character("a")], tr("All actions on the cluster or the selected node"), hint: tr("actions"),
        group: tr("Cluster")),
      Binding(
        "operation.retry", [.character("r")], tr("Retry the operation that stopped"), group: tr("Cluster"),
        changes: true),
      Binding(
        "operation.abort", [.character("A")], tr("Abort the running operation"), group: tr("Cluster"), changes: true),
      Binding(
        "operation.engine", [.character("E")], tr("Start an engine if none is running"), hint: tr("start engine"),
        group: tr("Cluster"), changes: true),
      Binding(
        "cluster.edit", [.character("e")], tr("Edit its definition in $EDITOR"), group: tr("Cluster"), changes: true),
      Binding("cluster.compare", [.character("=")], tr("Compare with the previous definition"), group: tr("Cluster")),
      Binding("page.pager", [.character("p")], tr("Open the page in $PAGER"), group: tr("Cluster")),
    ] + ObjectList<NodeRow>.markBindings.filter { $0.action != "list.mark" })

  func offers(_ action: ActionID) -> Bool {
    if action == "node.replace", replaces { return false }
    if action == "cluster.diagnose", open == .progress { return false }
    if action.rawValue.hasPrefix("node.") || action == "list.mark" { return open == .nodes && nodes.selected != nil }
    if action == "addon.logs" { return open == .profile && !addOns.isEmpty }
    if action == "open" {
      return list.map { $0.counts.shown > 0 } ?? (open == .progress && progress?.offers(action) == true)
    }
    if action.rawValue.hasPrefix("list.") { return list != nil }
    if action == "operation.engine" { return open == .progress && progress?.offers(action) == true }
    if action.rawValue.hasPrefix("operation.") { return cluster?.status.operation != nil }
    return !action.rawValue.hasPrefix("cluster.") || ClusterActions.offers(action, cluster)
  }

  private var addOns: [String] { cluster?.status.observed?.addOns?.map(\.name) ?? [] }

  func hint(_ action: ActionID) -> String? {
    switch action {
    case "node.cordon" where undoesCordon: tr("uncordon")
    case "node.remove" where replaces: tr("replace")
    default: nil
    }
  }

  /// All selected nodes are cordoned.
  private var undoesCordon: Bool { nodes.chosen.allSatisfy { $0.node?.cordoned == true } }

  func actsOnRow(_ action: ActionID) -> Bool {
    open == .nodes && (action == "list.mark" || action == "cluster.menu" || action.rawValue.hasPrefix("node."))
  }

  mutating func openTab(_ index: Int, _ surroundings: Surroundings) {
    guard Tab.allCases.indices.contains(index) else { return }
    open = Tab.allCases[index]
    pager = PagerState(wraps: true)
    progress = nil
  }

  var wantsTicks: Bool { open == .nodes && cluster?.spec.has(.hosts) == true }

  mutating func begin(_ surroundings: Surroundings) -> [Request] {
    guard wantsTicks else { return [] }
    let shown = usage.results.count
    let requests = usage.requests(for: nodes.sampledHosts, surroundings.environment)
    if usage.results.count != shown { refresh(surroundings) }
    return requests
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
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
    case .overview: lines = ClusterPages.overview(cluster, site)
    case .etcd: lines = ClusterPages.etcd(cluster, site)
    case .profile: lines = ClusterPages.profile(cluster, site)
    case .events: events.update(site.events(about: name, kind: .cluster))
    case .certificates: certificates.update(CertificateRow.rows(cluster, site))
    case .yaml: lines = Pager(text: surroundings.files.manifest(of: Record(cluster))).lines
    case .nodes: nodes.update(NodeRow.rows(cluster, site, usage: usage))
    case .progress:
      let current = cluster.status.operation ?? site.operations(on: cluster.uid).first?.name
      if progress?.name != current { progress = current.map { OperationDetailScreen($0) } }
      progress?.refresh(surroundings)
    }
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    switch open {
    case .nodes: return nodes.handle(key) ? [] : nil
    case .events: return events.handle(key) ? [] : nil
    case .certificates: return certificates.handle(key) ? [] : nil
    case .progress: return progress?.handle(key, surroundings)
    default:
      if key == .left, pager.left == 0 { return nil }
      return pager.handle(key) ? [] : nil
    }
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if list?.perform(action) == true { return [] }
    switch action {
    case "open":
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
    case "operation.retry", "operation.abort", "operation.engine":
      guard let operation = cluster?.status.operation.flatMap({ surroundings.site?.operation($0) }) else {
        return [.say(tr("no operation is changing \(name)"), isProblem: false)]
      }
      return OperationActions.requests(action, operation: operation, line: nil, surroundings)
    case "cluster.menu": return menu(surroundings)
    case "addon.logs":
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
    case "node.cordon", "node.drain", "node.remove", "node.replace": return node(action, surroundings)
    default: return ClusterActions.requests(action, cluster: cluster, surroundings)
    }
  }

  private func hosts(of node: String, _ surroundings: Surroundings) -> [String] {
    let machines = cluster.map { surroundings.site?.machines(of: $0) ?? [] } ?? []
    return machines.filter { $0.spec.nodeName == node }.compactMap(\.host?.name)
  }

  private func node(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    guard open == .nodes, let row = nodes.selected else {
      let place =
        surroundings.environment.isLinear ? tr("go to nodes first") : tr("open the Nodes tab (2) and select one")
      return [.say(place, isProblem: false)]
    }
    guard let cluster, let site = surroundings.site else { return [] }
    if action == "node.remove" || action == "node.replace" {
      if nodes.chosen.count > 1 {
        return [.say(tr("machines are removed one at a time; for several, scale the cluster"), isProblem: true)]
      }
      let machine = nodes.chosen[0].machine
      return replaces || action == "node.replace"
        ? ReplaceMachinePage.open(machine, of: cluster, site) : [.open(RemoveMachinePage.page(machine, of: name))]
    }
    if let missing = missing(.drainMachine) { return [.say(missing, isProblem: true)] }
    if !cluster.spec.has(.hosts) { return ownNode(action, cluster, site) }
    let hosts = nodes.chosen.compactMap(\.host)
    if hosts.isEmpty {
      return [.say(tr("the host of \(row.machine.name) is no longer part of this site"), isProblem: true)]
    }
    return HostActions.requests(
      action == "node.drain" ? "host.drain" : undoesCordon ? "host.uncordon" : "host.cordon", hosts: hosts,
      surroundings)
  }

  /// The same for a machine that is none of the site's hosts.
  private func ownNode(_ action: ActionID, _ cluster: Cluster, _ site: SiteView) -> [Request] {
    guard nodes.chosen.count == 1, let machine = nodes.chosen.first?.machine.name else {
      return [.say(tr("in controller mode, nodes are cordoned and drained one at a time"), isProblem: true)]
    }
    let verb: Operation.Verb = action == "node.drain" ? .drainMachine : undoesCordon ? .uncordonMachine : .cordonMachine
    return WorkflowActions.open(verb, on: cluster, machine: machine, site)
  }

  /// Cluster API creates another machine for each that is deleted.
  private var replaces: Bool { cluster?.spec.has(.clusterAPI) ?? false }

  /// Why the cluster cannot do something in its mode; nil if it can.
  private func missing(_ verb: Operation.Verb) -> String? {
    guard let cluster, !WorkflowIndex.has(verb, for: cluster) else { return nil }
    return tr("not yet in \(Words.word(cluster.spec.mode)) mode")
  }

  private func menu(_ surroundings: Surroundings) -> [Request] {
    let busy = cluster?.status.operation.map { tr("\($0) is running") }
    let locked = surroundings.isReadOnly ? tr("read-only") : nil
    let chosen = open == .nodes ? nodes.chosen : []
    var items = [
      Menu.Item("cluster.scale", tr("Scale ..."), key: .character("+"), disabledReason: locked ?? busy),
      Menu.Item("cluster.upgrade", tr("Upgrade Kubernetes ..."), key: .character("u"), disabledReason: locked ?? busy),
      Menu.Item(
        "cluster.change-profile", tr("Upgrade the profile ..."), key: .character("P"),
        disabledReason: locked ?? busy ?? missing(.changeProfile)),
      Menu.Item("cluster.edit", tr("Edit the definition ..."), key: .character("e"), disabledReason: locked ?? busy),
      Menu.Item("cluster.compare", tr("Compare with the previous definition"), key: .character("=")),
      Menu.Item("cluster.operation", tr("Latest operation"), key: .character("o")),
      Menu.Item("cluster.diagnose", tr("Diagnose"), key: .character("i")),
      Menu.Item("cluster.personal-kubeconfig", tr("Save a personal kubeconfig ..."), key: .character("H")),
    ]
    items += WorkflowActions.all.map { entry in
      Menu.Item(
        entry.binding.action, "\(entry.binding.help) ...", key: entry.binding.keys.first,
        disabledReason: locked ?? (WorkflowActions.supersedes(entry.verb) ? nil : busy) ?? missing(entry.verb))
    }
    if let cluster, cluster.spec.has(.clusterAPI) {
      items += [
        Menu.Item("cluster.objects", tr("Cluster API objects"), key: .character("O")),
        Menu.Item("cluster.kubeconfig", tr("Import a kubeconfig ..."), key: .character("I"), disabledReason: locked),
        Menu.Item(
          "cluster.pause", cluster.isPaused ? tr("Resume ...") : tr("Pause ..."), key: .character("Z"),
          disabledReason: locked ?? busy),
      ]
    }
    items.append(
      Menu.Item(
        "cluster.export", tr("Export a backup ..."), key: .character("X"),
        disabledReason: locked ?? missing(.backupCluster)))
    items.append(Menu.Item("cluster.delete", tr("Delete ..."), key: .character("D"), disabledReason: locked ?? busy))
    guard let first = chosen.first else { return [.menu(Menu(tr("Actions on \(name)"), items))] }
    let isOne = chosen.count == 1
    let which = isOne ? first.machine.spec.nodeName : tr("\(chosen.count) nodes")
    items += [
      Menu.Item(
        "node.cordon", undoesCordon ? tr("Uncordon \(which) ...") : tr("Cordon \(which) ..."), key: .character("x"),
        disabledReason: locked ?? missing(.cordonMachine)),
      Menu.Item(
        "node.drain", tr("Drain \(which) ..."), key: .character("d"), disabledReason: locked ?? missing(.drainMachine)),
      Menu.Item(
        "node.remove",
        replaces
          ? tr("Replace machine ...")
          : isOne ? tr("Remove machine \(first.machine.name) ...") : tr("Remove machine ..."),
        key: .character("R"), disabledReason: locked ?? busy ?? (isOne ? nil : tr("one at a time"))),
    ]
    if !replaces {
      items.append(
        Menu.Item(
          "node.replace", tr("Replace machine ..."), key: .character("W"),
          disabledReason: locked ?? busy ?? (isOne ? nil : tr("one at a time"))))
    }
    return [.menu(Menu(tr("Actions on \(name) and \(which)"), items))]
  }

  mutating func paste(_ text: String) { list?.filter.paste(text) }

  mutating func handle(_ mouse: Mouse, _ surroundings: Surroundings) -> [Request] {
    if open == .nodes { return nodes.handle(mouse) == nil ? [] : perform("open", surroundings) }
    if open == .events { return events.handle(mouse) == nil ? [] : perform("open", surroundings) }
    if open == .certificates { return certificates.handle(mouse) == nil ? [] : perform("open", surroundings) }
    return scroll(mouse, surroundings)
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    guard cluster != nil else {
      _ = canvas.part(canvas.bounds.inset(horizontal: 2)).paragraph(tr("Cluster \(name) no longer exists."), .muted)
      return
    }
    switch open {
    case .nodes: nodes.draw(on: canvas)
    case .events: events.draw(on: canvas)
    case .certificates: certificates.draw(on: canvas)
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
    case .nodes: return nodes.lines()
    case .events: return events.lines()
    case .certificates: return certificates.lines()
    case .progress: return progress?.lines(surroundings) ?? [PlainLine(tr("Nothing has been changed here yet."))]
    default: return lines.map { PlainLine($0.plainText) }
    }
  }
}
