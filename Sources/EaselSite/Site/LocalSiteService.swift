import EaselAgentProtocol
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSiteAPI
import EaselStore
import Synchronization

/// The site of an interactive front end. While it exists, it holds the viewer lock, so the engine keeps polling hosts.
package final class LocalSiteService: SiteService {
  /// Blocks until an operation has ended; throws unless it succeeded.
  package typealias Waiter = @Sendable (ObjectReference, LocalSite) throws -> Void

  let directory: StateDirectory
  private let contentFolder: String?
  private let wait: Waiter
  private let starter: EngineStarter
  private let viewer: ViewerLockHolder
  private let shown = Mutex<(cluster: UID?, lock: ViewerLock?)>((nil, nil))
  /// Every repaint asks about the same holder.
  private let buildCache = Mutex<(holder: String, other: OtherBuild?)>(("", nil))

  /// - Parameter contentFolder: for a site that is created; nil gives it a store of its own.
  package init(_ directory: StateDirectory, contentFolder: String?, wait: @escaping Waiter) {
    self.directory = directory
    self.contentFolder = contentFolder
    self.wait = wait
    // Simulated operations run slowly enough to be watched.
    starter = EngineStarter(directory: directory, options: ["--pace", "20"])
    viewer = ViewerLockHolder(directory)
    viewer.begin()
  }

  package func show(cluster: UID?) {
    shown.withLock { shown in
      if shown.cluster != cluster { shown = (cluster, cluster.flatMap { ViewerLock(directory, cluster: $0) }) }
    }
  }

  /// Opens the site; nil if there is none. With a `writeError`, it is a read-only copy.
  package func open() throws -> (site: LocalSite, writeError: EaselError?)? {
    guard directory.heldSite else { return nil }
    let store = try directory.openStoreToRead(memory: .follower)
    return (LocalSite(directory: directory, store: store, starter: starter), store.refusal)
  }

  package func create(_ choice: SiteChoice, as actor: Actor) async throws -> any SiteAccess {
    defer { viewer.begin() }
    return try await onOwnThread { try self.createBlocking(choice, as: actor) }
  }

  private func createBlocking(_ choice: SiteChoice, as actor: Actor) throws -> any SiteAccess {
    var simulation: Site.Simulation?
    if case .simulated = choice { simulation = Site.Simulation() }
    let store = try SiteFounding.found(
      in: directory, name: "site", simulation: simulation, contentDirectory: simulation == nil ? contentFolder : nil,
      as: actor)
    let site = LocalSite(directory: directory, store: store, starter: starter)
    switch choice {
    case .simulated(let count): try Self.addSimulatedHosts(count, to: store, in: directory, as: actor, wait: wait)
    case .thisMachine:
      _ = try site.submit(.addHost(name: ThisMachine.hostName(), spec: .thisMachine(), labels: [:]), as: actor)
    case .overSSH: break
    }
    return site
  }

  /// Adds simulated hosts like real ones, with an engine that runs at full speed.
  package static func addSimulatedHosts(
    _ count: Int, to store: any SiteStore, in directory: StateDirectory, as actor: Actor, wait: Waiter
  ) throws {
    let site = LocalSite(directory: directory, store: store, starter: EngineStarter(directory: directory))
    let intents = (1...count).map { number in
      let host = SiteFounding.simulatedHost(number)
      return Intent.addHost(name: host.name, spec: host.spec, labels: [:])
    }
    for operation in try site.submit(intents, as: actor).compactMap(\.operation) { try wait(operation, site) }
  }

  package func ensureEngine() throws {
    viewer.begin()
    try LocalSite(directory: directory, store: directory.openStore(), starter: starter).startEngine()
  }

  package func leader(holder: String) -> (process: Int, startedAt: Timestamp)? {
    guard let leader = LeaseHolder(holder), let startedAt = leader.startedAt else { return nil }
    return (Int(leader.pid), startedAt)
  }

  package func isLeaderGone(of lease: Lease) -> Bool {
    !lease.isLed(in: directory) || lease.hindrance(in: directory) != nil
  }

  package func otherBuild(holder: String) -> OtherBuild? {
    buildCache.withLock { cache in
      if cache.holder == holder { return cache.other }
      cache = (holder, nil)
      if let leader = LeaseHolder(holder), leader.isOfAnotherBuild {
        cache.other = OtherBuild(
          engine: leader.build?.description, own: Build.current.description, process: Int(leader.pid))
      }
      return cache.other
    }
  }
}
