import CSys
import EaselAgentProtocol
import EaselHostPlan
import EaselProcess
import FoundationEssentials
import Glibc
import Synchronization

/// Runs the steps of a plan in order, on a thread that can block.
actor PlanExecution {
  enum End: Sendable {
    case succeeded
    case failed(RunFailure)
    /// Stopped between two steps; the journal stays open and the next start continues.
    case stopped
  }

  /// Set from outside to stop between two steps.
  final class StopFlag: Sendable {
    private let flag = Atomic(false)
    private let sleeper = Mutex<Task<Void, Never>?>(nil)

    func raise() {
      flag.store(true, ordering: .sequentiallyConsistent)
      sleeper.withLock { $0?.cancel() }
    }

    var isRaised: Bool { flag.load(ordering: .sequentiallyConsistent) }

    /// A pause that `raise` ends.
    func sleep(milliseconds: Int64) async throws {
      let task = Task<Void, Never> { try? await Task.sleep(for: .milliseconds(milliseconds)) }
      sleeper.withLock { $0 = task }
      if isRaised { task.cancel() }
      await task.value
    }
  }

  private let executor: ThreadExecutor
  nonisolated var unownedExecutor: UnownedSerialExecutor { executor.asUnownedSerialExecutor() }

  private let task: TaskState
  private let commands: CommandRunner
  private let files: WriteFiles
  private let configuration: AgentConfiguration
  private let skip: Set<String>
  private let stop: StopFlag
  private let record: @Sendable (JournalEntry) throws -> Void
  /// Milliseconds of the boot clock.
  private var deadline: Int64 = 0

  /// - Parameters:
  ///   - finished: the steps recorded as done in this boot.
  ///   - record: writes a journal entry and flushes it before it returns.
  init(
    _ task: TaskState, secrets: [String: [UInt8]], finished: Set<String>, stop: StopFlag,
    configuration: AgentConfiguration, executor: ThreadExecutor,
    record: @escaping @Sendable (JournalEntry) throws -> Void
  ) {
    self.task = task
    self.executor = executor
    self.stop = stop
    self.record = record
    self.configuration = configuration
    skip = finished
    let redactor = Redactor()
    for value in secrets.values { redactor.add(value) }
    commands = CommandRunner(
      searchPath: configuration.searchPath, marker: "", secrets: secrets, redactor: redactor,
      graceSeconds: configuration.graceSeconds)
    files = WriteFiles(secrets: secrets, content: ContentStore(configuration.state))
  }

  /// The environment mark of a step's processes; other agents on the same machine use other marks.
  static func marker(_ state: StateFolder, _ key: String, _ step: String) -> String {
    "\(SHA256.hex("\(state.path)\n\(key)".utf8).prefix(24))/\(step)"
  }

  func run(recordedBy baseline: BaselineRecorder? = nil) async -> End {
    for (index, step) in task.plan.steps.enumerated() where !skip.contains(step.name) {
      if stop.isRaised { return .stopped }
      task.begin(step: index + 1, title: step.title)
      do {
        try record(.started(step: step.name))
        let output = try await run(step, baseline)
        try record(.finished(step: step.name, output: output))
      } catch is Interrupted {
        return .stopped
      } catch {
        var failure = StepFailure(error)
        if case let error as SystemError = error, error.number == ETIME {
          failure = StepFailure("TimedOut", "\(error.doing): timed out after \(step.timeLimitSeconds) s")
        }
        let message = commands.redactor.redact("\(step.title): \(failure.message)")
        task.say(message)
        return .failed(RunFailure(code: failure.code, message: message, retryable: failure.retryable))
      }
    }
    return .succeeded
  }

  /// Clamped, because an old journal may contain larger values.
  private static func milliseconds(_ seconds: Int) -> Int64 {
    Int64(min(max(1, seconds), PlanStep.longestSeconds)) * 1000
  }

  /// Returns the part of the step's output for the journal.
  private func run(_ step: PlanStep, _ baseline: BaselineRecorder?) async throws -> String? {
    deadline = csys_boot_milliseconds() + PlanExecution.milliseconds(step.timeLimitSeconds)
    if try await isAlreadySo(step.check, step) {
      task.say("unchanged: \(step.title)")
      return nil
    }
    let startedAt = time(nil)
    for line in await baseline?.begin(step.action) ?? [] { task.say(line) }
    let result: Result<String?, any Error>
    do { result = .success(try await perform(step)) } catch { result = .failure(error) }
    let hasSucceeded = if case .success = result { true } else { false }
    for line in await baseline?.end(step.action, hasSucceeded: hasSucceeded) ?? [] { task.say(line) }
    await relabel(after: step, startedAt: startedAt)
    return try result.get()
  }

  private func perform(_ step: PlanStep) async throws -> String? {
    switch step.action {
    case .write(let file): tell(try files.write(file), file.path)
    case .block(let path, let marker, let text): tell(try files.block(path, marker, text), path)
    case .place(let reference, let path, let mode):
      tell(try files.place(reference, path, mode, isOver: { [deadline] in csys_boot_milliseconds() > deadline }), path)
      if configuration.state == .installed { HostReader().remember(digest: reference.sha256, of: path) }
    case .directory(let path, let mode): tell(try files.directory(path, mode), path)
    case .remove(let paths):
      let trees = RemoveTrees(protected: [configuration.state.path])
      let removed = try trees.remove(paths) { task.say($0) }
      task.say("removed \(removed) of \(paths.count)")
    case .unit(let name, let state): try await bring(name, to: state, step)
    case .reloadUnits: try await must(Command(["systemctl", "daemon-reload"]), step)
    case .run(let command): try await must(command, step)
    case .wait(let command, let seconds): try await wait(command, seconds, step)
    case .require(let command, let code, let message):
      let outcome = try await start(command, step)
      guard outcome.succeeded(command) else {
        let detail = outcome.lastErrors.last.map { ": \($0)" } ?? ""
        throw StepFailure(code, message + detail, retryable: false)
      }
    case .capture(let command, let name, let secret): return try await capture(command, name, secret, step)
    }
    return nil
  }

  /// A failure is only logged: some systems have SELinux but no restorecon.
  private func relabel(after step: PlanStep, startedAt: Int) async {
    guard let directory = configuration.relabeledDirectory,
      let command = Relabeling.command(after: step, startedAt: startedAt, in: directory)
    else { return }
    deadline = csys_boot_milliseconds() + PlanExecution.milliseconds(step.timeLimitSeconds)
    do { _ = try await start(command, step) } catch {
      task.say("cannot set the SELinux labels in \(directory): \(StepFailure(error).message)")
    }
  }

  private func tell(_ changed: Bool, _ path: String) { task.say(changed ? "wrote \(path)" : "unchanged: \(path)") }

  // MARK: Checks

  private func isAlreadySo(_ check: StepCheck, _ step: PlanStep) async throws -> Bool {
    switch check {
    case .none, .idempotent: return false
    case .exists(let path): return Files.status(path) != nil
    case .absent(let path): return Files.status(path) == nil
    case .contains(let path, let text): return (try? Files.read(path))?.holds(Array(text.utf8)) ?? false
    case .command(let arguments):
      let command = Command.reading(arguments)
      do {
        return try await start(command, step, quiet: true).succeeded(command)
      } catch let error as SystemError where error.number == ENOENT || error.number == EACCES {
        return false
      }
    case .all(let checks):
      for check in checks where !(try await isAlreadySo(check, step)) { return false }
      return !checks.isEmpty
    }
  }

  // MARK: Commands

  private func start(
    _ command: Command, _ step: PlanStep, capture: Bool = false, quiet: Bool = false
  ) async throws -> CommandRunner.Outcome {
    var runner = commands
    runner.marker = PlanExecution.marker(configuration.state, task.key, step.name)
    let left = deadline - csys_boot_milliseconds()
    guard left > 0 else { throw timedOut(command, step) }
    let task = task
    let outcome = try await runner.run(command, milliseconds: left, capture: capture) { line in
      if !quiet { task.say(line) }
    }
    if outcome.timedOut { throw timedOut(command, step) }
    return outcome
  }

  private func must(_ command: Command, _ step: PlanStep) async throws {
    let outcome = try await start(command, step)
    guard outcome.succeeded(command) else { throw failed(command, outcome) }
  }

  private func failed(_ command: Command, _ outcome: CommandRunner.Outcome) -> StepFailure {
    let detail = outcome.lastErrors.isEmpty ? "" : ": " + outcome.lastErrors.joined(separator: " | ")
    let full = outcome.lastErrors.contains { $0.contains("No space left on device") }
    return StepFailure(
      full ? "DiskFull" : "CommandFailed",
      "\(words(command)): \(outcome.status)\(detail)")
  }

  /// A command as a message names it. A script's text says nothing to its reader; the step's title is there already.
  private func words(_ command: Command) -> String {
    command.arguments.starts(with: ["/bin/sh", "-c"])
      ? "its script" : command.arguments.prefix(3).joined(separator: " ")
  }

  private func timedOut(_ command: Command, _ step: PlanStep, _ last: String? = nil) -> StepFailure {
    let detail = last.map { "; last output: \($0)" } ?? ""
    return StepFailure(
      "TimedOut",
      "\(words(command)) timed out after \(step.timeLimitSeconds) s\(detail)"
    )
  }

  /// The wait was interrupted because the agent is stopping: it changes nothing, so it restarts from the beginning.
  private struct Interrupted: Error {}

  private func wait(_ command: Command, _ seconds: Int, _ step: PlanStep) async throws {
    var said: [String] = []
    let started = csys_boot_milliseconds()
    while true {
      let lines = Mutex<[String]>([])
      var runner = commands
      runner.marker = PlanExecution.marker(configuration.state, task.key, step.name)
      let left = deadline - csys_boot_milliseconds()
      guard left > 0 else { throw timedOut(command, step, said.last) }
      let outcome = try await runner.run(command, milliseconds: left) { line in
        lines.withLock { if $0.count < 200 { $0.append(line) } }
      }
      // Repeated messages are logged once.
      let now = lines.withLock { $0 }
      if now != said { for line in now { task.say(line) } }
      said = now
      if outcome.succeeded(command) { return }
      // The interval is the longest pause: most waits end within seconds.
      let time = csys_boot_milliseconds()
      let pause = min(PlanExecution.milliseconds(seconds), max(250, (time - started) / 8), deadline - time)
      guard pause > 0, !outcome.timedOut else { throw timedOut(command, step, said.last) }
      if stop.isRaised { throw Interrupted() }
      try await stop.sleep(milliseconds: pause)
      if stop.isRaised { throw Interrupted() }
    }
  }

  private func capture(_ command: Command, _ name: String, _ secret: Bool, _ step: PlanStep) async throws -> String? {
    let outcome = try await start(command, step, capture: true)
    guard outcome.succeeded(command) else { throw failed(command, outcome) }
    guard !outcome.outputTooLarge else {
      throw StepFailure(
        "OutputTooLarge", "\(command.arguments[0]) printed more than \(CommandRunner.maximumCapture) bytes",
        retryable: false)
    }
    task.say("\(outcome.output.count) bytes kept as \(secret ? "secret " : "")output \(name)")
    if secret {
      commands.redactor.add(outcome.output)
      task.keep(secretOutput: name, Data(outcome.output).base64EncodedString())
      return nil
    }
    let text = String(decoding: commands.redactor.redact(outcome.output), as: UTF8.self)
    task.keep(output: name, text)
    return text
  }

  // MARK: Units

  private func bring(_ name: String, to state: UnitState, _ step: PlanStep) async throws {
    guard UnitName.isValid(name) else {
      throw StepFailure("BadUnitName", "\(name) is not a unit name", retryable: false)
    }
    switch state {
    case .restarted: try await must(Command(["systemctl", "restart", name]), step)
    case .enabledAndStarted:
      let enabled = try await systemctl("is-enabled", name, step)
      let active = try await systemctl("is-active", name, step)
      if enabled.succeeded && active.word == "active" { return task.say("unchanged: \(name) is enabled and active") }
      if !enabled.succeeded { try await must(Command(["systemctl", "enable", name]), step) }
      try await must(Command(["systemctl", "start", name]), step)
    case .stoppedAndDisabled:
      let enabled = try await systemctl("is-enabled", name, step)
      let active = try await systemctl("is-active", name, step)
      let stopped = ["inactive", "failed", "unknown", ""].contains(active.word)
      if stopped && !["enabled", "enabled-runtime"].contains(enabled.word) {
        return task.say("unchanged: \(name) is neither active nor enabled")
      }
      if !stopped { try await must(Command(["systemctl", "stop", name]), step) }
      if ["enabled", "enabled-runtime"].contains(enabled.word) {
        try await must(Command(["systemctl", "disable", name]), step)
      }
    case .masked:
      if try await systemctl("is-enabled", name, step).word == "masked" {
        return task.say("unchanged: \(name) is masked")
      }
      try await must(Command(["systemctl", "mask", "--now", name]), step)
    }
  }

  private func systemctl(_ question: String, _ name: String, _ step: PlanStep) async throws
    -> (succeeded: Bool, word: String)
  {
    let command = Command.reading(["systemctl", question, name])
    let outcome = try await start(command, step, capture: true, quiet: true)
    let word = String(decoding: outcome.output, as: UTF8.self).split(whereSeparator: \.isWhitespace).first
    return (outcome.succeeded(command), word.map(String.init) ?? "")
  }
}

/// Valid unit names (systemd.unit(5)).
enum UnitName {
  static func isValid(_ name: String) -> Bool {
    !name.isEmpty && name.utf8.count < 256 && !name.hasPrefix("-")
      && name.utf8.allSatisfy { byte in
        (48...57).contains(byte) || (65...90).contains(byte) || (97...122).contains(byte)
          || "@._:-\\".utf8.contains(byte)
      }
  }
}
