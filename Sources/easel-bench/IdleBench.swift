import EaselEngine
import EaselModel
import EaselPlans
import EaselRuntime
import EaselSite
import EaselStore

/// A real site at rest: the engine's own loop and a real database, with hosts and clusters that answer each look as before.
enum IdleBench {
  private static let clusters = 1000
  private static let machines = 10
  private static let minutes = 2
  /// Seconds between two looks.
  private static let pause = 15.0

  static func run() throws -> Report {
    var report = Report(
      "Rest: a real site of \(clusters) clusters and \(clusters * machines) hosts, looked at every \(short(pause)) s")
    try withTemporaryFolder { folder in
      let store = MeasuredStore(try site(in: folder + "/site"))
      let hosts = try SteadyHosts(store)
      let loop = try EngineLoop(store: store, executor: hosts, epoch: try lead(store), delegate: Alone())
      let first = try minute(loop, hosts, store)
      report.row("first minute of an engine: writes", String(first.writes), beside: "each host and cluster once")
      for _ in 1..<minutes {
        let next = try minute(loop, hosts, store)
        report.row("each further minute: writes", String(next.writes), beside: "goal 0")
        report.row("each further minute: commits", String(next.commits), beside: "goal 0")
        report.row("each further minute: processor time", seconds(next.cost.cpu), beside: "\(next.looks) looks")
      }
    }
    return report
  }

  private static func site(in path: String) throws -> SQLiteStore {
    let store = try SiteLoading.load(
      in: StateDirectory(given: path), name: "bench", clusters: clusters, machines: machines, freeHosts: 0,
      version: KubernetesVersion(major: 1, minor: 31, patch: 4), as: Actor(name: "bench"))
    try store.write(epoch: nil) { writer in
      guard var site = try writer.objects(Site.self).first else { return }
      site.spec.simulation = nil
      try writer.put(site, expecting: nil)
    }
    return store
  }

  private static func lead(_ store: any SiteStore) throws -> Int64 {
    try store.write(epoch: nil) { writer in
      let epoch = try writer.lease().epoch + 1
      try writer.setLease(Lease(epoch: epoch, holder: "bench", expiresAt: .zero))
      return epoch
    }
  }

  private static func minute(
    _ loop: EngineLoop, _ hosts: SteadyHosts, _ store: MeasuredStore
  ) throws -> (writes: Int64, commits: Int, looks: Int, cost: Cost) {
    let (version, commits, looks) = (try store.latestVersion(), store.commits, hosts.looks)
    let cost = try measure {
      for _ in 0..<Int(60 / pause) {
        hosts.answer(after: pause)
        while try loop.turn() {}
      }
    }
    return (try store.latestVersion() - version, store.commits - commits, hosts.looks - looks, cost)
  }

  /// Nobody else leads here.
  private final class Alone: EngineLoopDelegate {
    func keepLeading() {}
    func read<T>(_ body: () throws -> T) throws -> T { try body() }
    func didCommit(_ decision: Decision, about scope: Scope, forgotten: [String]) {}
    func didConflict(_ error: EaselError, unexplained: Int) {}
    func submit(_ change: DefinitionChange) {}
  }
}

/// Hosts that do nothing but stand there, their disks and clocks moving a little, as those of real ones do.
private final class SteadyHosts: Executor {
  private(set) var now = Timestamp.wallClock()
  private(set) var looks = 0
  private let hosts: [Host]
  private let clusters: [UID: ClusterObservation]
  private let uids: [String: UID]
  private var asked: Set<UID> = []
  private var seen: [ObservationWithSecrets] = []

  init(_ store: any SiteStore) throws {
    hosts = try store.read { try $0.objects(Host.self) }
    let all = try store.read { try $0.objects(Cluster.self) }
    clusters = Dictionary(
      uniqueKeysWithValues: all.compactMap { cluster in cluster.status.observed.map { (cluster.uid, $0) } })
    uids = Dictionary(uniqueKeysWithValues: all.map { ($0.name, $0.uid) })
  }

  func answer(after seconds: Double) {
    now = now.adding(seconds: seconds)
    for host in hosts {
      var inventory = host.status.inventory
      inventory?.clockSkewSeconds = Double(looks % 7) / 100
      if inventory?.disks.isEmpty == false { inventory?.disks[0].freeBytes -= Int64(looks % 5) << 20 }
      see(
        host.uid,
        .host(
          HostObservation(
            reachable: true, bootID: host.status.bootID, agentVersion: host.status.agentVersion, inventory: inventory,
            ownerCluster: host.status.cluster.flatMap { uids[$0] })))
    }
    for uid in asked { if let cluster = clusters[uid] { see(uid, .cluster(cluster)) } }
    asked = []
  }

  private func see(_ object: UID, _ value: ObservationValue) {
    looks += 1
    let observation = Observation(
      object: object, source: "bench", sequence: Int64(looks), observedAt: now, value: value)
    seen.append(ObservationWithSecrets(observation: observation))
  }

  func look(_ looks: [ObservationRequest]) {
    for case .cluster(let request) in looks { asked.insert(request.context.clusterUID) }
  }

  func take() -> [ObservationWithSecrets] {
    defer { seen = [] }
    return seen
  }

  func start(_ tasks: [DurableTask]) {}
  func recover(_ tasks: [DurableTask]) {}
  func cancel(_ tasks: [DurableTask]) {}
  func update(_ site: Site) {}
  func watch(_ hosts: [Host]) {}
  func notice(_ hosts: [Host]) {}
  func save(in writer: any StoreWriter) {}
  func saved() {}
  func idle(until deadline: Timestamp?, milliseconds: Int64) -> Bool { true }
  var isUnderWay: Bool { false }
  func end() {}
}
