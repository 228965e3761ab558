import EaselModel
import EaselSiteAPI

/// Reads the logs of an operation's tasks as they grow, each line once.
struct TaskLogFollower {
  /// The lines of each task that were returned.
  private var returned: [String: [String]] = [:]
  /// Tasks whose log was read after they had ended.
  private var complete: Set<String> = []
  private var lastTask: String?

  /// The new lines, under the name of their task whenever that changes.
  mutating func newLines(of operation: Operation, in site: SiteSession) throws -> [String] {
    var lines: [String] = []
    for task in try site.send(ListTasks(operation: operation.name)) {
      let new = try newLines(of: task, in: site)
      guard !new.isEmpty else { continue }
      if lastTask != task.name { lines.append("== \(task.name)") }
      lastTask = task.name
      lines += new
    }
    return lines
  }

  mutating func newLines(of task: DurableTask, in site: SiteSession) throws -> [String] {
    guard !complete.contains(task.name) else { return [] }
    let all: [String]
    do {
      all = try site.send(GetTaskLog(task: task.name))
    } catch let error as EaselError where error.category == .notFound {
      return []
    }
    // Until a task writes a log, it has a summary whose lines change.
    let known = zip(returned[task.name] ?? [], all).prefix { $0 == $1 }.count
    returned[task.name] = task.status.state.isFinal ? nil : all
    if task.status.state.isFinal { complete.insert(task.name) }
    return Array(all[known...])
  }
}
