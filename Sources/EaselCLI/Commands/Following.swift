import EaselEngine
import EaselModel
import EaselPlans
import EaselProcess
import EaselSiteAPI

/// Follows an operation until it ends, printing what changes: lines in a pipe, lines and one live line on a terminal.
struct OperationFollower {
  var site: SiteSession
  /// Nil waits without end.
  var timeoutSeconds: Int?
  /// The stream that progress goes to: standard error when standard output holds an object.
  var stream: Int32
  /// Whether they were told to abort: then that is what was asked for.
  var aborts: Bool
  /// Set to print the logs of its tasks too.
  var taskLogs: TaskLogFollower?

  /// The operation as it was read last, and when its tasks' logs were.
  private var operation: Operation?
  private var logsReadAt: Int64 = 0
  private var shown: [String: Operation.StepState] = [:]
  /// The try of each item that was shown.
  private var tries: [String: Int] = [:]
  /// Failed tasks that were told, or that had failed before anybody followed.
  private var failures: Set<String>?
  /// Where running tasks are, and since when: what takes a second and more is told.
  private var parts: [String: (text: String, since: Int64, isTold: Bool)] = [:]
  private var waits = LastingWaits()
  private var liveLine = ""
  private let live: Bool
  /// When the waiting began.
  private let start = MonotonicClock.milliseconds()
  /// On the monotonic clock; nil without a timeout.
  var deadline: Int64? { timeoutSeconds.map { start + Int64($0) * 1000 } }
  /// When it was last made sure that an engine runs.
  private var engineCheckedAt: Int64
  private var hasStartedEngine = false
  /// When it has started the engine that has not failed yet.
  private var lastStart: Timestamp?
  private var failedEngines = 0
  private var isBlocked = false

  /// - Parameter isNew: the operation was submitted a moment ago, so an engine is just being started for it.
  init(site: SiteSession, timeoutSeconds: Int?, stream: Int32, aborts: Bool = false, isNew: Bool) {
    (self.site, self.timeoutSeconds, self.stream, self.aborts) = (site, timeoutSeconds, stream, aborts)
    engineCheckedAt = isNew ? start : 0
    live = stream == 1 && Terminal.outputIsTerminal
  }

  /// - Returns: the operation as it ended, if it succeeded or was to be aborted.
  /// - Throws: `OperationStopped`, `OperationFailed`, `OperationAborted` (failed), `TimedOut`, or `Interrupted`.
  mutating func follow(_ reference: ObjectReference) throws -> Operation {
    Interrupts.catchThem()
    defer { clearLive() }
    var (version, isDisconnected) = (Int64(-1), false)
    while true {
      if Interrupts.pending {
        throw EaselError(
          .interrupted, .interrupted, "stopped waiting for \(reference.name); the operation continues",
          advice:
            "follow it with: \(easel: "logs \(reference.name) -f"), stop it with: \(easel: "abort \(reference.name)")")
      }
      let now = MonotonicClock.milliseconds()
      do {
        let latest = try site.send(Ping())
        if isDisconnected { print("-- connected again --") }
        isDisconnected = false
        if latest != version, let end = try poll(reference) { return end }
        version = latest
        tellParts(now)
        for cause in waits.takeDue(at: now) { print("\(word(.waiting)) \(cause)") }
        // Logs grow without a change in the store.
        if now - logsReadAt >= 500 { try printTaskLogs() }
        try ensureEngine(now)
      } catch let error as EaselError where error.is(.connectionLost) {
        if !isDisconnected, !Interrupts.pending { print("-- \(error.message); the operation continues, retrying --") }
        isDisconnected = true
      }
      if let timeoutSeconds, let deadline, now > deadline {
        throw EaselError(
          .timedOut, .timedOut, "\(reference.name) has not ended within \(timeoutSeconds) s; it continues",
          advice: "see its progress with: \(easel: "describe operation \(reference.name)")")
      }
      pause(milliseconds: 50)
    }
  }

  /// An engine may die while its operation is followed. One for an operation that waits for something else may end at once, so that
  /// is not tried all the time.
  private mutating func ensureEngine(_ now: Int64) throws {
    guard now - engineCheckedAt > (isBlocked ? 30_000 : 2000) else { return }
    engineCheckedAt = now
    if let start = lastStart, case let engine = try site.send(GetEngine()), !engine.isLeading, let end = engine.end,
      end.at >= start
    {
      (lastStart, failedEngines) = (nil, failedEngines + 1)
      guard failedEngines < 5 else {
        throw EaselError(
          .failed, .engineEnded, "the engine keeps ending: \(end.cause)",
          advice: "remove the cause; the operation continues with the next engine")
      }
    }
    guard let time = try site.send(StartEngine()) else { return }
    lastStart = time
    guard !hasStartedEngine else { return }
    hasStartedEngine = true
    print("engine  started")
  }

  private mutating func poll(_ reference: ObjectReference) throws -> Operation? {
    let snapshot = try site.snapshot()
    guard let operation = snapshot.operations.first(where: { $0.uid == reference.uid }) else {
      throw EaselError(.notFound, .noSuchOperation, "operation \(reference.name) no longer exists")
    }
    let status = operation.status
    // What it stopped at is what it was just told to go on from.
    if status.phase == .stopped, operation.hasOpenControls { return nil }
    self.operation = operation
    try printTaskLogs()
    show(operation, in: snapshot)
    isBlocked = status.phase == .blocked
    if status.phase == .succeeded || aborts && status.phase == .aborted { return operation }
    if let failure = operation.failure { throw failure }
    return nil
  }

  private mutating func printTaskLogs() throws {
    guard let operation, let lines = try taskLogs?.newLines(of: operation, in: site) else { return }
    logsReadAt = MonotonicClock.milliseconds()
    for line in lines { print(line) }
  }

  private mutating func show(_ operation: Operation, in snapshot: SiteSnapshot) {
    let tasks = snapshot.tasks.filter { $0.spec.operation?.uid == operation.uid }
    tellFailures(of: tasks, in: snapshot)
    noteParts(of: tasks)
    let doing = tasks.filter { $0.status.state == .running }
    waits.note(operation.status.steps, runningTasks: Set(doing.map(\.name)), at: MonotonicClock.milliseconds())
    for step in operation.status.steps {
      for item in step.items where !operation.isWaitingAsPlanned || item.state != .blocked {
        let key = "\(step.name)/\(item.name)"
        guard shown[key] != item.state || tries[key] != item.attempt, item.state != .waiting else { continue }
        (shown[key], tries[key]) = (item.state, item.attempt)
        print(line(step.title, item))
      }
      let key = step.name
      guard step.items.isEmpty, shown[key] != step.state, step.state != .waiting else { continue }
      shown[key] = step.state
      print("\(word(step.state)) \(step.title)" + (step.message.isEmpty ? "" : ": \(step.message)"))
    }
    if operation.status.phase == .blocked, shown["blocked:\(operation.status.message)"] == nil {
      shown["blocked:\(operation.status.message)"] = .blocked
      print(
        operation.waitWords.map { "waiting \($0) (\(operation.status.message))" }
          ?? "blocked \(operation.status.message)")
    }
    guard live else { return }
    let done = operation.status.steps.count(where: \.state.isOver)
    var text = "[\(done)/\(operation.status.steps.count)]"
    for task in doing.prefix(3) { text += " \(task.spec.item) \(task.part ?? "")" }
    setLive(text)
  }

  /// A try that has failed is told with its cause, also where another one follows by itself.
  private mutating func tellFailures(of tasks: [DurableTask], in snapshot: SiteSnapshot) {
    let failed = tasks.filter { $0.status.state == .failed }
    guard let told = failures else {
      failures = Set(failed.map(\.name))
      return
    }
    for task in failed where !told.contains(task.name) {
      failures?.insert(task.name)
      let place = task.place(ofFailureOn: snapshot.machines.first(named: task.spec.item))
      let cause = task.status.failure?.message ?? "no cause was given"
      print(
        "failed  \(task.title)\(place)\(task.spec.attempt > 1 ? " (try \(task.spec.attempt))" : ""): \(cause)")
    }
  }

  private mutating func noteParts(of tasks: [DurableTask]) {
    let now = MonotonicClock.milliseconds()
    var running: [String: (text: String, since: Int64, isTold: Bool)] = [:]
    for task in tasks where task.status.state == .running {
      guard let part = task.part else { continue }
      let known = parts[task.name]
      running[task.name] = known?.text.hasSuffix(part) == true ? known : ("\(task.spec.item) \(part)", now, false)
    }
    parts = running
  }

  /// On a terminal the live line says it, and so do the logs of the tasks.
  private mutating func tellParts(_ now: Int64) {
    guard !live, taskLogs == nil else { return }
    for (name, part) in parts.sorted(by: { $0.key < $1.key }) where !part.isTold && now - part.since >= 1000 {
      parts[name]?.isTold = true
      print("        \(part.text)")
    }
  }

  private func line(_ title: String, _ item: Operation.Item) -> String {
    let message = item.message.isEmpty ? "" : ": \(item.message)"
    return "\(word(item.state)) \(title): \(item.name)\(item.attempt > 1 ? " (attempt \(item.attempt))" : "")\(message)"
  }

  private func word(_ state: Operation.StepState) -> String {
    let word =
      switch state {
      case .waiting: "waiting"
      case .doing: "begins"
      case .blocked: "blocked"
      case .stopped: "stopped"
      case .done: "done"
      case .skipped: "skipped"
      }
    return word + String(repeating: " ", count: 7 - word.count)
  }

  private mutating func print(_ text: String) {
    clearLive()
    Terminal.write(text + "\n", to: stream)
  }

  private mutating func setLive(_ text: String) {
    let fitted = String(text.escapingControls.prefix(Terminal.width - 1))
    guard fitted != liveLine else { return }
    Terminal.clearLine(stream)
    Terminal.write(fitted, to: stream)
    liveLine = fitted
  }

  private mutating func clearLive() {
    guard !liveLine.isEmpty else { return }
    Terminal.clearLine(stream)
    liveLine = ""
  }
}

extension DurableTask {
  /// Which of its host's steps a running task is at, for example `2/5 import images`.
  fileprivate var part: String? {
    guard let progress = status.progress, progress.count > 1 else { return nil }
    return "\(progress.step)/\(progress.count) \(progress.title)"
  }
}
