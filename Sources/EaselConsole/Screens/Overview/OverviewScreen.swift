internal import EaselModel
internal import EaselTerminal

/// The first page: problems with the key to press, then the state of the site.
struct OverviewScreen: ConsoleScreen {
  var title: String { tr("Overview") }
  var tab: RootTab { .overview }
  var keyMap: KeyMap { Self.keys }
  var drawsPanes: Bool { true }

  private var dashboard = Dashboard()
  /// What the tour of a simulated site would break.
  private var victim: Subject?

  static let keys = KeyMap(
    "overview",
    [
      Binding("open", [.enter], tr("Open what is selected"), hint: tr("open"), group: tr("Overview")),
      Binding(
        "overview.next", [.character("n")], tr("Select the next task of the simulated site's tour"),
        group: tr("Overview")),
      PodScreen.logs,
      Binding(
        "overview.diagnose", [.character("i")], tr("Diagnose the selected cluster or host"), hint: tr("diagnose"),
        group: tr("Overview")),
      Binding(
        "host.shutdown", [.character("P")], tr("Power on the selected host"), hint: tr("power on"),
        group: tr("Overview"), changes: true),
      Binding(
        "cluster.create", [.character("c")], tr("Create a cluster"), hint: tr("create cluster"), group: tr("Overview"),
        changes: true),
      Binding(
        "overview.power-off", [], tr("Cause a failure: cut the power of a simulated control plane"),
        group: tr("Overview"), changes: true),
      Binding("overview.clusters", [], tr("All clusters"), group: tr("Overview")),
      Binding("overview.hosts", [], tr("All hosts"), group: tr("Overview")),
      Binding("overview.operations", [], tr("All operations"), group: tr("Overview")),
    ])

  private var place: Attention.Place? { dashboard.selected?.place }
  var subject: Subject? { place?.subject }
  var footnote: String? { dashboard.footnote }

  func offers(_ action: ActionID) -> Bool {
    switch (action, place) {
    case ("pod.logs", .pod?): true
    case ("pod.logs", _), ("open", nil): false
    case ("host.shutdown", _): dashboard.selected?.powersOn != nil
    case ("overview.diagnose", _): subject != nil
    case ("overview.next", _): dashboard.hasNextTask
    case ("overview.power-off", _): victim != nil && subject?.kind != .host
    default: true
    }
  }

  /// The selected line may name a pod or a host of the cluster.
  func hint(_ action: ActionID) -> String? { action == "cluster.delete" ? tr("delete cluster") : nil }

  func actsOnRow(_ action: ActionID) -> Bool {
    ["overview.diagnose", "pod.logs"].contains(action) || ObjectActions.all.contains(action)
  }

  mutating func refresh(_ surroundings: Surroundings) {
    dashboard.refresh(surroundings)
    victim = surroundings.site?.tourVictim
  }

  mutating func select(_ created: Subject) {
    if created.kind == .cluster { dashboard.select(cluster: created.name) }
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    dashboard.handle(key, surroundings) ? [] : nil
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    switch (action, place) {
    case ("open", let target?): return target.requests(surroundings)
    case ("open", nil): return [.say(tr("nothing is selected: there is nothing to open yet"), isProblem: false)]
    case ("pod.logs", _):
      return [
        place?.log.map { .open($0) }
          ?? .say(tr("select a pod that fails; W lists all pods of a cluster"), isProblem: false)
      ]
    case ("overview.diagnose", .finding(let summary, let target)?):
      return [.open(DiagnosisScreen(target, selecting: summary))]
    case ("overview.diagnose", .host(let name)?): return [.open(DiagnosisScreen(.host(name)))]
    case ("overview.diagnose", _):
      guard let cluster = surroundings.site.flatMap({ subject?.cluster(in: $0) }) else {
        return [.say(tr("select a cluster or a host"), isProblem: false)]
      }
      return [.open(DiagnosisScreen(.cluster(cluster.name)))]
    case ("host.shutdown", _):
      guard let host = subject?.kind == .host ? subject?.name : dashboard.selected?.powersOn else {
        return [.say(tr("select a host that is shut down and can be powered on from here"), isProblem: false)]
      }
      return ObjectActions.requests(action, on: Subject(kind: .host, name: host), surroundings)
    case ("overview.power-off", _):
      return victim.map { ObjectActions.requests("host.power-off", on: $0, surroundings) } ?? []
    case ("overview.next", _):
      guard dashboard.hasNextTask else { return [.say(tr("no task of the tour is open here"), isProblem: false)] }
      dashboard.selectNextTask(surroundings)
      return []
    case ("overview.clusters", _): return [.root(.clusters)]
    case ("overview.hosts", _): return [.root(.hosts)]
    case ("overview.operations", _): return [.root(.operations)]
    default: return ClusterActions.requests(action, cluster: nil, surroundings)
    }
  }

  mutating func handle(_ mouse: Mouse, _ surroundings: Surroundings) -> [Request] {
    dashboard.click(mouse, surroundings) ? perform("open", surroundings) : []
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) { dashboard.draw(on: canvas, surroundings) }
  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] { dashboard.lines(surroundings) }
}
