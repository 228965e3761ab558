package import EaselEngine
package import EaselModel

/// A whole site on a virtual clock: a store, one or more engines of which one leads, and the simulated world.
///
/// Tests and the preview drive it; nothing in it waits or reads a clock. Each step checks the invariants.
package final class SimulatedSite {
  package let store: any SiteStore
  /// The engine that leads, which runs the same loop as one of a real site.
  package private(set) var leader: EngineLoop
  package let rules: EngineRules
  /// What happened, for people: one line for each thing decided or observed.
  package private(set) var transcript: [String] = []
  package var keepsTranscript = true
  /// Broken invariants, in the order of finding.
  package private(set) var violations: [String] = []
  package var checker = Checker()
  /// For previews: every task that was handed out, in order, and when each ended.
  var remembersTasks = false
  private(set) var handedOut: [DurableTask] = []
  private(set) var ended: [UID: Timestamp] = [:]
  private var uids = 0
  /// Another site lives in the same world, which is handed to and fro.
  package var sharesWorld = false
  private var seenForOthers: [Observation] = []
  /// Whether each decision is made twice, to see that the second changes nothing.
  package var decidesTwice = true
  /// Whether the status of clusters is compared with the world after each step.
  package var checksStatus = false
  private let executor: SimulatedExecutor
  private let onlooker = Onlooker()
  private let origin: Timestamp

  package var world: SimulatedWorld {
    get { executor.world }
    _modify { yield &executor.world }
  }
  package var now: Timestamp { executor.now }

  /// Hears what a loop does, for the site that runs it.
  private final class Onlooker: EngineLoopDelegate {
    weak var site: SimulatedSite?

    func keepLeading() {}
    func read<T>(_ body: () throws -> T) throws -> T { try body() }
    func didCommit(_ decision: Decision, about scope: Scope, forgotten: [String]) {
      site?.didCommit(decision, about: scope)
    }
    func didConflict(_ error: EaselError, unexplained: Int) {}
    func submit(_ change: DefinitionChange) throws { try site?.submit(change) }
  }

  /// - Parameter store: an empty store, or one that holds a site.
  package init(
    store: any SiteStore, world: SimulatedWorld, now: Timestamp, rules: EngineRules = EngineRules()
  ) throws {
    (self.store, self.rules) = (store, rules)
    origin = now
    let site = try store.read { try $0.objects(Site.self).first }
    executor = SimulatedExecutor(
      world, now: now, sender: HostOwner(site: site?.uid ?? "none", name: site?.name ?? "", epoch: 0))
    leader = try Self.lead(store, executor, rules, onlooker)
    onlooker.site = self
  }

  // MARK: Leaders

  private static func lead(
    _ store: any SiteStore, _ executor: SimulatedExecutor, _ rules: EngineRules, _ onlooker: Onlooker
  ) throws -> EngineLoop {
    let lease = try store.write(epoch: nil) { writer in
      let lease = Lease(epoch: try writer.lease().epoch + 1, holder: "simulated", expiresAt: .zero)
      try writer.setLease(lease)
      return lease
    }
    let owner = executor.sender
    executor.sender = HostOwner(
      site: owner.site, name: owner.name, epoch: lease.epoch, by: "operator", since: executor.now)
    return try EngineLoop(store: store, executor: executor, epoch: lease.epoch, rules: rules, delegate: onlooker)
  }

  /// A new engine takes the lead, as after a crash of the old one; returns the old one, which may still try to act.
  @discardableResult
  package func replaceLeader() throws -> EngineLoop {
    let old = leader
    leader = try Self.lead(store, executor, rules, onlooker)
    let count = try leader.recover()
    note("a new engine leads (epoch \(leader.epoch)); it checks \(count) open tasks")
    return old
  }

  /// An old leader goes on as if nothing had happened. Every change that gets through is a broken invariant.
  package func letActAgain(_ old: EngineLoop) {
    guard old.epoch < leader.epoch else { return }
    for scope in old.state.allScopes {
      guard let decision = old.decision(about: scope), !decision.isEmpty else { continue }
      if (try? store.write(epoch: old.epoch, { try decision.commit(to: $0) })) != nil {
        violate("an old leader of epoch \(old.epoch) has committed")
      }
    }
    // It may have been stopped between a commit and the handing out: agents know the keys, or refuse its epoch.
    for task in old.state.openTasks { world.start(task, from: sender(old.epoch), now: now) }
  }

  /// In whose name tasks are handed out.
  package func sender(_ epoch: Int64) -> HostOwner {
    var sender = executor.sender
    (sender.epoch, sender.since) = (epoch, now)
    return sender
  }

  // MARK: Intents

  /// Submits an intent at the site's door. Throws `EaselError` as the command line would show it.
  @discardableResult
  package func submit(_ intent: Intent, as actor: Actor = Actor(name: "operator")) throws -> Submission {
    try submit([intent], as: actor)[0]
  }

  /// Submits several at once, each on what those before it lead to: all of them stand, or none does.
  ///
  /// - Parameter placing: gives the error of the intent at an index its place.
  @discardableResult
  package func submit(
    _ intents: [Intent], as actor: Actor, placing: (Int, EaselError) -> EaselError = { $1 }
  ) throws -> [Submission] {
    let admitted = try store.write(epoch: nil) { writer in
      try intents.enumerated().map { index, intent in
        do {
          let site = try Self.snapshot(from: writer, now: now)
          let admitted = try Admission.admit(intent, as: actor, in: site, now: now, newUID: newUID)
          try admitted.commit(to: writer)
          return admitted
        } catch let error as EaselError { throw placing(index, error) }
      }
    }
    for admitted in admitted {
      for host in admitted.writes.of(Host.self) { world.ensureHost(host) }
      note("\(actor.name): \(admitted.submission.message)")
      if admitted.leastEpoch != nil { try replaceLeader() }
    }
    return admitted.map(\.submission)
  }

  /// Submits what somebody has changed in a cluster itself.
  private func submit(_ change: DefinitionChange) throws {
    let admitted = try store.write(epoch: leader.epoch) { writer in
      let admitted = try Admission.admit(
        change, in: Self.snapshot(from: writer, now: now), content: { _ in nil }, now: now, newUID: newUID)
      try admitted.commit(to: writer)
      return admitted
    }
    note("\(Actor.clusterDefinition.name): \(admitted.submission.message)")
  }

  private func newUID() -> UID {
    uids += 1
    return UID("u\(uids)-\(now.milliseconds)")
  }

  package func snapshot() throws -> SiteSnapshot { try Self.snapshot(of: store, now: now) }

  package static func snapshot(of store: any SiteStore, now: Timestamp) throws -> SiteSnapshot {
    try store.read { try snapshot(from: $0, now: now) }
  }

  private static func snapshot(from reader: any StoreReader, now: Timestamp) throws -> SiteSnapshot {
    let objects = try SiteIndex(reading: reader)
    let site = objects[Site.self].first ?? Site(metadata: Metadata(name: "none", uid: "none", createdAt: now))
    return SiteSnapshot(
      version: try reader.latestVersion(), site: site, now: now, objects: objects, lease: try reader.lease(),
      engineRuns: true)
  }

  // MARK: Steps

  /// Does the next thing: takes a turn of the engine, or lets time go on to the next event. False when nothing is left to do.
  package func step() throws -> Bool {
    try leader.synchronise()
    if try leader.turn() {
      checker.check(self)
      return true
    }
    let times = [world.nextEvent(), leader.nextTime()].compactMap { $0 }
    guard let next = times.min(), next.seconds(since: now) < SimulatedWorld.longestLeap else { return false }
    // What is due already is decided about again; time goes on all the same.
    advance(to: max(next, now.adding(seconds: 0.001)))
    return true
  }

  /// Steps until the operation has ended, or waits for the operator or for something that does not come by itself.
  package func run(_ operation: String, limit: Double = 14_400) throws -> Operation {
    let end = now.adding(seconds: limit)
    while true {
      let known = try store.read { try $0.object(Operation.self, name: operation) }
      if let known, known.status.phase.isFinal || known.status.phase == .stopped, !executor.hasNews,
        try leader.isSettled()
      {
        return known
      }
      let more = try step()
      if !more || now > end {
        guard let last = try store.read({ try $0.object(Operation.self, name: operation) }) else {
          throw EaselError(.notFound, .unknownOperation, "there is no operation \(operation)")
        }
        return last
      }
    }
  }

  /// Steps until nothing is left to do, or the time is over.
  package func settle(seconds: Double = 600) throws {
    let end = now.adding(seconds: seconds)
    while now <= end, try step() {}
  }

  /// Lets time go on, at most to the given time; what happens on the way is taken in by the next step.
  package func advance(to time: Timestamp) {
    let seen = executor.advance(to: max(now, time))
    if sharesWorld { seenForOthers += seen }
    seen.forEach(describe)
    checker.check(self)
  }

  /// What was seen in the world since another site that shares it let time go on there.
  package func overhear(_ seen: [Observation], now time: Timestamp) {
    executor.hear(seen, now: time)
    seen.forEach(describe)
  }

  /// What this site has seen since the last call, for another site that shares its world.
  package func takeSeen() -> [Observation] {
    defer { seenForOthers = [] }
    return seenForOthers
  }

  private func didCommit(_ decision: Decision, about scope: Scope) {
    for reason in decision.reasons { note(reason) }
    if remembersTasks {
      handedOut += decision.newTasks
      for task in decision.writes.of(DurableTask.self) { ended[task.uid] = task.status.finishedAt }
    }
    // Deciding about what was just decided decides nothing, unless something else has touched it.
    guard decidesTwice, !leader.isDue(scope), let again = leader.decision(about: scope), !again.isEmpty else { return }
    let what = again.writes.map { "\($0.kind.rawValue) \($0.name)" }.joined(separator: ", ")
    violate("deciding twice is not the same: \(what); \(again.reasons.joined(separator: "; "))")
  }

  // MARK: Words

  package func violate(_ message: String) {
    if !violations.contains(message) { violations.append(message) }
    note("BROKEN: \(message)")
  }

  package func forgetTranscript() { transcript = [] }

  package func note(_ line: String) {
    guard keepsTranscript else { return }
    let seconds = Int(now.seconds(since: origin))
    let clock = "\(seconds / 60):\(seconds % 60 < 10 ? "0" : "")\(seconds % 60)"
    transcript.append(String(repeating: " ", count: max(0, 7 - clock.count)) + clock + "  " + line)
  }

  private func describe(_ seen: Observation) {
    guard keepsTranscript, case .task(let status) = seen.value, status.state == .failed else { return }
    if let task = leader.state.tasks[seen.object], let failure = status.failure {
      note("\(task.spec.item): \(task.spec.step) failed: \(failure.code): \(failure.message)")
    }
  }
}
