internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// One pod: why it fails, its claims, and the warnings about it.
struct PodScreen: ConsoleScreen {
  private var pod: Pod
  private let cluster: String
  private var poller = WorkloadPoller()
  private var pager = PagerState(wraps: true)
  private var isGone = false

  init(_ pod: Pod, of cluster: String) { (self.pod, self.cluster) = (pod, cluster) }

  var title: String { pod.id }
  var tab: RootTab { .clusters }
  var keyMap: KeyMap { Self.keys }
  var wantsTicks: Bool { true }

  static let logs = Binding(
    "pod.logs", [.character("L")], tr("Log of the pod"), hint: tr("logs"), group: tr("Workloads"))
  static let keys = KeyMap("pod", [logs])

  mutating func begin(_ surroundings: Surroundings) -> [Request] { poller.requests(for: cluster, surroundings) }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    guard case .workloads(let result) = reply else { return [] }
    poller.take(result)
    let current = poller.workloads?.pods.first { $0.name == pod.name && $0.namespace == pod.namespace }
    (pod, isGone) = (current ?? pod, poller.workloads != nil && current == nil)
    return []
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    key != .left && pager.handle(key) ? [] : nil
  }
  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    action == "pod.logs" ? [.open(PodLogScreen(pod, of: cluster))] : []
  }

  private func page(_ surroundings: Surroundings) -> [[Span]] {
    let note =
      isGone ? tr("The pod no longer exists; this is its last state.") : poller.problem.map { tr("old: \($0)") }
    return (note.map { [[Span($0, .stale)]] } ?? [])
      + pod.page(in: poller.workloads, at: surroundings.site?.now ?? .zero)
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    Pager(page(surroundings)).draw(&pager, on: canvas.part(Rect(x: 1, width: canvas.width - 1, height: canvas.height)))
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    page(surroundings).map { PlainLine($0.plainText) }
  }
}

extension Pod {
  /// For a row of the overview.
  var summary: String {
    tr("pod \(id): \(status == "Running" ? crashedAt == nil ? tr("not ready") : tr("keeps crashing") : status)")
      + (restarts == 0 ? "" : tr(restarts, one: ", \(restarts) restart", other: ", \(restarts) restarts"))
  }

  func style(at now: Timestamp) -> Style {
    isFailing(at: now) ? .warning : unreadySince == nil ? .ok : status == "Completed" ? .muted : .info
  }

  func facts(at now: Timestamp) -> PageText {
    var page = PageText(labelWidth: 11)
    page.fact(tr("Status"), tr("\(status), \(readiness) ready"), style(at: now))
    if !reason.isEmpty { page.fact(tr("Reason"), reason) }
    page.fact(tr("Restarts"), "\(restarts)")
    page.fact(tr("Node"), node)
    page.fact(tr("Containers"), containers.joined(separator: ", "))
    page.fact(tr("Age"), Words.age(createdAt, at: now))
    return page
  }

  func page(in workloads: Workloads?, at now: Timestamp) -> [[Span]] {
    var page = facts(at: now)
    if !claims.isEmpty { page.heading(tr("Claims")) }
    for name in claims {
      let claim = workloads?.claims.first { $0.namespace == namespace && $0.name == name }
      page.spans([
        Span(name + "  "),
        Span(
          claim.map { "\($0.status) \($0.size)" } ?? (workloads == nil ? "" : tr("does not exist")),
          claim?.status == "Bound" ? .ok : .warning),
      ])
    }
    let warnings = workloads?.warnings.filter { $0.isAbout(self) } ?? []
    if !warnings.isEmpty { page.heading(tr("Warnings")) }
    for warning in warnings {
      page.spans([
        .padded(Words.age(warning.lastAt, at: now), 7, .muted), Span(warning.reason + ": ", .warning),
        Span(warning.message),
      ])
    }
    return page.lines
  }
}

extension Workloads.Warning {
  func isAbout(_ pod: Pod) -> Bool { name == pod.name && namespace == pod.namespace && kind == "Pod" }
}
