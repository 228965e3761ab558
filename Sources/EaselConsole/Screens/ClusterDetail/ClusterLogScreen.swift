internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// A log that is polled from a cluster.
protocol ClusterLogScreen: ConsoleScreen {
  var cluster: String { get }
  var log: UnitLog { get set }
  var polling: Polling { get set }
  /// Half seconds between two requests.
  static var pause: Int { get }
  var request: Request { get }
}

extension ClusterLogScreen {
  var tab: RootTab { .clusters }
  var isTyping: Bool { log.filter.isEditing }
  var wantsTicks: Bool { true }

  mutating func begin(_ surroundings: Surroundings) -> [Request] { polling.isDue() ? [request] : [] }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    guard case .unitLog(let result, let name) = reply, name == log.unit.name else { return [] }
    polling.end(pause: Self.pause)
    log.take(result, host: cluster, at: surroundings.site?.now ?? .zero)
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

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    log.draw(on: canvas, host: cluster, at: surroundings.site?.now ?? .zero)
  }

  mutating func unwind() -> Bool { log.clearFilter() }

  var endsWithNewest: Bool { true }
  var plainFilter: (text: String, shown: Int, all: Int)? { log.plainFilter }
  func plainLog(after number: Int?) -> PlainLog? { log.plain(after: number) }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    if log.shownCount > 0 || log.plainFilter != nil { return log.lines }
    return [PlainLine(log.lost?.error.description ?? tr("Asking \(cluster) ..."))]
  }
}
