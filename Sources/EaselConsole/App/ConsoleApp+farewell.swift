internal import EaselModel
internal import EaselTerminal

extension ConsoleApp {
  /// The message after quitting: which operations continue, and which wait for what.
  var farewell: String {
    guard let site = feed?.view, !site.unfinished.isEmpty else { return "" }
    // More than a few are only counted.
    func named(_ operations: [Operation]) -> String {
      let (count, names) = (operations.count, operations.map(\.name).joined(separator: ", "))
      return count > 3
        ? tr("\(count) operations") : tr(count, one: "operation \(names)", other: "operations \(names)")
    }
    func those(_ isMeant: (Operation.Phase) -> Bool) -> [Operation] {
      site.unfinished.filter { isMeant($0.status.phase) }
    }
    var parts: [String] = []
    let (moving, blocked, stopped) = (those(\.isMoving), those { $0 == .blocked }, those { $0 == .stopped })
    if !moving.isEmpty {
      let subject = named(moving)
      parts.append(
        site.snapshot.lacksEngine
          ? tr(
            moving.count, one: "\(subject) is waiting: no engine is running",
            other: "\(subject) are waiting: no engine is running")
          : tr(moving.count, one: "\(subject) continues", other: "\(subject) continue"))
    }
    if !blocked.isEmpty {
      let subject = named(blocked)
      parts.append(
        tr(
          blocked.count, one: "\(subject) is blocked until its hosts are ready",
          other: "\(subject) are blocked until their hosts are ready"))
    }
    if !stopped.isEmpty {
      let subject = named(stopped)
      parts.append(
        tr(
          stopped.count, one: "\(subject) has stopped and needs you to act",
          other: "\(subject) have stopped and need you to act"))
    }
    let command = "\(environment.program) get operations"
    return parts.joined(separator: "; ") + "; "
      + tr(
        site.unfinished.count, one: "see it with: \(command)", other: "see them with: \(command)")
  }
}
