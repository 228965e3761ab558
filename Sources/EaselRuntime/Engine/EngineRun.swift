import EaselEngine
import EaselModel
import EaselProcess

/// A process's time as leader: it runs the loop, keeps the lease, forgets old history, and knows when it is no longer needed.
final class EngineRun {
  /// Seconds of the site's time after which open operations that do not move are not worth staying for, with `untilIdle`.
  private static let patience = 7200.0

  /// Seconds that credentials are waited for before the engine ends, with `untilIdle`.
  private static let credentialPatience = 60.0

  /// Seconds that a real site is watched after something in it went wrong, and for its hosts' first answers, and that a simulated
  /// one is let go on after the last operation moved, with `untilIdle`: what an engine saw last stays written until another one
  /// looks, so it must not be a host that was just starting again, nor a cluster as it was before its last step.
  private static let settling = 60.0

  private let store: any SiteStore
  private let leadership: Leadership
  private let options: EngineOptions
  private let executor: any Executor
  private let directory: StateDirectory
  private let loop: EngineLoop
  private let supervisor: Supervisor?
  private let startedAt: Timestamp
  private var pruning = HistoryPruning()

  var statistics: EngineStatistics { loop.statistics }

  init(
    directory: StateDirectory, store: any SiteStore, leadership: Leadership, options: EngineOptions, log: EngineLog
  ) throws {
    (self.store, self.leadership, self.options, self.directory) = (store, leadership, options, directory)
    let epoch = leadership.epoch ?? 0
    guard let site = try store.read({ try $0.objects(Site.self) }).first else {
      throw EaselError(.failed, .siteMissing, "the database holds no site", advice: "run: \(easel: "site init")")
    }
    executor = try leadership.renewing {
      try Executors.make(for: site, directory: directory, store: store, epoch: epoch, options: options, log: log)
    }
    startedAt = executor.now
    loop = try EngineLoop(
      store: store, executor: executor, epoch: epoch,
      delegate: Duties(
        leadership: leadership, store: store, directory: directory, log: log, isVerbose: options.verbose))
    supervisor = options.supervisor.map { [loop] in
      Supervisor(loop: loop, store: store, executor: $0(store), isTemporary: options.untilIdle) {
        PresenceLock.isHeld(by: .standby, in: directory)
      }
    }
    let open = try loop.recover()
    if open > 0 { log.write("checking \(open) tasks of an earlier leader") }
  }

  /// Leads until told to stop, or (with `untilIdle`) until nothing can go on and nobody looks at a real site; then the lease is
  /// given back.
  func run(until stop: () -> Bool) throws {
    while !stop() {
      try leadership.renewIfDue()
      try loop.synchronise()
      if try supervisor?.turn(at: executor.now) == true || loop.turn() || prune() { continue }
      let mayEnd = options.untilIdle && supervisor?.isBusy(at: executor.now) != true
      if mayEnd, isIdle, !isWatched, try leadership.release(ifStillAt: loop.version) { return }
      let deadline = [loop.nextTime(), mayEnd ? nil : supervisor?.nextTime].compactMap(\.self).min()
      let more = executor.idle(until: deadline, milliseconds: min(leadership.renewIn, 50))
      if !more, mayEnd, try leadership.release(ifStillAt: loop.version) { return }
    }
    _ = try leadership.release(ifStillAt: nil)
  }

  func end() { executor.end() }

  private func prune() throws -> Bool {
    guard let site = loop.state.site else { return false }
    return try pruning.prune(store, of: site, epoch: loop.epoch, at: executor.now, in: directory)
  }

  /// Whether somebody looks at what only this engine would observe. A simulated site does not change by itself.
  private var isWatched: Bool {
    loop.state.site?.spec.simulation == nil && PresenceLock.isHeld(by: .viewer, in: directory)
      && !PresenceLock.isHeld(by: .standby, in: directory)
  }

  /// Whether no open operation can go on: each waits for the operator, or nothing has moved for a long time.
  private var isIdle: Bool {
    // Nothing is brought forward until an operator has confirmed a change, which calls another engine.
    if loop.state.site?.restoredFrom != nil { return !isSettling }
    // What waits for credentials is asked for again by an engine that a console with other credentials starts.
    var waits: [DurableTask] = []
    for task in loop.state.tasks where !task.status.state.isFinal {
      guard task.status.state == .unknown, task.status.failure?.needsCredentials == true else { return false }
      waits.append(task)
    }
    let waiting = Set(waits.compactMap(\.spec.operation?.uid))
    // Nobody would start another engine when the window opens.
    if loop.state.operations.contains(where: {
      $0.isWaitingAsPlanned && $0.heldAt == .schedule && $0.pendingSchedule == .window
    }) {
      return false
    }
    if loop.state.operations.allSatisfy({
      $0.status.phase == .stopped || $0.heldAt == .schedule || waiting.contains($0.uid)
    }) {
      if isSettling { return false }
      return waits.isEmpty || executor.now.seconds(since: loop.movedAt) > Self.credentialPatience
    }
    return executor.now.seconds(since: loop.movedAt) > Self.patience
  }

  /// Whether a site is not seen yet as it stands. In a real one a host or a cluster has not been looked at, or stopped being well
  /// a moment ago and may be again the next; in a simulated one a look is not answered yet, or a host starts again.
  private var isSettling: Bool {
    guard let site = loop.state.site else { return false }
    if site.spec.simulation != nil {
      return executor.isUnderWay && executor.now.seconds(since: loop.movedAt) < Self.settling
    }
    if loop.state.clusters.contains(where: { $0.status.pollRequestedAt != nil }) { return true }
    if executor.now.seconds(since: startedAt) < Self.settling,
      loop.state.hosts.contains(where: { $0.status.agentVersion != nil && !loop.looked.contains($0.uid) })
        || loop.state.clusters.contains(where: { $0.status.observedAt.map { $0 < startedAt } ?? false })
    {
      return true
    }
    func isNews(_ condition: Condition?) -> Bool {
      guard let condition, condition.status != .yes else { return false }
      return executor.now.seconds(since: condition.since) < Self.settling
    }
    return loop.state.hosts.contains { $0.status.absence?.isOff != true && isNews($0.status.conditions["Reachable"]) }
      || loop.state.clusters.contains { isNews($0.status.conditions["Ready"]) }
  }
}

/// Keeps the lease while the loop works, and writes to the engine's log.
private final class Duties: EngineLoopDelegate {
  private let leadership: Leadership
  private let store: any SiteStore
  private let directory: StateDirectory
  private let log: EngineLog
  private let taskLogs: TaskLogs
  /// Whether the reasons of every decision are written.
  private let isVerbose: Bool

  init(leadership: Leadership, store: any SiteStore, directory: StateDirectory, log: EngineLog, isVerbose: Bool) {
    (self.leadership, self.store, self.directory, self.log, self.isVerbose) =
      (leadership, store, directory, log, isVerbose)
    taskLogs = TaskLogs(directory)
  }

  func keepLeading() throws { try leadership.renewIfDue() }

  func read<T>(_ body: () throws -> T) throws -> T { try leadership.renewing(during: body) }

  func didCommit(_ decision: Decision, about scope: Scope, forgotten: [String]) {
    taskLogs.remove(tasks: forgotten)
    if isVerbose { for reason in decision.reasons { log.write(reason) } }
  }

  func didConflict(_ error: EaselError, unexplained: Int) {
    if isVerbose { log.write("decides again: \(error.message)") }
    guard unexplained > 0 else { return }
    log.write("reloading the site: \(error.message)")
    // Should that not help either, the next try is not made at once.
    if unexplained > 1 { Wakeup().wait(milliseconds: min(100 << min(unexplained, 6), 5000)) }
  }

  func submit(_ change: DefinitionChange) throws {
    let message = try store.write(epoch: leadership.epoch) { writer in
      var cache = SiteCache()
      let site = try cache.snapshot(from: writer)
      let admitted = try Admission.admit(
        change, in: site, content: { try self.directory.content(for: $0, in: site) }, now: site.now,
        isTaken: { (try? writer.record(.operation, name: $0)) != nil }, newUID: UID.fresh)
      try admitted.commit(to: writer, auditedAs: .clusterDefinition, at: .wallClock())
      return admitted.submission.message
    }
    log.write("\(Actor.clusterDefinition.name): \(message)")
  }
}
