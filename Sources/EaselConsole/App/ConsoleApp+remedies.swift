internal import EaselModel
internal import EaselTerminal

/// A refused page stays on the stack while its remedy is open. It gets `Reply.returned` when it is on top again and the site
/// has been read, so that it sees what the remedy has changed.
extension ConsoleApp {
  enum RemedyState { case open, closed }

  /// Shows the remedies of a refusal as a page, or only its message if it has none.
  mutating func refuse(_ error: EaselError) -> [ConsoleEffect] {
    let refusal = Refusal(error, surroundings)
    guard refusal.remedies.isEmpty else { return open(RefusalScreen(refusal: refusal, tab: top.tab)) }
    say(error)
    return []
  }

  mutating func say(_ error: EaselError) {
    note = (error.message + error.addressed(to: environment.program).advice.prefixed("; "), true)
  }

  /// Call it when the pages above the current one have closed.
  mutating func closeRemedy() -> [ConsoleEffect] {
    guard stack.last?.remedy == .open else { return [] }
    stack[stack.count - 1].remedy = .closed
    return look()
  }

  /// Call it when the site has been read.
  mutating func returnFromRemedy() -> [ConsoleEffect] {
    guard let entry = stack.last, entry.remedy == .closed else { return [] }
    stack[stack.count - 1].remedy = nil
    let surroundings = surroundings
    return run(top.receive(.returned, surroundings), from: entry.number)
  }
}
