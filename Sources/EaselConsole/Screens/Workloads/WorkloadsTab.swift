internal import EaselEngine
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// The pods, the warning events and the claims of a cluster, one list at a time.
struct WorkloadsTab {
  private enum View: CaseIterable { case pods, warnings, claims }
  private typealias Row<Value> = (value: Value, now: Timestamp)

  private let cluster: String
  private var view = View.pods
  private var poller = WorkloadPoller()
  private var pods = ObjectList<Row<Pod>>(
    [
      ListColumn(Column("namespace", tr("NAMESPACE"), min: 9, ideal: 14, flex: 1)) { TableCell($0.value.namespace) },
      ListColumn(Column("name", tr("NAME"), min: 16, ideal: 30, flex: 3, truncate: .middle)) {
        TableCell($0.value.name)
      },
      ListColumn(Column("ready", tr("READY"), min: 5, ideal: 5, drop: 2)) { TableCell($0.value.readiness) },
      ListColumn(Column("status", tr("STATUS"), min: 16, ideal: 17)) {
        TableCell($0.value.status, $0.value.style(at: $0.now))
      },
      ListColumn(
        Column("restarts", tr("RESTARTS"), min: 8, ideal: 8, align: .right, drop: 1),
        key: { .number(-Double($0.value.restarts)) }
      ) {
        TableCell("\($0.value.restarts)", $0.value.restarts > 0 ? .plain : .muted)
      },
      ListColumn(Column("node", tr("NODE"), min: 7, ideal: 12, flex: 1, drop: 3)) { TableCell($0.value.node, .muted) },
      ListColumn(
        Column("age", tr("AGE"), min: 6, ideal: 6, align: .right, drop: 4),
        key: { .number(-Double($0.value.createdAt.milliseconds)) }
      ) {
        TableCell(Words.age($0.value.createdAt, at: $0.now), .muted)
      },
    ], empty: tr("The cluster has no pods."), identity: \.value.id)
  private var warnings = ObjectList<Row<Workloads.Warning>>(
    [
      ListColumn(
        Column("age", tr("AGE"), min: 6, ideal: 6, align: .right),
        key: { .number(-Double($0.value.lastAt.milliseconds)) }
      ) {
        TableCell(Words.age($0.value.lastAt, at: $0.now), .muted)
      },
      ListColumn(Column("namespace", tr("NAMESPACE"), min: 9, ideal: 12, drop: 2)) { TableCell($0.value.namespace) },
      ListColumn(Column("object", tr("OBJECT"), min: 12, ideal: 24, flex: 1, truncate: .middle)) {
        TableCell("\($0.value.kind.lowercased())/\($0.value.name)")
      },
      ListColumn(Column("reason", tr("REASON"), min: 10, ideal: 16, drop: 1)) { TableCell($0.value.reason, .warning) },
      ListColumn(
        Column("count", tr("COUNT"), min: 5, ideal: 5, align: .right, drop: 3),
        key: { .number(-Double($0.value.count)) }
      ) { TableCell("\($0.value.count)") },
      ListColumn(Column("message", tr("MESSAGE"), min: 20, ideal: 40, flex: 3)) { TableCell($0.value.message) },
    ], empty: tr("Kubernetes has no warning events."),
    identity: { [$0.value.namespace, $0.value.name, $0.value.message].joined(separator: "/") })
  private var claims = ObjectList<Workloads.Claim>(
    [
      ListColumn(Column("namespace", tr("NAMESPACE"), min: 9, ideal: 14, flex: 1)) { TableCell($0.namespace) },
      ListColumn(Column("name", tr("NAME"), min: 16, ideal: 24, flex: 2, truncate: .middle)) { TableCell($0.name) },
      ListColumn(Column("status", tr("STATUS"), min: 7, ideal: 8)) {
        TableCell($0.status, $0.status == "Bound" ? .ok : .warning)
      },
      ListColumn(Column("size", tr("SIZE"), min: 6, ideal: 7, align: .right)) { TableCell($0.size) },
      ListColumn(Column("class", tr("CLASS"), min: 8, ideal: 14, flex: 1, drop: 1)) {
        TableCell($0.storageClass, .muted)
      },
    ], empty: tr("The cluster has no PersistentVolumeClaims."), identity: { "\($0.namespace)/\($0.name)" })
  private var now = Timestamp.zero
  private var serial = 0

  init(_ cluster: String) { self.cluster = cluster }

  static let bindings = [
    Binding(
      "workloads.view", [.character("v")], tr("Show pods, warning events or claims"), hint: tr("pods/warnings/claims"),
      group: tr("Workloads")),
    Binding(
      "workloads.namespace", [.character("#")], tr("Show one namespace"), hint: tr("namespace"), group: tr("Workloads")),
    Binding("workloads.node", [], tr("Show the pods of one node"), group: tr("Workloads")),
  ]

  var list: any FilterableList {
    get {
      switch view {
      case .pods: pods
      case .warnings: warnings
      case .claims: claims
      }
    }
    set {
      if let changed = newValue as? ObjectList<Row<Pod>> { pods = changed }
      if let changed = newValue as? ObjectList<Row<Workloads.Warning>> { warnings = changed }
      if let changed = newValue as? ObjectList<Workloads.Claim> { claims = changed }
    }
  }

  /// The selected pod, or the one that the selected warning is about.
  var pod: Pod? {
    guard view == .warnings, let warning = warnings.selected?.value else {
      return view == .pods ? pods.selected?.value : nil
    }
    return poller.workloads?.pods.first(where: warning.isAbout)
  }

  var footnote: String? {
    view == .warnings
      ? warnings.selected?.value.message : pod.flatMap { $0.isFailing(at: now) && !$0.reason.isEmpty ? $0.reason : nil }
  }
  var detail: (title: String, lines: [[Span]])? {
    view == .pods ? pod.map { ($0.id, $0.page(in: poller.workloads, at: now)) } : list.detail
  }

  mutating func begin(_ surroundings: Surroundings) -> [Request] { poller.requests(for: cluster, surroundings) }

  mutating func take(_ result: Result<Workloads, EaselError>) {
    poller.take(result)
    serial += 1
    refresh(at: now)
  }

  mutating func refresh(at now: Timestamp) {
    self.now = now
    guard let workloads = poller.workloads else { return }
    pods.update(workloads.pods.lazy.map { ($0, now) }, serial: serial)
    warnings.update(workloads.warnings.lazy.map { ($0, now) }, serial: serial)
    claims.update(workloads.claims, serial: serial)
  }

  mutating func show(node: String) {
    view = .pods
    pods.narrow(node.prefixed("node:="))
  }

  mutating func perform(_ action: ActionID) -> [Request] {
    let all = poller.workloads?.pods ?? []
    func menu(_ title: String, _ column: String, _ values: [String]) -> [Request] {
      let names = Set(values).subtracting([""]).sorted(by: NaturalOrder.precedes)
      return [
        .menu(
          Menu(
            title,
            ([""] + names).map {
              Menu.Item(ActionID(rawValue: "workloads.\(column)=\($0)"), $0.isEmpty ? tr("all") : $0)
            }))
      ]
    }
    let words = action.rawValue.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
    switch (words[0], words.dropFirst().first) {
    case ("workloads.view", _): view = view == .pods ? .warnings : view == .warnings ? .claims : .pods
    case ("workloads.namespace", nil):
      return menu(
        tr("Namespace"), "namespace", all.map(\.namespace) + (poller.workloads?.claims ?? []).map(\.namespace))
    case ("workloads.node", nil): return menu(tr("Node"), "node", all.map(\.node))
    case ("workloads.node", let name?): show(node: name)
    case ("workloads.namespace", let name?):
      let filter = name.prefixed("namespace:=")
      pods.narrow(filter)
      warnings.narrow(filter)
      claims.narrow(filter)
    default:
      guard let pod else { return [.say(tr("no pod is selected"), isProblem: false)] }
      return [action == "open" ? .open(PodScreen(pod, of: cluster)) : .open(PodLogScreen(pod, of: cluster))]
    }
    return []
  }

  private var head: [Span] {
    guard let workloads = poller.workloads else {
      return [
        poller.problem.map { Span(tr("The pods of \(cluster) cannot be listed: \($0)"), .warning) }
          ?? Span(tr("Asking \(cluster) ..."), .muted)
      ]
    }
    let failing = workloads.pods.prefix { $0.isFailing(at: now) }.count
    let titles = [
      tr("Pods \(workloads.pods.count)") + (failing > 0 ? tr(", \(failing) failing") : ""),
      tr("Warnings \(workloads.warnings.count)"), tr("Claims \(workloads.claims.count)"),
    ]
    return zip(View.allCases, titles).map { $0 == view ? Span("[\($1)] ", .heading) : Span(" \($1)  ", .muted) }
      + (poller.problem.map { [Span(tr("old: \($0)"), .stale)] } ?? [])
  }

  mutating func draw(on canvas: Canvas) {
    guard poller.workloads != nil else {
      canvas.part(canvas.bounds.inset(horizontal: 1)).paragraph(head[0].text, head[0].style)
      return
    }
    canvas.spans(head, x: 1)
    list.draw(on: canvas.part(Rect(y: 1, width: canvas.width, height: canvas.height - 1)))
  }

  var lines: [PlainLine] { [PlainLine(head.plainText.trimmed)] + (poller.workloads == nil ? [] : list.lines()) }
}
