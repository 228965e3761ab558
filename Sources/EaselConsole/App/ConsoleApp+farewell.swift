internal import EaselModel
internal import EaselTerminal

extension ConsoleApp {
  /// The message after quitting: which operations continue, and which wait for what.
  var farewell: String {
    guard let site = feed?.view, !site.unfinished.isEmpty else { return "" }
    let groups = Dictionary(grouping: site.unfinished, by: \.activity)
    let parts = Operation.Activity.allCases.compactMap { activity in
      groups[activity].flatMap { Self.farewell(to: $0, activity, lacksEngine: site.snapshot.lacksEngine) }
    }
    let command = "\(environment.program) get operations"
    return parts.joined(separator: "; ") + "; "
      + tr(
        site.unfinished.count, one: "see it with: \(command)", other: "see them with: \(command)")
  }

  private static func farewell(to operations: [Operation], _ activity: Operation.Activity, lacksEngine: Bool) -> String?
  {
    let count = operations.count
    let names = operations.map(\.name).joined(separator: ", ")
    // More than a few are only counted.
    let subject =
      count > 3 ? tr("\(count) operations") : tr(count, one: "operation \(names)", other: "operations \(names)")
    switch activity {
    case .moving where lacksEngine:
      return tr(
        count, one: "\(subject) is waiting: no engine is running", other: "\(subject) are waiting: no engine is running"
      )
    case .moving: return tr(count, one: "\(subject) continues", other: "\(subject) continue")
    case .awaitsWindow:
      let time = (count == 1 ? operations[0].currentWait?.shortOpening : nil) ?? tr("the next window")
      return tr(count, one: "\(subject) is scheduled for \(time)", other: "\(subject) are scheduled for \(time)")
    case .awaitsApproval: return tr(count, one: "\(subject) waits for approval", other: "\(subject) wait for approval")
    case .awaitsTurn: return tr(count, one: "\(subject) waits for its turn", other: "\(subject) wait for their turn")
    case .blocked:
      return tr(count, one: "\(subject) is blocked", other: "\(subject) are blocked")
        + (count == 1 ? operations[0].status.message.prefixed(": ") : "")
    case .stopped:
      return tr(
        count, one: "\(subject) has stopped and needs you to act", other: "\(subject) have stopped and need you to act")
    case .ended: return nil
    }
  }
}
