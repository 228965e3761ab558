import EaselAgentProtocol
import EaselAppliance
import EaselContent
import EaselFiles
import EaselFleet
import EaselModel
import EaselPlans
import EaselProcess
import EaselRuntime
import EaselSiteAPI
import FoundationEssentials

/// A site's upgrade of Easel itself: a request puts the release in place, the engine tries it, and the new engine upgrades the agents.
package final class SiteUpgrade {
  private let directory: StateDirectory
  private var checkedAt: Int64 = 0
  private var agentsCheckedAt: Int64?
  /// By host, when its last upgrade was requested, as far as the events were read.
  private var agentsRequestedAt: [UID: Timestamp] = [:]

  package init(_ directory: StateDirectory) { self.directory = directory }

  /// Copies a release out of the site's content, and leaves it for the engine.
  ///
  /// - Parameter items: its files, as a trusted index has them.
  static func request(_ version: ReleaseNumber, _ items: [ContentIndex.Item], at site: LocalSite, as actor: Actor)
    throws
  {
    let (directory, snapshot) = (site.directory, try site.snapshot())
    guard !LocalBoxService.isBox else {
      throw EaselError(
        .refused, .agentOfImage, "on a box, Easel is part of the image",
        advice: "build one with that release, and roll it out")
    }
    let lock = try directory.releaseLock(waiting: 0)
    defer { withExtendedLifetime(lock) {} }
    let release = ReleaseJournal.Release(version: version, folder: folder(of: version, items), actor: actor.name)
    try ReleaseContent.install(
      items, from: directory.contentFolder(of: snapshot.site), to: "\(directory.releases)/\(release.folder)")
    try site.store.write(epoch: nil) { writer in
      try writer.append(
        AuditRecord(
          at: .wallClock(), actor: actor.name, verb: "upgrade-site", object: ObjectReference(snapshot.site),
          detail: "from Easel \(Build.current) to \(version), with SHA-256 \(items[0].sha256)"))
    }
    var journal = ReleaseJournal(in: directory)
    journal.next = release
    journal.failure = nil
    try journal.write(in: directory)
    try site.ensureEngine()
  }

  static func folder(of version: ReleaseNumber, _ items: [ContentIndex.Item]) -> String {
    "\(version)-\(items.first?.sha256.prefix(12) ?? "")"
  }

  // MARK: In the engine's process

  /// Before the engine starts. It returns only if this release continues.
  package func tryIfDue(log: EngineLog) throws {
    guard !Launcher.isOnTrial, ReleaseJournal(in: directory).next != nil,
      try !isMoving(directory.openStore(readsHistory: false))
    else { return }
    do {
      let lock = try directory.releaseLock(waiting: 900)
      defer { withExtendedLifetime(lock) {} }
      var journal = ReleaseJournal(in: directory)
      if journal.isInTrial { try ReleaseTrial(directory).recover() }
      if let next = journal.next, let running = ReleaseJournal.running, next.version <= running {
        // The package was upgraded meanwhile.
        journal.next = nil
        try journal.write(in: directory)
      } else if !journal.isAhead {
        try ReleaseTrial(directory).run(log: log)
      }
    }
    try Launcher.handOver(directory, say: log.write)
  }

  /// Whether the engine should stop, so that this process can start again and try a release. It is called at each turn.
  ///
  /// - Parameter isLast: the engine has ended, and this is not called again.
  package func interrupts(_ store: any SiteStore, isLast: Bool = false) -> Bool {
    let time = MonotonicClock.milliseconds()
    guard !Launcher.isOnTrial, isLast || time - checkedAt >= 1000 else { return false }
    checkedAt = time
    let journal = ReleaseJournal(in: directory)
    if journal.agentsSince != nil, !isLast, time - (agentsCheckedAt ?? -60_000) >= 60_000 {
      agentsCheckedAt = time
      try? upgradeAgents(of: LocalSite(directory: directory, store: store, starter: nil))
    }
    guard journal.next != nil || journal.isAhead, (try? isMoving(store)) == false else { return false }
    // The exchange that has asked for it may still send its report.
    return !TextFile.exists(directory.fleetFolder)
      || (try? FolderLock(in: directory.fleetFolder, timeoutSeconds: isLast ? 120 : 0)) != nil
  }

  private func isMoving(_ store: any SiteStore) throws -> Bool {
    try store.read { try $0.objects(Operation.self) }.contains { $0.status.phase.isMoving }
  }

  /// Hosts that do not respond or are busy follow later. One whose upgrade has stopped or was aborted is left to a person.
  private func upgradeAgents(of site: LocalSite) throws {
    var journal = ReleaseJournal(in: directory)
    guard let since = journal.agentsSince, let release = journal.current else { return }
    let snapshot = try site.snapshot()
    let outdated = snapshot.hostsWithOlderAgents
    let busy = snapshot.busyHosts
    for host in outdated where host.takesChanges && !busy.contains(host.uid) {
      guard agentsRequestedAt[host.uid] ?? .zero < since else { continue }
      let last = try site.store.read { try $0.events(after: 0, object: host.uid, limit: 100_000) }.last {
        $0.reason == "Requested" && $0.operation?.hasPrefix("upgrade") == true
      }
      agentsRequestedAt[host.uid] = last?.at
      guard last?.at ?? .zero < since else { continue }
      _ = try? site.submit([.host(.upgrade, names: [host.name])], as: Actor(name: release.actor))
    }
    guard outdated.isEmpty else { return }
    let lock = try directory.releaseLock(waiting: 0)
    defer { withExtendedLifetime(lock) {} }
    journal = ReleaseJournal(in: directory)
    journal.agentsSince = nil
    try journal.write(in: directory)
  }
}

extension SiteSnapshot {
  /// Boxes get theirs with their image.
  var hostsWithOlderAgents: [Host] {
    guard site.spec.simulation == nil, site.restoredFrom == nil, let running = ReleaseJournal.running else { return [] }
    return hosts.filter { host in
      host.appliance == nil && !host.belongsToAnotherSite
        && host.status.agentVersion.flatMap(ReleaseNumber.init(ofBuild:)).map { $0 < running } == true
    }
  }
}
