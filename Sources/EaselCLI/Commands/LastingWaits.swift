import EaselModel

/// What the items of an operation wait for while no task runs for them. Each cause is reported once, when it has lasted.
struct LastingWaits {
  static let milliseconds: Int64 = 10_000

  /// The present causes, each with the time at which it appeared.
  private var since: [String: Int64] = [:]
  private var reported: Set<String> = []

  mutating func note(_ steps: [Operation.Step], runningTasks: Set<String>, at now: Int64) {
    var present: [String: Int64] = [:]
    for step in steps {
      for item in step.items where item.state == .doing && !item.message.isEmpty {
        if let task = item.task, runningTasks.contains(task) { continue }
        let cause = "\(step.title): \(item.name): \(item.message)"
        present[cause] = since[cause] ?? now
      }
    }
    since = present
  }

  mutating func takeDue(at now: Int64) -> [String] {
    let due = since.filter { now - $0.value >= Self.milliseconds && !reported.contains($0.key) }.keys.sorted()
    reported.formUnion(due)
    return due
  }
}
