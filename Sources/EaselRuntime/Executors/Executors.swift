import EaselAgentProtocol
import EaselEngine
import EaselModel
import EaselProcess
import EaselSimulation

/// Which executor a site's tasks go to.
enum Executors {
  static func make(
    for site: Site, directory: StateDirectory, store: any SiteStore, epoch: Int64, options: EngineOptions,
    log: EngineLog
  ) throws -> any Executor {
    if let simulation = site.spec.simulation {
      let now = site.status.simulatedNow ?? site.metadata.createdAt
      var world = try SimulatedWorld(
        seed: simulation.seed, faultRate: simulation.faultRate, parts: try store.read { try $0.worldParts() }, now: now)
      try world.addWatchedClusters(of: store)
      if simulation.appliance == true { world.installedImage = OSImage.demos[0] }
      world.tellsProgress = options.tellsProgress
      let wakeup = Wakeup()
      return SimulatedExecutor(
        world, now: now, sender: HostOwner(site: site.uid, name: site.name, epoch: epoch),
        pace: SimulatedExecutor.Pace(times: options.pace, clock: MonotonicClock.milliseconds) {
          wakeup.wait(milliseconds: $0)
        })
    }
    let (inbox, content) = (Inbox(), ContentSource(path: site.spec.contentDirectory, own: directory.ownContent))
    let hosts = HostExecutor(
      store: store, inbox: inbox, ways: try HostAccess(directory), content: content,
      backups: BackupFolder(directory: directory), layers: directory.layers,
      fence: Fence(site: site.uid.text, epoch: epoch), siteName: site.name,
      onlyLooks: site.restoredFrom != nil, logs: TaskLogs(directory), log: log)
    return RealExecutor(
      inbox: inbox, hosts: hosts, clusters: ClusterPollers(store: store, inbox: inbox, directory: directory),
      site: SiteExecutor(directory: directory, content: content, store: store, inbox: inbox))
  }
}
