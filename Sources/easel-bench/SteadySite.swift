import EaselEngine
import EaselHostPlan
import EaselModel
import EaselPlans
import EaselRuntime
import EaselSite
import EaselStore

/// The engine's own loop on a real database, with hosts and clusters that answer each look as before.
struct SteadySite {
  let store: MeasuredStore
  let hosts: SteadyHosts
  let loop: EngineLoop

  init(in path: String, clusters: Int, machines: Int, configure: (inout Site.Spec) -> Void = { _ in }) throws {
    store = MeasuredStore(
      try SiteLoading.load(
        in: StateDirectory(given: path), name: "bench", clusters: clusters, machines: machines, freeHosts: 0,
        version: KubernetesVersion(major: 1, minor: 31, patch: 4), as: Actor(name: "bench")))
    let epoch = try store.write(epoch: nil) { writer in
      for var site in try writer.objects(Site.self) {
        site.spec.simulation = nil
        configure(&site.spec)
        try writer.put(site, expecting: nil)
      }
      let epoch = try writer.lease().epoch + 1
      try writer.setLease(Lease(epoch: epoch, holder: "bench", expiresAt: .zero))
      return epoch
    }
    hosts = try SteadyHosts(store)
    loop = try EngineLoop(store: store, executor: hosts, epoch: epoch, delegate: Alone())
  }

  /// Lets time pass, and the engine take in one answer of each host and cluster.
  func look(after seconds: Double) throws {
    try loop.synchronise()
    hosts.answer(after: seconds)
    while try loop.turn() {}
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
final class SteadyHosts: Executor {
  private(set) var now = Timestamp.wallClock()
  private(set) var looks = 0
  private let hosts: [Host]
  var clusters: [UID: ClusterObservation]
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
            reachable: true, bootID: host.status.bootID, agentVersion: host.status.agentVersion,
            agentCapabilities: [AgentCapability.items.rawValue], inventory: inventory,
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
