import CSys
import EaselAgentProtocol
import EaselHostPlan
import EaselProcess
import FoundationEssentials
import Glibc

/// Accepts plans and runs one mutating plan at a time. The only writer of journals and of the owner record.
package actor PlanRunner {
  private let executor = ThreadExecutor(name: "runner")
  package nonisolated var unownedExecutor: UnownedSerialExecutor { executor.asUnownedSerialExecutor() }

  private let steps = ThreadExecutor(name: "steps")
  private let queryThread = ThreadExecutor(name: "queries")
  nonisolated let configuration: AgentConfiguration
  nonisolated let bootID: String
  private var owner: OwnerRecord
  private let audit: AuditLog
  private let baseline: BaselineRecorder?
  /// The plans by key. Keys belong to a site: the plan of a former owner is replaced when the owner uses its key.
  private var tasks: [String: (number: Int64, site: String, state: TaskState)] = [:]
  private var nextNumber: Int64 = 1
  /// The running plan.
  private var running: String?
  /// An interrupted plan that needs its secrets again.
  private var waiting: TaskRecord?
  private var stop = PlanExecution.StopFlag()
  private var closing = false
  private var idleWaiters: [CheckedContinuation<Void, Never>] = []
  private var queries = 0

  /// Reads the state directory; call `resume` next.
  package init(_ configuration: AgentConfiguration) throws {
    self.configuration = configuration
    try configuration.state.prepare()
    bootID = Files.text("/proc/sys/kernel/random/boot_id") ?? ""
    owner = try OwnerRecord(configuration.state)
    audit = AuditLog(configuration.state)
    baseline = BaselineRecorder(configuration)
  }

  var fence: Fence? { owner.fence }
  var ownerNote: OwnerNote? { owner.note }
  var runningKey: String? { running ?? waiting?.key }

  /// Restores the state of the previous agent: finished plans, and an interrupted one, which continues or waits for its
  /// secrets.
  package func resume() async {
    await resumePlans()
    if running == nil { await baseline?.endPlan() }
  }

  private func resumePlans() async {
    let records = TaskRecord.all(in: configuration.state)
    nextNumber = (records.last?.number ?? 0) + 1
    for record in records { tasks[record.key] = (record.number, record.fence.site, TaskState(record)) }
    var open = records.filter { $0.ended == nil }
    guard let last = open.popLast() else { return prune() }
    // There is at most one, unless the directory was modified by hand.
    for record in open { finish(record, RunFailure(code: "Superseded", message: "a later plan ran", retryable: true)) }
    if let step = last.unknownStep {
      let count = await LeftBehind.kill(marker: PlanExecution.marker(configuration.state, last.key, step))
      tasks[last.key]?.state.say("the agent restarted during \(step); \(count) of its processes were stopped")
    }
    let done = last.bootID == bootID ? last.finished : []
    if done.contains(where: { last.plan.capturesSecret($0) }) { return finish(last, TaskState.secretsLost) }
    let left = last.plan.steps.filter { !done.contains($0.name) }
    if left.contains(where: { !$0.action.secretNames.isEmpty }) {
      waiting = last
      tasks[last.key]?.state.set(.needsSecrets)
      tasks[last.key]?.state.say("the agent restarted and needs the plan's secrets again")
    } else {
      goOn(last, secrets: [:])
    }
  }

  /// Starts a plan, or returns the one with that key.
  func run(_ request: RunRequest) throws -> TaskState {
    try owner.admit(request.fence)
    let secrets = try decode(request.secrets)
    try forgetForeign(request.key, owner: request.fence.site)
    if let known = tasks[request.key], known.site == request.fence.site {
      guard known.state.digest == request.digest else { throw keyReused(request.key, known.state) }
      try checkDigest(request)
      if let record = waiting, record.key == request.key {
        let done = record.bootID == bootID ? record.finished : []
        let needed = record.plan.steps.filter { !done.contains($0.name) }.flatMap { $0.action.secretNames }
        if Set(needed).isSubset(of: secrets.keys) {
          waiting = nil
          known.state.set(.running)
          goOn(record, secrets: secrets)
        }
      }
      return known.state
    }
    try check(request, secrets)
    if let running {
      throw RPCFailure(
        "PlanRunning", "the plan \(running) is running on this host", advice: "wait for it, or attach to it")
    }
    guard !closing else {
      throw RPCFailure("AgentRestarting", "the agent is about to restart", advice: "send the plan again in a moment")
    }
    if let record = waiting {
      waiting = nil
      finish(record, RunFailure(code: "Superseded", message: "another plan was sent instead", retryable: true))
    }
    return try accept(request, secrets)
  }

  func task(_ key: String) -> TaskState? { tasks[key]?.state }

  /// The owner's plan with a key; nil if there is none. Its report may contain secrets.
  func task(_ request: KeyRequest) throws -> TaskState? {
    guard let known = tasks[request.key] else { return nil }
    try owner.confirm(request.fence)
    guard known.site == request.fence?.site else { return nil }
    if let digests = request.digests, !digests.contains(known.state.digest) {
      throw keyReused(request.key, known.state)
    }
    return known.state
  }

  private func keyReused(_ key: String, _ known: TaskState) -> RPCFailure {
    RPCFailure(
      "KeyReused", "the key \(key) was used for another plan (digest \(known.digest))",
      advice: "use a new attempt number for a retry")
  }

  func adopt(_ request: AdoptRequest) throws -> Fence? {
    let previous = owner.fence
    try owner.adopt(request)
    if let record = waiting, record.fence.site != request.fence.site {
      waiting = nil
      finish(
        record,
        RunFailure(code: "Superseded", message: "the host has a new owner and no longer waits", retryable: false))
    }
    if let running, let task = tasks[running], task.site != request.fence.site {
      throw RPCFailure(
        "PlanRunning", "the host is yours, but its former owner's plan \(running) must finish first",
        advice: "try again in a moment")
    }
    return previous
  }

  /// Keys belong to a site: a finished plan of another site with the same key must not be returned.
  private func forgetForeign(_ key: String, owner site: String) throws {
    guard let known = tasks[key], known.site != site, key != running else { return }
    if waiting?.key == key { waiting = nil }
    if let folder = known.state.folder { try FolderRemoval.remove(folder) }
    tasks[key] = nil
  }

  /// Deletes content that is not listed. Refused while a plan is running, because it may need some.
  func prune(_ request: ContentPruneRequest) throws -> ContentPruneReply {
    try owner.admit(request.fence)
    if let running = runningKey {
      throw RPCFailure("PlanRunning", "the plan \(running) is running on this host", advice: "wait for it")
    }
    let pruned = ContentStore(configuration.state).prune(keeping: Set(request.keep))
    return ContentPruneReply(removed: pruned.removed, freedBytes: pruned.bytes)
  }

  /// Runs a read-only plan in parallel with others, at most eight at a time. The agent does not trust the sender's
  /// mark: steps that it does not know to be read-only require the owner and are recorded.
  func query(_ request: QueryRequest) async throws -> RunReport {
    try validate(request.plan)
    guard request.plan.readOnly else {
      throw RPCFailure("PlanChangesHost", "the plan \(request.plan.title) is not marked read-only")
    }
    let unknown = request.plan.steps.filter { !$0.isKnownReading }
    if !unknown.isEmpty { try owner.confirm(request.fence) }
    guard queries < 8 else {
      throw RPCFailure("TooManyQueries", "eight queries are running on this host", advice: "try again")
    }
    let secrets = try decode(request.secrets)
    try requireAll(request.plan, secrets)
    if !unknown.isEmpty, let fence = request.fence { try audit.add(steps: unknown, for: fence) }
    queries += 1
    defer { queries -= 1 }
    let state = TaskState(key: "", digest: "", plan: request.plan, folder: nil, initial: .running)
    let execution = PlanExecution(
      state, secrets: secrets, finished: [], stop: PlanExecution.StopFlag(), configuration: configuration,
      executor: queryThread, record: { _ in })
    if case .failed(let failure) = await execution.run() { state.end(failure) } else { state.end(nil) }
    return state.report
  }

  /// Stops accepting plans.
  package func close() {
    closing = true
    wakeIfIdle()
  }

  /// Stops the running plan after its current step; the journal stays open.
  package func stopAfterStep() {
    closing = true
    stop.raise()
    wakeIfIdle()
  }

  /// Waits until `close` or `stopAfterStep` was called and no plan is running.
  package func untilClosed() async {
    if closing && running == nil { return }
    await withCheckedContinuation { idleWaiters.append($0) }
  }

  /// Waits until no plan is running.
  package func untilIdle() async {
    while running != nil { await withCheckedContinuation { afterPlan.append($0) } }
  }
  private var afterPlan: [CheckedContinuation<Void, Never>] = []

  // MARK: Admission

  private func check(_ request: RunRequest, _ secrets: [String: [UInt8]]) throws {
    guard (1...512).contains(request.key.utf8.count) else {
      throw RPCFailure(code: -32602, "BadKey", "a key has 1 to 512 bytes")
    }
    try validate(request.plan)
    guard !request.plan.readOnly else {
      throw RPCFailure("PlanReadOnly", "the plan \(request.plan.title) is read-only: send it as a query")
    }
    try checkDigest(request)
    try requireAll(request.plan, secrets)
  }

  private func checkDigest(_ request: RunRequest) throws {
    guard try request.plan.digest() == request.digest else {
      throw RPCFailure(
        "DigestDiffers", "the plan \(request.plan.title) does not match the digest in the request",
        advice: "the console and the agent may support different plan formats: upgrade the agent")
    }
  }

  private func validate(_ plan: HostPlan) throws {
    guard plan.format == HostPlan.format else {
      throw RPCFailure(
        "PlanFormatUnknown", "the plan has format \(plan.format), this agent supports \(HostPlan.format)")
    }
    do { try plan.validate() } catch {
      throw RPCFailure(code: -32602, "PlanDefect", "\(error)")
    }
  }

  private func requireAll(_ plan: HostPlan, _ secrets: [String: [UInt8]]) throws {
    let absent = plan.secretNames().subtracting(secrets.keys).sorted()
    guard absent.isEmpty else {
      throw RPCFailure(
        "SecretMissing", "the request did not include secrets that the plan needs: \(absent.joined(separator: ", "))")
    }
  }

  private func decode(_ secrets: [String: String]) throws -> [String: [UInt8]] {
    try secrets.mapValues { text in
      guard let data = Data(base64Encoded: text) else {
        throw RPCFailure(code: -32602, "BadSecret", "a secret's value is not base64")
      }
      return Array(data)
    }
  }

  private func accept(_ request: RunRequest, _ secrets: [String: [UInt8]]) throws -> TaskState {
    let folder = configuration.state.task(request.key)
    let journal: Journal
    do {
      journal = try Journal.create(
        in: folder,
        accepted: .accepted(
          number: nextNumber, key: request.key, digest: request.digest, fence: request.fence, plan: request.plan))
    } catch {
      try? FolderRemoval.remove(folder)
      let failure = StepFailure(error)
      throw RPCFailure(failure.code, "the plan was not accepted: \(failure.message)")
    }
    let state = TaskState(
      key: request.key, digest: request.digest, plan: request.plan, folder: folder, initial: .running)
    tasks[request.key] = (nextNumber, request.fence.site, state)
    nextNumber += 1
    start(state, journal, secrets, finished: [])
    return state
  }

  private func goOn(_ record: TaskRecord, secrets: [String: [UInt8]]) {
    guard let state = tasks[record.key]?.state else { return }
    do {
      let journal = try Journal.reopen(in: record.folder)
      start(state, journal, secrets, finished: Set(record.bootID == bootID ? record.finished : []))
    } catch {
      let failure = StepFailure(error)
      state.end(RunFailure(code: failure.code, message: failure.message, retryable: true))
    }
  }

  // MARK: Execution

  private func start(_ state: TaskState, _ journal: Journal, _ secrets: [String: [UInt8]], finished: Set<String>) {
    running = state.key
    stop = PlanExecution.StopFlag()
    let writer = JournalWriter(journal)
    let execution = PlanExecution(
      state, secrets: secrets, finished: finished, stop: stop, configuration: configuration, executor: steps,
      record: { try writer.append($0) })
    let bootID = bootID
    Task {
      do {
        try writer.append(.running(bootID: bootID))
        let end = await execution.run(recordedBy: baseline?.beginPlan())
        if case .stopped = end {} else { await baseline?.endPlan() }
        ended(state, end, writer)
      } catch {
        let failure = StepFailure(error)
        ended(state, .failed(RunFailure(code: failure.code, message: failure.message, retryable: true)), writer)
      }
    }
  }

  private func ended(_ state: TaskState, _ end: PlanExecution.End, _ writer: JournalWriter) {
    running = nil
    switch end {
    case .stopped: break
    case .succeeded: record(state, nil, writer)
    case .failed(let failure): record(state, failure, writer)
    }
    prune()
    wakeIfIdle()
    for waiter in afterPlan { waiter.resume() }
    afterPlan = []
  }

  private func record(_ state: TaskState, _ failure: RunFailure?, _ writer: JournalWriter) {
    do {
      try writer.append(.ended(failure: failure, secretOutputs: failure == nil ? state.secretOutputNames : []))
      writer.giveBackReserve()
      state.end(failure)
    } catch {
      // The result is not on disk, so a restart would run the checks again; report what is known now.
      let why = StepFailure(error)
      state.end(
        failure ?? RunFailure(code: why.code, message: "the result was not recorded: \(why.message)", retryable: true))
    }
  }

  private func finish(_ record: TaskRecord, _ failure: RunFailure) {
    if let journal = try? Journal.reopen(in: record.folder) {
      try? journal.append(.ended(failure: failure, secretOutputs: []))
    }
    tasks[record.key]?.state.end(failure)
  }

  private func wakeIfIdle() {
    guard closing, running == nil else { return }
    for waiter in idleWaiters { waiter.resume() }
    idleWaiters = []
  }

  /// Deletes the oldest finished plans.
  private func prune() {
    let ended = tasks.filter { $0.key != running && $0.key != waiting?.key }.sorted {
      $0.value.number < $1.value.number
    }
    for (key, entry) in ended.dropLast(configuration.keptTasks) {
      if let folder = entry.state.folder { try? FolderRemoval.remove(folder) }
      tasks[key] = nil
    }
  }
}

/// Lets the execution's thread write a journal. Each journal has one execution, so calls never overlap.
private final class JournalWriter: @unchecked Sendable {
  private let journal: Journal
  init(_ journal: Journal) { self.journal = journal }
  func append(_ entry: JournalEntry) throws { try journal.append(entry) }
  func giveBackReserve() { journal.giveBackReserve() }
}

/// Deletes a directory of the agent without subdirectories.
enum FolderRemoval {
  static func remove(_ folder: String) throws {
    for name in Files.names(in: folder) ?? [] { _ = unlink("\(folder)/\(name)") }
    guard rmdir(folder) == 0 || csys_errno() == ENOENT else { throw SystemError("delete \(folder)") }
  }
}
