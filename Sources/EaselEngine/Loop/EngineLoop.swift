package import EaselModel

/// What the loop needs of who runs it: a process that leads a site, or a test or a preview that plays one.
package protocol EngineLoopDelegate: AnyObject {
  /// Called before each decision, since many together may take longer than a lease holds. Throws when another engine leads.
  func keepLeading() throws
  /// Reads the whole site, which takes long as well.
  func read<T>(_ body: () throws -> T) throws -> T
  /// A decision is on disk, and its tasks are handed out.
  ///
  /// - Parameter forgotten: the names of the tasks that it has deleted.
  func didCommit(_ decision: Decision, about scope: Scope, forgotten: [String])
  /// A commit failed because somebody else wrote what it stands on.
  ///
  /// - Parameter unexplained: how many times in a row the store had nothing new that explains it.
  func didConflict(_ error: EaselError, unexplained: Int)
  /// Submits a change that was made in the cluster itself, as `Admission.admit` takes it.
  ///
  /// - Throws: a conflict if the cluster has changed meanwhile.
  func submit(_ change: DefinitionChange) throws
}

/// The engine while it leads, one turn after another: what was seen and what was changed goes into the state, the engine decides about
/// what that touches, all that is ready is committed in one transaction, and only then are tasks handed out.
///
/// Processes, tests and previews run this same loop; only the executor and the store differ. Nothing in here is needed to go on after a
/// kill at any moment: what was committed is found again, what was not was never handed out. What executors saw is kept until the
/// transaction that holds it is on disk.
package final class EngineLoop {
  package let epoch: Int64
  package private(set) var state = SiteState()
  package private(set) var statistics = EngineStatistics()
  /// When an operation was last written, in the site's time.
  package private(set) var movedAt: Timestamp
  /// Hosts that have answered, or not answered, since this engine leads.
  package private(set) var looked: Set<UID> = []
  /// The store's version that the state agrees with.
  package private(set) var version: Int64 = 0

  private let store: any SiteStore
  private let executor: any Executor
  private let rules: EngineRules
  private let delegate: any EngineLoopDelegate
  private var queue = ScopeQueue()
  /// Decided and not yet on disk.
  private var batch = Batch()
  /// Seen and not yet on disk.
  private var sightings: [ObservationWithSecrets] = []
  /// Changes in clusters themselves, to be submitted when all that was decided is on disk.
  private var definitionChanges: [DefinitionChange] = []
  /// Conflicts in a row that nothing new in the store explains.
  private var unexplained = 0

  /// - Parameter epoch: of the lease, which the caller holds.
  package init(
    store: any SiteStore, executor: any Executor, epoch: Int64, rules: EngineRules = EngineRules(),
    delegate: any EngineLoopDelegate
  ) throws {
    (self.store, self.executor, self.epoch, self.rules, self.delegate) = (store, executor, epoch, rules, delegate)
    movedAt = executor.now
    try reload()
  }

  /// Asks about the tasks that an earlier leader handed out, or was about to: nobody knows what became of them until their hosts say.
  ///
  /// - Returns: how many they are.
  package func recover() throws -> Int {
    let open = state.openTasks
    // Asking takes a host over, which is for an operator to confirm where the site was restored.
    guard !open.isEmpty, state.site?.restoredFrom == nil else { return 0 }
    try store.write(epoch: epoch) { writer in
      for var task in open where task.status.state == .running {
        task.status.state = .unknown
        try writer.put(task, expecting: nil)
      }
    }
    try synchronise()
    executor.recover(state.openTasks)
    return open.count
  }

  /// When there is something to decide about although nothing happens.
  package func nextTime() -> Timestamp? { queue.nextTime() }

  /// Whether something touched the scope since it was last decided about.
  package func isDue(_ scope: Scope) -> Bool { queue.contains(scope) }

  /// Whether nothing is to be decided about now.
  package func isSettled() throws -> Bool { try queue.isEmpty && store.latestVersion() == version }

  /// Takes in what other processes wrote.
  package func synchronise() throws {
    guard try store.latestVersion() != version else { return }
    let changes = try store.read { try $0.changes(since: version) }
    guard changes.complete else { return try reload() }
    version = changes.version
    queue.add(state.apply(changes))
    if changes.records.contains(where: { $0.kind == .operation }) { movedAt = executor.now }
    if let site = changes.records.of(Site.self).last { executor.update(site) }
    if changes.records.contains(where: { $0.kind == .host })
      || changes.deleted.contains(where: { $0.kind == .host })
    {
      executor.watch(Array(state.hosts))
    }
  }

  /// Reads the whole site again.
  private func reload() throws {
    (state, version) = try delegate.read {
      try store.read { (try SiteState(reading: $0), try $0.latestVersion()) }
    }
    queue.add(state.allScopes)
    if let site = state.site { executor.update(site) }
    executor.watch(Array(state.hosts))
  }

  /// One turn: what was seen, what follows from it, the commit, what is handed out.
  ///
  /// - Returns: whether anything came of it.
  package func turn() throws -> Bool {
    let seen = executor.take()
    // What was seen of a real host or cluster is written as far as it is news: a new engine looks for itself.
    let isSimulated = state.site?.spec.simulation != nil
    sightings += seen.filter { isSimulated || $0.isToBeKept }
    for sighting in seen {
      if case .host = sighting.observation.value { looked.insert(sighting.observation.object) }
      queue.add(state.apply(sighting.observation))
    }
    var came = false
    for scope in queue.take(at: executor.now) {
      try delegate.keepLeading()
      if try decide(scope, again: true) { came = true }
    }
    if !sightings.isEmpty || !batch.isEmpty {
      try flush()
      came = true
    }
    return try submitDefinitionChanges() || came
  }

  /// What comes of them is taken in like the change of any other process.
  private func submitDefinitionChanges() throws -> Bool {
    let changes = definitionChanges
    definitionChanges = []
    for change in changes {
      // Whoever was faster has changed the cluster, about which is decided again.
      do { try delegate.submit(change) } catch let error as EaselError where error.category == .conflict {}
    }
    return !changes.isEmpty
  }

  /// Decides about one scope and adds what comes of it to the batch.
  private func decide(_ scope: Scope, again: Bool) throws -> Bool {
    guard let decision = decision(about: scope) else { return false }
    statistics.decisions += 1
    if !decision.isEmpty {
      if batch.touches(decision) {
        // It stands on something that this batch changes already, for example the same free host: after the commit, again.
        try flush()
        return again ? try decide(scope, again: false) : true
      }
      batch.add(decision, of: scope)
    }
    queue.lookAgain(scope, at: decision.lookAgain)
    if !decision.looks.isEmpty { executor.look(decision.looks) }
    if let change = decision.definitionChange { definitionChanges.append(change) }
    return !decision.isEmpty
  }

  /// What the engine would decide now; nil where the scope is gone.
  package func decision(about scope: Scope) -> Decision? {
    state.snapshot(for: scope, epoch: epoch).map { Engine.decide($0, now: executor.now, rules: rules) }
  }

  /// Commits what was seen and decided, then hands out what that allows.
  private func flush() throws {
    let written: [[Record]]
    do {
      written = try commit()
    } catch let error as EaselError where error.category == .conflict && !error.is(.leadershipLost) {
      // Somebody edited what was read: nothing was written, so look and decide again.
      statistics.conflicts += 1
      queue.add(batch.scopes)
      batch = Batch()
      return try learn(from: error)
    }
    unexplained = 0
    let done = batch
    batch = Batch()
    sightings = []
    executor.saved()
    for (index, decision) in done.decisions.enumerated() {
      let cancelled = decision.cancels.compactMap { state.tasks[$0] }
      let forgotten = decision.deletes.compactMap { $0.kind == .task ? state.tasks[$0.uid]?.name : nil }
      // The scope itself has nothing more to decide: deciding is idempotent, and what is seen next puts it in the queue again.
      queue.add(state.apply(decision, written: written[index]).subtracting([done.scopes[index]]))
      // Except for an operation that was interrupted.
      if written[index].of(Operation.self).contains(where: { $0.spec.interrupts != nil && $0.status.phase.isFinal }) {
        queue.add([done.scopes[index]])
      }
      let hosts = written[index].of(Host.self)
      if !hosts.isEmpty { executor.notice(hosts) }
      if decision.deletes.contains(where: { $0.kind == .host }) { executor.watch(Array(state.hosts)) }
      if !cancelled.isEmpty { executor.cancel(cancelled) }
      let tasks = written[index].of(DurableTask.self).filter { $0.status.state == .pending }
      if !tasks.isEmpty { executor.start(tasks) }
      if written[index].contains(where: { $0.kind == .operation }) { movedAt = executor.now }
      statistics.tasks += tasks.count
      delegate.didCommit(decision, about: done.scopes[index], forgotten: forgotten)
    }
  }

  /// Takes in what a conflict is about. Where the store has nothing new, the state here is not what is stored: it is read again.
  private func learn(from conflict: EaselError) throws {
    let known = version
    try synchronise()
    if version == known { unexplained += 1 }
    delegate.didConflict(conflict, unexplained: version == known ? unexplained : 0)
    if version == known { try reload() }
  }

  private func commit() throws -> [[Record]] {
    var end = version
    let written = try store.write(epoch: epoch) { writer in
      let alone = try writer.latestVersion() == version
      for sighting in sightings {
        for secret in sighting.secrets {
          try writer.setSecret(secret.name, secret.value, expiresAt: secret.expiresAt)
        }
        try writer.append(sighting.observation)
      }
      let written = try batch.decisions.map { try $0.commit(to: writer) }
      try executor.save(in: writer)
      // What others wrote in between is still to be taken in.
      if alone { end = try writer.latestVersion() }
      return written
    }
    version = end
    statistics.commits += 1
    return written
  }
}

/// Decisions that go into one transaction, none of which stands on what another of them changes.
private struct Batch {
  var scopes: [Scope] = []
  var decisions: [Decision] = []
  private var changed: Set<UID> = []

  var isEmpty: Bool { decisions.isEmpty }

  func touches(_ decision: Decision) -> Bool {
    decision.reads.contains { changed.contains($0.uid) } || decision.writes.contains { changed.contains($0.uid) }
      || decision.newClaims.contains { changed.contains($0.host) }
      || decision.deletes.contains { changed.contains($0.uid) }
      || decision.releasedClaims.contains { changed.contains($0) }
  }

  mutating func add(_ decision: Decision, of scope: Scope) {
    scopes.append(scope)
    decisions.append(decision)
    for record in decision.writes { changed.insert(record.uid) }
    for claim in decision.newClaims { changed.insert(claim.host) }
    for (_, uid) in decision.deletes { changed.insert(uid) }
    changed.formUnion(decision.releasedClaims)
  }
}

/// What an engine has done since it leads.
package struct EngineStatistics: Sendable {
  package var decisions = 0
  package var commits = 0
  package var conflicts = 0
  package var tasks = 0

  package init() {}
}
