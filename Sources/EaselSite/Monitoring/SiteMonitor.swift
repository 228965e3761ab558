import EaselModel
import EaselProcess
import EaselSiteAPI
import Synchronization

/// Watches the pods and samples the load of a few clusters, for one client and for as long as it is connected.
final class SiteMonitor: Sendable {
  private struct Entry {
    let route: ClusterRoute
    let watch: WorkloadWatch
    let task: Task<Void, Never>
  }

  private struct State {
    var entries: [String: Entry] = [:]
    /// The clusters that the client has asked for by name, the latest first.
    var requested: [String] = []
    /// The machines of the monitored clusters, and the store's version and the names for which they were chosen.
    var chosen: (version: Int64, requested: [String], clusters: [(cluster: Cluster, machines: [Machine])])?
  }

  private let site: LocalSite
  private let state = Mutex(State())
  private let summaries = Mutex<(period: Int64, pods: [String: PodSummary])>((0, [:]))
  private let sampler: LoadSampler
  let changes = ChangeSignal()

  /// - Parameter keepsHistory: whether the load's history is saved for the next client.
  init(_ site: LocalSite, keepsHistory: Bool) {
    self.site = site
    sampler = LoadSampler(site, keepsHistory: keepsHistory, onChange: changes.fire)
  }

  deinit {
    for entry in state.withLock({ Array($0.entries.values) }) { entry.task.cancel() }
    sampler.sample([])
  }

  /// Monitors a cluster from the next `update` on, whatever the size of the site.
  func request(_ cluster: String) {
    state.withLock { $0.requested = Array(([cluster] + $0.requested.filter { $0 != cluster }).prefix(4)) }
  }

  /// What is known now. It starts and ends watches as the site requires, and waits for nothing.
  func current(in snapshot: SiteSnapshot) -> Monitoring {
    var monitoring = Monitoring()
    let (clusters, watches) = update(for: snapshot)
    guard snapshot.site.spec.simulation == nil else { return SimulatedMonitoring.of(clusters, in: snapshot) }
    // A pod also begins to count as failing without a change, as time passes.
    let period = snapshot.now.milliseconds / 5000
    let known = summaries.withLock { $0.period == period ? $0.pods : [:] }
    for (name, watch) in watches {
      watch.state.withLock { state in
        monitoring.pods[name] = state.pods.map { pods in
          known[name].flatMap { $0.version == state.version ? $0 : nil }
            ?? PodSummary(of: pods.values, version: state.version, at: snapshot.now)
        }
        monitoring.problems[name] = state.failure?.description
      }
    }
    summaries.withLock { $0 = (period, monitoring.pods) }
    monitoring.nodes = sampler.loads
    return monitoring
  }

  /// The same, after a few seconds at most in which each cluster and each node can respond.
  func settled(in snapshot: SiteSnapshot) -> Monitoring {
    let watches = update(for: snapshot).watches
    wait(seconds: 8) {
      sampler.isSettled && watches.values.allSatisfy { $0.state.withLock { $0.pods != nil || $0.failure != nil } }
    }
    return current(in: snapshot)
  }

  /// The state of a real cluster's watch, once its pods are listed.
  func listed(_ cluster: Cluster, in snapshot: SiteSnapshot) throws -> WorkloadWatch.State {
    request(cluster.name)
    guard let watch = update(for: snapshot, samples: false).watches[cluster.name] else {
      throw EaselError(.notFound, .noKubeconfig, "cluster \(cluster.name) has no control plane yet")
    }
    wait(seconds: 60) {
      watch.state.withLock { $0.pods != nil && $0.claims != nil && $0.warnings != nil || $0.failure != nil }
    }
    let state = watch.state.withLock { $0 }
    guard state.pods == nil else { return state }
    throw state.failure
      ?? EaselError(.failed, .unreachable, "the API server of \(cluster.name) has not listed its pods within a minute")
  }

  private func wait(seconds: Int64, until isDone: () -> Bool) {
    let (end, wakeup) = (MonotonicClock.milliseconds() + seconds * 1000, Wakeup())
    while !isDone(), MonotonicClock.milliseconds() < end { wakeup.wait(milliseconds: 10) }
  }

  private func update(for snapshot: SiteSnapshot, samples: Bool = true) -> (
    clusters: [(cluster: Cluster, machines: [Machine])], watches: [String: WorkloadWatch]
  ) {
    state.withLock { state in
      if state.chosen?.version != snapshot.version || state.chosen?.requested != state.requested {
        state.chosen = (snapshot.version, state.requested, Self.choose(in: snapshot, requested: state.requested))
      }
      let clusters = state.chosen?.clusters ?? []
      guard snapshot.site.spec.simulation == nil else { return (clusters, [:]) }
      var old = state.entries
      state.entries = [:]
      for (cluster, machines) in clusters {
        let route = ClusterRoute(cluster, machines: machines, in: snapshot)
        if old[cluster.name]?.route == route {
          state.entries[cluster.name] = old.removeValue(forKey: cluster.name)
          continue
        }
        let watch = WorkloadWatch(onChange: changes.fire)
        // A version is never repeated for other contents.
        watch.state.withLock { $0.version = Int(MonotonicClock.milliseconds()) << 20 }
        state.entries[cluster.name] = Entry(
          route: route, watch: watch,
          task: Task.detached { [site] in await watch.run { try await route.connect(site, $0) } })
      }
      for entry in old.values { entry.task.cancel() }
      let watches = state.entries.mapValues(\.watch)
      if samples {
        let nodes = clusters.flatMap { cluster, machines in
          machines.map {
            LoadSampler.Node(
              machine: $0, host: $0.host.flatMap { snapshot.hosts.first($0.uid) }, watch: watches[cluster.name])
          }
        }
        sampler.sample(Array(nodes.prefix(Monitoring.nodeLimit)))
      }
      return (clusters, watches)
    }
  }

  /// Those that were asked for, then those that are not simply running, then the others by name.
  private static func choose(in site: SiteSnapshot, requested: [String]) -> [(cluster: Cluster, machines: [Machine])] {
    let others = site.clusters.lazy.filter { $0.status.initializedAt != nil && !requested.contains($0.name) }
    let clusters =
      (requested.compactMap { site.clusters.first(named: $0) }.filter { $0.status.initializedAt != nil }
      + others.filter { $0.status.phase != .running }.prefix(Monitoring.clusterLimit)
      + others.filter { $0.status.phase == .running }.prefix(Monitoring.clusterLimit))
      .prefix(Monitoring.clusterLimit)
    let uids = Set(clusters.map(\.uid))
    let machines = Dictionary(
      grouping: site.machines.filter { uids.contains($0.spec.cluster.uid) }, by: \.spec.cluster.uid)
    return clusters.map { ($0, machines[$0.uid] ?? []) }
  }
}

/// Calls its handler at the next change, once.
final class ChangeSignal: Sendable {
  let handler = Mutex<(@Sendable () -> Void)?>(nil)

  @Sendable func fire() { handler.withLock { $0.take() }?() }
}
