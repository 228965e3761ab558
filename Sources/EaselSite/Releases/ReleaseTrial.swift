import EaselContent
import EaselFiles
import EaselFleet
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSiteAPI
import EaselStore
import FoundationEssentials
import Glibc

/// The release that runs a site tries its successor: it saves the store, runs the new engine as its child, and judges that by its public
/// output. So nothing of a rollback depends on the new release. The caller holds the lock of the releases.
///
/// The journal says `isInTrial` from before the store is saved until the new release is `current`, or the store is back. Whoever finds
/// that without the lock restores the saved store if it is complete, and so a power cut at any point leaves one of the two working.
struct ReleaseTrial {
  /// A machine that restarts during each trial must not do so for ever.
  private static let maxAttempts = 3
  private static let startSeconds = 120.0

  private let directory: StateDirectory
  private var saved: String { directory.releases + "/store" }

  init(_ directory: StateDirectory) { self.directory = directory }

  func run(log: EngineLog) throws {
    var journal = ReleaseJournal(in: directory)
    guard var release = journal.next else { return }
    release.attempts += 1
    journal.next = release
    journal.isInTrial = true
    try? FileManager.default.removeItem(atPath: saved)
    try journal.write(in: directory)
    log.write("trying Easel \(release.version)")
    do {
      try supervise(release, after: saveStore())
    } catch {
      let reason = SecretFilter.ofProgram(EaselError(wrapping: error).message).oneLine(600)
      log.write("Easel \(release.version) is rolled back: \(reason)")
      return try rollBack(because: reason, retries: false)
    }
    journal.current = release
    journal.next = nil
    journal.isInTrial = false
    journal.failure = nil
    journal.agentsSince = .wallClock()
    try journal.write(in: directory)
    log.write("Easel \(release.version) runs the site from now on")
    removeFiles(except: journal)
  }

  /// After a trial that was cut short.
  func recover() throws {
    let attempts = ReleaseJournal(in: directory).next?.attempts ?? Self.maxAttempts
    try rollBack(because: "its trial was interrupted \(attempts) times", retries: attempts < Self.maxAttempts)
  }

  // MARK: The store

  private func saveStore() throws -> SiteSnapshot {
    // An exchange with the fleet that has begun ends first. No other one begins.
    if TextFile.exists(directory.fleetFolder) { _ = try FolderLock(in: directory.fleetFolder) }
    let store = try directory.openStore(readsHistory: false)
    var cache = SiteCache()
    let deadline = MonotonicClock.milliseconds() + 30_000
    while try store.read({ try $0.lease() }).isLed(in: directory) {
      guard MonotonicClock.milliseconds() < deadline else {
        throw failure("another engine leads the site, and does not stop")
      }
      usleep(100_000)
    }
    let partial = saved + ".partial"
    try? FileManager.default.removeItem(atPath: partial)
    try makeFolder(partial)
    // The head of the audit log first, so that the database is never behind it.
    try writeDurably(InputFile.read(directory.path + "/audit.head") ?? [], to: partial + "/audit.head", mode: 0o600)
    try store.copy(to: partial + "/copy")
    try renameDurably(partial + "/copy", to: partial + "/state.db")
    try renameDurably(partial, to: saved)
    return try store.read { try cache.snapshot(from: $0) }
  }

  private func rollBack(because reason: String, retries: Bool) throws {
    var journal = ReleaseJournal(in: directory)
    if TextFile.exists(saved) {
      // An engine that is still there ends when its database is replaced.
      for name in ["state.db-wal", "state.db-shm", "engine.end"] { unlink("\(directory.path)/\(name)") }
      for name in ["audit.head", "state.db"] {
        let copy = "\(directory.path)/\(name).partial"
        try? FileManager.default.removeItem(atPath: copy)
        try FileManager.default.copyItem(atPath: "\(saved)/\(name)", toPath: copy)
        try renameDurably(copy, to: "\(directory.path)/\(name)")
      }
    }
    let release = journal.next
    if !retries {
      journal.failure = release.map {
        SiteRelease.Failure(version: $0.version, build: $0.folder, reason: reason, at: .wallClock())
      }
      journal.next = nil
    }
    try record(release, retries ? "its trial was interrupted, and begins again" : reason)
    journal.isInTrial = false
    try journal.write(in: directory)
    removeFiles(except: journal)
  }

  private func record(_ release: ReleaseJournal.Release?, _ reason: String) throws {
    let now = Timestamp.wallClock()
    try directory.openStore(readsHistory: false).write(epoch: nil) { writer in
      guard var site = try writer.objects(Site.self).first, let release else { return }
      let message = "Easel \(release.version) was rolled back: \(reason)"
      // Hosts have accepted the epochs of the trial's engine, and the fleet its reports.
      try writer.setLease(
        Lease(epoch: writer.lease().epoch + 1000 * Int64(release.attempts), holder: "", expiresAt: .zero))
      site.restoredAt = now
      try writer.put(site, expecting: nil)
      try writer.append(
        Event(at: now, severity: .warning, reason: "RolledBack", message: message, object: ObjectReference(site)))
      try writer.append(
        AuditRecord(
          at: now, actor: release.actor, verb: "roll-back-site", object: ObjectReference(site), detail: message))
    }
  }

  private func removeFiles(except journal: ReleaseJournal) {
    let kept = ["journal.json", "sync.lock", journal.current?.folder, journal.next?.folder]
    for name in (try? FileManager.default.contentsOfDirectory(atPath: directory.releases)) ?? []
    where !kept.contains(name) {
      try? FileManager.default.removeItem(atPath: "\(directory.releases)/\(name)")
    }
  }

  // MARK: The new engine

  private func supervise(_ release: ReleaseJournal.Release, after before: SiteSnapshot) throws {
    let candidate = Candidate(program: directory.program(of: release), directory: directory)
    guard case let stated = try candidate.output("version").version.string, stated == release.version.description else {
      throw failure("its program is of another release")
    }
    let engine = try candidate.startEngine()
    defer { engine.stop() }
    let start = MonotonicClock.milliseconds()
    // Each host must be polled once.
    let limit = Self.startSeconds + Double(before.hosts.count) / 20
    let steadySeconds = before.site.spec.simulation == nil ? 15.0 : 2
    var healthySince: Int64?
    while true {
      usleep(500_000)
      if let end = engine.end { throw failure("its engine has ended: \(end)") }
      let problem = candidate.problem(comparedWith: before)
      let now = MonotonicClock.milliseconds()
      healthySince = problem == nil ? healthySince ?? now : nil
      if let healthySince, Double(now - healthySince) >= steadySeconds * 1000, engine.end == nil { return }
      if let problem, Double(now - start) > limit * 1000 { throw failure("after \(limit.asDuration), \(problem)") }
    }
  }

  private func failure(_ reason: String) -> EaselError { EaselError(.failed, .upgradeFailed, reason) }
}
