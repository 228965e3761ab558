internal import EaselAgentProtocol
internal import EaselModel
internal import EaselPlans
internal import EaselSiteAPI
internal import EaselTerminal

/// One host: live usage, conditions, inventory, units with live logs, tasks and definition.
struct HostDetailScreen: ListTabsScreen {
  enum Tab: String, CaseIterable { case overview, hardware, network, units, logs, tasks, events, yaml }

  struct TaskRow {
    var task: DurableTask
    var now: Timestamp

    var lastWord: String { task.status.failure?.message ?? task.status.progress?.line ?? "" }

    /// The duration of the task; nil before it starts.
    var seconds: Double? {
      task.status.startedAt.map { (task.status.finishedAt ?? now).seconds(since: $0) }
    }
  }

  let name: String
  private var open = Tab.overview
  private var host: Host?
  private var lines: [[Span]] = []
  private var pager = PagerState(wraps: true)
  private var panes: HostPanes?
  private var units = UnitList()
  private var log: UnitLog?
  /// Whether the log was opened from the list of units, to return there.
  private var cameFromUnits = false
  /// The unit to open when the list of units arrives.
  private var wantedUnit: String?
  private var polling = Polling()
  private var usage = UsagePoller()
  private var network: Result<[NetworkCheck], EaselError>?
  private var now = Timestamp.zero
  private var tasks = ObjectList<TaskRow>(
    Self.taskColumns, empty: tr("No recent tasks on this host."), identity: { $0.task.name })

  private var events = ObjectList<EaselModel.Event>(
    EventsScreen.columns, empty: tr("Nothing has happened yet."), identity: { "\($0.sequence)" })

  init(_ name: String, tab: Tab = .overview, unit: String? = nil) {
    self.name = name
    open = tab
    wantedUnit = unit
  }

  var title: String { name }
  var tab: RootTab { .hosts }
  var drawsPanes: Bool { open == .overview }
  var keyMap: KeyMap { open == .logs ? Self.logKeys : Self.keys }
  var tabs: (titles: [String], selected: Int)? {
    (
      [tr("Overview"), tr("Hardware"), tr("Network"), tr("Units"), tr("Logs"), tr("Tasks"), tr("Events"), tr("YAML")],
      Tab.allCases.firstIndex(of: open) ?? 0
    )
  }
  var isTyping: Bool { isFiltering || open == .logs && log?.filter.isEditing ?? false }

  var list: (any FilterableList)? {
    get {
      switch open {
      case .tasks: tasks
      case .events: events
      case .units: units.answeredAt == nil ? nil : units.list
      default: nil
      }
    }
    set {
      if let changed = newValue as? ObjectList<EaselModel.Event> { events = changed }
      if let changed = newValue as? ObjectList<TaskRow> { tasks = changed }
      if let changed = newValue as? ObjectList<UnitList.Row> { units.list = changed }
    }
  }
  var footnote: String? {
    switch open {
    case .units: units.list.selected.map { tr("\($0.unit.title). Enter reads its log.") }
    case .events: EventsScreen.footnote(events)
    case .tasks: tasks.selected.map { $0.task.title + $0.lastWord.prefixed(": ") }
    default: nil
    }
  }
  var wantsTicks: Bool { open == .overview && host != nil || open == .units || open == .logs || open == .network }
  var subject: Subject? { Subject(kind: .host, name: name) }

  static let keys = KeyMap("host", [HostActions.logs, HostActions.check] + ObjectList<TaskRow>.bindings)

  static let logKeys = KeyMap(
    "unit-log",
    [Binding("unit.choose", [.character("L")], tr("Choose another unit"), hint: tr("unit"), group: tr("Log"))]
      + UnitLog.bindings + [HostActions.check])

  static let taskColumns: [ListColumn<TaskRow>] = [
    ListColumn(Column("step", tr("STEP"), min: 20, ideal: 32, flex: 2)) { TableCell($0.task.title) },
    ListColumn(Column("state", tr("STATE"), min: 9, ideal: 9)) { row in
      let state = row.task.status.state
      return TableCell(Words.word(state), state == .failed ? .critical : state == .succeeded ? .ok : .info)
    },
    ListColumn(Column("operation", tr("OPERATION"), min: 13, ideal: 20, flex: 1, drop: 2)) {
      TableCell($0.task.causeName)
    },
    ListColumn(
      Column("try", tr("TRY"), min: 3, ideal: 3, align: .right, drop: 3),
      key: { .number(Double($0.task.spec.attempt)) }
    ) {
      TableCell("\($0.task.spec.attempt)")
    },
    ListColumn(
      Column("took", tr("TOOK"), min: 6, ideal: 6, align: .right, drop: 4), key: { .number($0.seconds ?? -1) }
    ) { row in
      TableCell(row.seconds.map(Words.duration) ?? "-")
    },
    ListColumn(Column("line", tr("LAST LINE"), min: 8, ideal: 20, flex: 2, drop: 5)) { row in
      TableCell(row.lastWord, .muted)
    },
  ]

  func offers(_ action: ActionID) -> Bool {
    if action.rawValue.hasPrefix("log.") { return log != nil }
    if action.rawValue.hasPrefix("list.") { return list != nil }
    return action != "unit.choose" || !units.units.isEmpty
  }

  /// The page has room for more hints than the list.
  func hint(_ action: ActionID) -> String? {
    switch action {
    case "host.drain": tr("drain")
    case "host.shutdown": HostActions.hint(action, host) ?? tr("power")
    case "host.cluster": tr("cluster")
    default: nil
    }
  }

  mutating func openTab(_ index: Int, _ surroundings: Surroundings) {
    guard Tab.allCases.indices.contains(index) else { return }
    open = Tab.allCases[index]
    cameFromUnits = false
    pager = PagerState(wraps: true)
    polling.hurry()
  }

  mutating func refresh(_ surroundings: Surroundings) {
    guard let site = surroundings.site else { return }
    host = site.host(name).map(site.snapshot.current)
    now = site.now
    guard let host else { return }
    switch open {
    case .overview:
      lines = HostPages.overview(host, site, usage: usage.results[name])
      panes = HostPanes(host, site)
    case .network: lines = NetworkPage.lines(network, host: name)
    case .hardware: lines = HostPages.hardware(host, site)
    case .events: events.update(site.events(about: name, kind: .host))
    case .yaml: lines = Pager(text: surroundings.files.manifest(of: Record(host))).lines
    case .units: units.refresh(at: now)
    case .logs: break
    case .tasks: tasks.update(site.tasks(on: host).map { TaskRow(task: $0, now: site.now) })
    }
  }

  // Requests to the host

  /// Units every 3 seconds, a log every second; less often if the host does not respond.
  mutating func begin(_ surroundings: Surroundings) -> [Request] {
    if open == .overview {
      defer { refresh(surroundings) }
      return usage.requests(for: host == nil ? [] : [name], surroundings.environment)
    }
    guard wantsTicks, host != nil, polling.isDue() else { return [] }

    if open == .network { return [.send(CheckNetwork(host: name), then: Reply.network)] }
    if open == .logs, let log {
      // By its name, a container's log continues after a restart; its file does not.
      let unit = log.unit.state == "container" ? log.unit.shortName : log.unit.name
      return [log.request { GetUnitLog(unit: unit, host: name, cursor: $0, lines: $1) }]
    }
    return [.send(ListUnits(host: name), then: Reply.units)]
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    switch reply {
    case .usage(let result, let host):
      usage.take(result, of: host, at: surroundings.environment.clock())
      if open == .overview { refresh(surroundings) }
      return []
    case .network(let result):
      network = result
      polling.end(pause: open == .network ? 20 : 0)
      refresh(surroundings)
      return []
    case .units(let result):
      units.take(result, at: now)
      polling.end(pause: units.problem == nil ? 6 : 10)
      guard open == .logs, log == nil, units.problem == nil else { return [] }
      let wanted = wantedUnit.flatMap { name in units.units.first { $0.name == name || $0.shortName == name } }
      guard let unit = wanted ?? units.first else { return [] }
      return read(unit, surroundings)
    case .unitLog(let result, let unit):
      polling.end(pause: 0)
      guard log?.unit.name == unit else { return begin(surroundings) }
      log?.take(result, host: name, at: now)
      // Without a cursor, the whole log would be read again.
      polling.end(pause: log?.lost != nil ? 4 : log?.cursor == nil ? .max : 1)
      return []
    default: return []
    }
  }

  private mutating func read(_ unit: HostUnit, _ surroundings: Surroundings) -> [Request] {
    open = .logs
    log = UnitLog(unit)
    polling.hurry()
    return begin(surroundings)
  }

  // Keys

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    switch open {
    case .tasks: return tasks.handle(key) ? [] : nil
    case .events: return events.handle(key) ? [] : nil
    case .units: return units.list.handle(key) ? [] : nil
    case .logs:
      guard log != nil else { return nil }
      if log?.type(key) == true { return [] }
      if key == .left, log?.pager.left == 0 { return nil }
      return log?.pager.handle(key) == true ? [] : nil
    default:
      if key == .left, pager.left == 0 { return nil }
      return pager.handle(key) ? [] : nil
    }
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if list?.perform(action) == true { return [] }
    switch action {
    case "list.filter", "list.sort", "list.reverse": return [.say(tr("this tab is not a list"), isProblem: false)]
    case "open":
      if open == .units, let row = units.list.selected {
        cameFromUnits = true
        return read(row.unit, surroundings)
      }
      if open == .events { return EventsScreen.operation(of: events.selected) }
      guard open == .tasks, let row = tasks.selected else { return [] }
      return [.open(LogScreen(task: row.task.name, title: "\(name): \(row.task.title)"))]
    case "host.logs", "host.check":
      openTab(Tab.allCases.firstIndex(of: action == "host.logs" ? .logs : .network) ?? 0, surroundings)
      refresh(surroundings)
      return begin(surroundings) + [.effect(.startTimer("tick", after: .milliseconds(500)))]
    case "unit.choose":
      if units.units.isEmpty { return [.say(tr("\(name) has not reported its units"), isProblem: true)] }
      let items = units.units.enumerated().map { index, unit in
        Menu.Item(ActionID(rawValue: "unit:\(unit.name)"), "\(unit.shortName)  \(unit.state)", key: Self.digit(index))
      }
      let current = log.map { ActionID(rawValue: "unit:\($0.unit.name)") }
      return [.menu(Menu(tr("Log of"), items, current: current))]
    case _ where action.rawValue.hasPrefix("unit:"):
      let wanted = action.rawValue.dropFirst(5)
      guard let unit = units.units.first(where: { $0.name == wanted }) else { return [] }
      return read(unit, surroundings)
    case _ where action.rawValue.hasPrefix("log."): return performOnLog(action, surroundings)
    default: return []
    }
  }

  private static func digit(_ index: Int) -> Key? { index < 9 ? .character(Character("\(index + 1)")) : nil }

  private mutating func performOnLog(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    log?.perform(action, of: name, surroundings) ?? [.say(tr("there is no log yet"), isProblem: false)]
  }

  mutating func paste(_ text: String) {
    if open == .logs { log?.paste(text) }
    list?.filter.paste(text)
  }

  mutating func handle(_ mouse: Mouse, _ surroundings: Surroundings) -> [Request] {
    switch open {
    case .tasks: tasks.handle(mouse) == nil ? [] : perform("open", surroundings)
    case .events: events.handle(mouse) == nil ? [] : perform("open", surroundings)
    case .units: units.list.handle(mouse) == nil ? [] : perform("open", surroundings)
    default: scroll(mouse, surroundings)
    }
  }

  // Drawing

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    guard host != nil else {
      _ = canvas.part(canvas.bounds.inset(horizontal: 2)).paragraph(tr("Host \(name) no longer exists."), .muted)
      return
    }
    switch open {
    case .tasks: tasks.draw(on: canvas)
    case .events: events.draw(on: canvas)
    case .units: units.draw(on: canvas, host: name, at: now)
    case .logs:
      if log == nil { return units.draw(on: canvas, host: name, at: now) }
      log?.draw(on: canvas, host: name, at: now)
    default:
      let area = open == .overview ? panes?.draw(on: canvas, around: lines.count) ?? canvas : canvas
      Pager(lines).draw(&pager, on: area.part(Rect(x: 1, width: area.width - 1, height: area.height)))
    }
  }

  var endsWithNewest: Bool { open == .logs }

  mutating func unwind() -> Bool {
    guard open == .logs else { return list?.clearFilter() ?? false }
    if log?.clearFilter() == true { return true }
    guard cameFromUnits else { return false }
    (open, cameFromUnits) = (.units, false)
    polling.hurry()
    return true
  }

  var plainIntro: String? {
    guard open == .logs, let log else { return nil }
    return tr("Log of \(log.unit.shortName) on \(name)") + (log.lost.map { "; \($0.error.message)" } ?? "")
  }

  func plainLog(after number: Int?) -> PlainLog? { open == .logs ? log?.plain(after: number) : nil }

  var plainFilter: (text: String, shown: Int, all: Int)? { open == .logs ? log?.plainFilter : list?.plainFilter }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    switch open {
    case .tasks: return tasks.lines()
    case .events: return events.lines()
    case .units, .logs:
      if open == .logs, let log, log.shownCount > 0 || log.plainFilter != nil { return log.lines }
      if units.answeredAt != nil { return units.list.lines() }
      return [PlainLine(units.problem?.description ?? log?.lost?.error.description ?? tr("Asking \(name) ..."))]
    default: return lines.map { PlainLine($0.plainText) }
    }
  }
}
