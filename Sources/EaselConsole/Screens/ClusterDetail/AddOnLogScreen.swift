internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// The live logs of an add-on's pods.
struct AddOnLogScreen: ConsoleScreen {
  let cluster: String
  private var log: UnitLog
  private var polling = Polling()
  private var now = Timestamp.zero

  init(_ addOn: String, of cluster: String) {
    self.cluster = cluster
    log = UnitLog(HostUnit(name: addOn, title: addOn, state: "container"))
  }

  var title: String { tr("Log of \(log.unit.name)") }
  var tab: RootTab { .clusters }
  var keyMap: KeyMap { Self.keys }
  var isTyping: Bool { log.filter.isEditing }
  var wantsTicks: Bool { true }

  static let keys = KeyMap("addon-log", UnitLog.bindings)

  mutating func refresh(_ surroundings: Surroundings) { now = surroundings.site?.now ?? now }

  /// Every four seconds, because kubectl is started for each request, and its host records it.
  mutating func begin(_ surroundings: Surroundings) -> [Request] {
    polling.isDue() ? [log.request { GetAddOnLog(addOn: log.unit.name, cluster: cluster, cursor: $0, lines: $1) }] : []
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    guard case .unitLog(let result, let addOn) = reply, addOn == log.unit.name else { return [] }
    polling.end(pause: 8)
    log.take(result, host: cluster, at: now)
    return []
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    if log.type(key) { return [] }
    if key == .left, log.pager.left == 0 { return nil }
    return log.pager.handle(key) ? [] : nil
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    log.perform(action, of: cluster, surroundings)
  }

  mutating func paste(_ text: String) { log.paste(text) }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) { log.draw(on: canvas, host: cluster, at: now) }

  mutating func unwind() -> Bool { log.clearFilter() }

  var endsWithNewest: Bool { true }
  var plainFilter: (text: String, shown: Int, all: Int)? { log.plainFilter }
  func plainLog(after number: Int?) -> PlainLog? { log.plain(after: number) }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    if log.shownCount > 0 || log.plainFilter != nil { return log.lines }
    return [PlainLine(log.lost?.error.description ?? tr("Asking \(cluster) ..."))]
  }
}
