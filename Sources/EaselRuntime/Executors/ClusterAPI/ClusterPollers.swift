import EaselClusterAgent
import EaselEngine
import EaselKube
import EaselModel
import Glibc
import Synchronization

/// Polls each cluster in controller mode from the engine's first request about it until it is deleted.
final class ClusterPollers: Sendable {
  private struct Entry {
    let signal = Bell()
    /// Nil while it is in the queue.
    var task: Task<Void, Never>?
    var isRequested = true
  }

  private struct State {
    var entries: [UID: Entry] = [:]
    var onScreen: Set<UID> = []
    var screenWatch: Task<Void, Never>?
    var queue = FirstPollQueue()
  }

  private let store: any SiteStore
  private let inbox: Inbox
  private let directory: StateDirectory
  private let clients = KubeClientCache()
  private let environments = EnvironmentMonitor()
  private let state = Mutex(State())

  init(store: any SiteStore, inbox: Inbox, directory: StateDirectory) {
    (self.store, self.inbox, self.directory) = (store, inbox, directory)
  }

  func poll(_ requests: [ObservationRequest]) {
    for case .managedCluster(let uid) in requests {
      let skipsQueue = state.withLock { $0.entries[uid]?.task == nil } && isAwaited(uid)
      state.withLock { state in
        if state.screenWatch == nil {
          Self.raiseFileLimit()
          state.screenWatch = Task { await watchScreens() }
        }
        if state.entries[uid] == nil { state.queue.add(uid) }
        state.entries[uid, default: Entry()].isRequested = true
        if skipsQueue || state.entries[uid]?.task != nil { pollNow(uid, &state) }
        startQueued(&state)
      }
    }
  }

  func end() {
    state.withLock { state in
      state.queue = FirstPollQueue()
      for task in state.entries.values.map(\.task) + [state.screenWatch] { task?.cancel() }
    }
  }

  /// Whether an operation or a user waits for the poll.
  private func isAwaited(_ uid: UID) -> Bool {
    let status = try? store.read { try $0.record(.cluster, uid: uid)?.as(Cluster.self)?.status }
    return status?.operation != nil || status?.pollRequestedAt != nil
  }

  private func pollNow(_ uid: UID, _ state: inout State) {
    guard let entry = state.entries[uid] else { return }
    guard entry.task == nil else { return entry.signal.ring() }
    state.queue.remove(uid)
    start(uid, &state)
  }

  private func startQueued(_ state: inout State) {
    for uid in state.queue.admit(at: .now) { start(uid, &state) }
  }

  private func start(_ uid: UID, _ state: inout State) {
    guard let signal = state.entries[uid]?.signal else { return }
    state.entries[uid]?.task = Task { await run(uid, signal) }
  }

  private func run(_ uid: UID, _ signal: Bell) async {
    defer { state.withLock { $0.entries[uid] = nil } }
    let poller = ClusterPoller(uid, store: store, clients: clients, environments: environments, signal: signal)
    // The first interval is shorter by chance, so that the polls of all clusters spread evenly.
    var share = Double.random(in: 0.1...1)
    while !Task.isCancelled {
      let schedule = state.withLock { state in
        defer { state.entries[uid]?.isRequested = false }
        return PollSchedule(
          clusters: state.entries.count, isRequested: state.entries[uid]?.isRequested == true,
          isOnScreen: state.onScreen.contains(uid))
      }
      // In a task of its own, because a task keeps its largest stack until it ends.
      let exists = await withTaskGroup(of: Bool.self) { group in
        group.addTask { await self.report(uid, poller, schedule) }
        return await group.next() == true
      }
      guard exists else { return }
      state.withLock { state in
        state.queue.remove(uid)
        startQueued(&state)
      }
      try? await Task.sleep(for: .milliseconds(200))
      await signal.wait(seconds: schedule.intervalSeconds * share)
      share = 1
    }
  }

  /// - Returns: false once the cluster is deleted or the engine ends.
  private func report(_ uid: UID, _ poller: ClusterPoller, _ schedule: PollSchedule) async -> Bool {
    let startedAt = Timestamp.wallClock()
    guard let observed = await poller.poll(schedule), !Task.isCancelled else { return false }
    // With the time of its start: it does not show what a task has done meanwhile.
    inbox.put(.cluster(observed.value), about: uid, source: "cluster", observedAt: startedAt, secrets: observed.secrets)
    return true
  }

  private func watchScreens() async {
    while (try? await Task.sleep(for: .seconds(1))) != nil {
      let shown = PresenceLock.clusters(in: directory)
      state.withLock { state in
        for uid in shown.subtracting(state.onScreen) { pollNow(uid, &state) }
        state.onScreen = shown
        startQueued(&state)
      }
    }
  }

  /// Each cluster's client keeps about ten descriptors.
  private static func raiseFileLimit() {
    var limit = rlimit()
    let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
    guard getrlimit(resource, &limit) == 0 else { return }
    limit.rlim_cur = max(limit.rlim_cur, min(limit.rlim_max, 65_536))
    setrlimit(resource, &limit)
  }
}

/// How one cluster is polled. A failure shows after at most the interval and the timeout together.
struct PollSchedule {
  /// How many the site has.
  var clusters: Int
  var isRequested = false
  var isOnScreen = false

  /// In a large site, Cluster API's objects are read only when something suggests that they have changed.
  var isEconomical: Bool { clusters > 50 }
  var intervalSeconds: Double { isOnScreen ? 1.5 : min(48, max(15, Double(clusters) / 20)) }
  /// For a cluster that has answered quickly so far.
  var timeoutSeconds: Double { isRequested ? 60 : isOnScreen ? 2.5 : 10 }
  /// After this time everything is read again.
  var refreshSeconds: Double { isEconomical && !isOnScreen ? 3600 : isOnScreen ? 3 : 0 }

  /// After this time the leases, a write and DNS are checked again.
  func componentSeconds(isFailing: Bool) -> Double {
    isRequested ? 0 : isEconomical && !isOnScreen && !isFailing ? 300 : 10
  }
}
