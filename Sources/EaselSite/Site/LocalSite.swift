import EaselContent
import EaselEngine
import EaselHosts
import EaselModel
import EaselProcess
import EaselRuntime
import FoundationEssentials
import Synchronization

/// A site on this machine: snapshots out, intents in, each list of intents with its audit records in one transaction.
package final class LocalSite: Sendable {
  package let directory: StateDirectory
  package let store: any SiteStore
  private let starter: EngineStarter?
  private let cache = Mutex(SiteCache())
  /// Made when somebody first wants to be told.
  private let storeWatch = Mutex<StoreWatch?>(nil)
  let reading: HostReading
  /// The database that was opened; nil for a site in memory.
  private let database: FileIdentity?
  private var isOnDisk: Bool { database != nil }
  /// The engine that was last started from here: when, and the epoch of the lease that it found.
  private let started = Mutex<(at: Timestamp, epoch: Int64)?>(nil)
  private let startSeconds: Double

  /// - Parameters:
  ///   - starter: nil where no engine is to be started, for example in the engine itself.
  ///   - startSeconds: how long an engine may take from its start to the lease before it is said that none runs.
  package init(directory: StateDirectory, store: any SiteStore, starter: EngineStarter?, startSeconds: Double = 3) {
    (self.directory, self.store, self.starter, self.startSeconds) = (directory, store, starter, startSeconds)
    reading = HostReading(directory)
    database = directory.holdsSite ? FileIdentity(directory.database) : nil
  }

  package func snapshot() throws -> SiteSnapshot {
    try requireSite()
    return try cache.withLock { cache in
      var snapshot = try store.read { try cache.snapshot(from: $0) }
      snapshot.knownHosts = SSHSettings.knownHosts(inState: directory.path)
      snapshot.freeBytes = directory.freeBytes
      directory.adoptVersionTable(of: snapshot.site)
      // One that was killed holds its lease for some seconds more, which matters to who waits for it.
      if snapshot.engineRuns, snapshot.isMoving {
        snapshot.engineRuns = snapshot.lease.isLed(in: directory) && snapshot.lease.hindrance(in: directory) == nil
      }
      if !snapshot.engineRuns {
        snapshot.engineEnd = Self.engineEnd(snapshot.lease, in: directory)
        snapshot.engineExpectedUntil = engineExpectedUntil(snapshot)
      }
      return snapshot
    }
  }

  private func engineExpectedUntil(_ snapshot: SiteSnapshot) -> Timestamp? {
    // One that has led meanwhile left another epoch.
    guard let started = started.withLock({ $0 }), started.epoch == snapshot.lease.epoch else { return nil }
    if let end = snapshot.engineEnd, end.at >= started.at { return nil }
    let until = started.at.adding(seconds: startSeconds)
    return until > .wallClock() ? until : nil
  }

  /// Starts an engine where none leads, and remembers that. Returns whether it was started.
  private func ensureEngine(_ lease: Lease) throws -> Bool {
    guard let starter else { return false }
    let before = Timestamp.wallClock()
    let isStarted = try starter.ensure(lease)
    if isStarted { started.withLock { $0 = (before, lease.epoch) } }
    return isStarted
  }

  /// Why no engine brings anything forward, where that is known.
  package static func engineEnd(_ lease: Lease, in directory: StateDirectory) -> EngineEnd? {
    lease.hindrance(in: directory) ?? EngineEnd.last(in: directory)
  }

  /// Starts an engine for somebody who looks at what comes of it.
  ///
  /// - Throws: why it cannot be started, or why it has ended again at once.
  package func startEngine() throws {
    let (before, lease) = (Timestamp.wallClock(), try store.read { try $0.lease() })
    guard try ensureEngine(lease) else {
      guard let hindrance = lease.hindrance(in: directory) else { return }
      throw EaselError(.failed, .engineHindered, hindrance.reason)
    }
    for _ in 0..<15 {
      Wakeup().wait(milliseconds: 100)
      if let end = EngineEnd.last(in: directory), end.at >= before {
        throw EaselError(.failed, .engineEnded, "the engine ended at once: \(end.cause)")
      }
      if try store.read({ try $0.lease() }).isLed(in: directory) { return }
    }
  }

  /// A file that was removed can still be read by who has it open; nobody else will ever see what is written to it.
  func requireSite() throws {
    guard isOnDisk, !directory.holdsSite || FileIdentity(directory.database) != database else { return }
    if directory.holdsSite {
      throw EaselError(
        .failed, .siteReplaced, "the store in \(directory.path) was replaced, as after a rollback",
        advice: "start Easel again")
    }
    throw EaselError(
      .failed, .siteGone, "the state directory \(directory.path) no longer contains a site",
      advice: "restore it, or quit the console")
  }

  package func watch(_ onChange: @escaping @Sendable () -> Void) -> Bool {
    guard isOnDisk else { return false }
    let watch = storeWatch.withLock { watch in
      if watch == nil { watch = StoreWatch(directory) }
      return watch
    }
    return watch?.tell(onChange) ?? false
  }

  /// - Parameter completion: gets the changed site, and writes in the same transaction.
  @discardableResult
  package func submit(
    _ intents: [Intent], sealing values: [String: [String: Secret]] = [:], as actor: Actor,
    authorize: (Intent, SiteSnapshot) throws -> Void = { _, _ in }, placing: (Int, EaselError) -> EaselError = { $1 },
    completion: ((SiteSnapshot, any StoreWriter) throws -> Void)? = nil
  ) throws -> [Submission] {
    try requireSite()
    try ReleaseJournal(in: directory).requireSettled()
    // Who is told of the change looks at once: the engine that it needs is then on its way.
    if starter != nil {
      let epoch = try store.read { try $0.lease() }.epoch
      started.withLock { $0 = (.wallClock(), epoch) }
    }
    try refusePlaceholders(in: intents)
    for case .importProfile(_, let profile) in intents { try directory.layers.add(profile) }
    var intents = intents
    if intents.count == 1, case .run = intents[0] {
      intents[0] = try directory.verifyBackup(of: intents[0], in: snapshot(), store: store).intent
    }
    let admitted = try admit(
      intents, sealing: values, as: actor, authorize: authorize, placing: placing, completion: completion)
    if intents.contains(where: \.changesProfiles), let profiles = try? store.read({ try $0.objects(Profile.self) }) {
      directory.layers.prune(keeping: profiles, at: .wallClock())
    }
    if admitted.isAwaited { _ = try ensureEngine(admitted.lease) }
    return admitted.submissions
  }

  /// - Returns: also whether an engine must see it: there is an operation, new or old. What an old one waits for may be just what was
  ///   changed, for example that a host is in maintenance no more.
  private func admit(
    _ intents: [Intent], sealing values: [String: [String: Secret]], as actor: Actor,
    authorize: (Intent, SiteSnapshot) throws -> Void, placing: (Int, EaselError) -> EaselError,
    completion: ((SiteSnapshot, any StoreWriter) throws -> Void)?
  ) throws -> (submissions: [Submission], lease: Lease, isAwaited: Bool) {
    try cache.withLock { cache in
      try store.write(epoch: nil) { writer in
        // What the transaction finds before its own writes is on disk: the cache may keep it, whatever becomes of them. What it
        // writes itself goes into a copy.
        let known = try cache.snapshot(from: writer)
        var seen = cache
        let submissions = try intents.enumerated().map { index, intent in
          do {
            let sealed = intent.sealedObject.flatMap { values[$0] } ?? [:]
            let current = try seen.snapshot(from: writer)
            // Again in the transaction: the role depends on what differs from the stored spec.
            try authorize(intent, current)
            return try admit(intent, sealing: sealed, as: actor, in: current, authorize: authorize, writer)
          } catch let error as EaselError {
            throw placing(index, error)
          }
        }
        try completion?(seen.snapshot(from: writer), writer)
        let isAwaited =
          submissions.contains { $0.operation != nil } || known.operations.contains { !$0.status.phase.isFinal }
          || intents.contains { intent in
            if case .setKubeconfig = intent { return true }
            if case .configureSite(let spec, _) = intent { return spec.backupTargets != nil || !spec.receivers.isEmpty }
            guard case .addAccount(let name, _) = intent else { return false }
            return known.clusters.contains { $0.spec.infrastructure?.account == name }
          }
        return (submissions, try writer.lease(), isAwaited)
      }
    }
  }

  private func admit(
    _ intent: Intent, sealing values: [String: Secret], as actor: Actor, in snapshot: SiteSnapshot,
    authorize: (Intent, SiteSnapshot) throws -> Void, _ writer: any StoreWriter
  ) throws -> Submission {
    var admitted = try Admission.admit(
      intent, as: actor, in: snapshot, content: try directory.content(for: intent, in: snapshot),
      sealed: Set(values.keys), now: snapshot.now,
      // The store of an engine leaves ended operations out of its snapshots.
      isTaken: { (try? writer.record(.operation, name: $0)) != nil }, newUID: UID.fresh)
    for other in admitted.takenOver(in: snapshot) { try authorize(other, snapshot) }
    admitted.recordRole(of: intent, in: snapshot)
    try admitted.commit(to: writer)
    let object = admitted.auditObject
    let isKubeconfig =
      switch intent {
      case .adoptObjects, .setKubeconfig: true
      default: false
      }
    for (name, value) in values {
      guard object.kind == .cluster, !isKubeconfig else {
        try writer.setSecret(object.secret(name), value, expiresAt: nil)
        continue
      }
      // The host puts it into a manifest or into containerd's configuration, where values are in base64.
      let text = value.withBytes { Data($0).base64EncodedString() }
      let prefix = name.hasSuffix(Cluster.Settings.Registry.loginSuffix) ? "" : Cluster.variableSecret
      try writer.setSecret(object.secret(prefix + name), Secret(text), expiresAt: nil)
    }
    if admitted.submission.operation != nil, let takeOver = try SiteRestoration.confirm(snapshot.site, in: writer) {
      admitted.submission.message += "; \(takeOver)"
      admitted.auditDetail += "; \(takeOver)"
    }
    try writer.append(
      AuditRecord(
        at: .wallClock(), actor: actor.name, verb: admitted.auditVerb, object: admitted.auditObject,
        detail: admitted.auditDetail))
    return admitted.submission
  }

  /// Starts an engine if none leads although something waits for one: for who follows an operation whose engine has died.
  ///
  /// - Returns: whether one was started.
  @discardableResult
  package func ensureEngine() throws -> Bool { try ensureEngine(try store.read { try $0.lease() }) }

}
