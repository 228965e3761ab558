import EaselKube
import EaselModel
import EaselProcess
import EaselRuntime
import EaselStore
import FoundationEssentials
import Glibc
import SimulatedClusterAPI

/// Many clusters in controller mode on one real API server, and an engine that has not seen them yet.
enum LookBench {
  private static let clusters = ProcessInfo.processInfo.environment["EASEL_BENCH_CLUSTERS"].flatMap { Int($0) } ?? 1000
  private static let restSeconds = 60
  private static let user = Actor(name: "bench")

  static func run() throws -> Report {
    var report = Report("Controller mode: \(clusters) clusters on one real API server, simulated controllers")
    let cloud = SimulatedCloud()
    let nodes = try NodeServer(cloud)
    let config = try MoveBench.kubeconfig()
    let simulation = try blocking { try await create(config, cloud, nodes) }
    defer { simulation.cancel() }
    try withTemporaryFolder { folder in
      let gate = try site(in: folder, try config.standalone(context: "admin"))
      let startedAt = Date.now.timeIntervalSince1970
      let engine = try ChildProcess(ChildProcess.Launch(["bin/easel", "--state", folder, "engine"]))
      defer { engine.signal(SIGKILL) }
      let start = monotonicSeconds()
      while try gate.snapshot().clusters.contains(where: { $0.status.phase != .running }) {
        if try statistics(of: engine.pid)[2] == "Z" { throw BenchError("the engine has ended") }
        usleep(200_000)
      }
      let wall = monotonicSeconds() - start
      let runningAt = Date.now.timeIntervalSince1970
      let usedBefore = try processorSeconds(of: engine.pid)
      sleep(UInt32(restSeconds))
      let usedAtRest = try processorSeconds(of: engine.pid) - usedBefore
      // The engine runs on while the log is read, so requests are counted by their timestamps.
      let times = try AuditLog(["EASEL_TEST_AUDIT"]).calls.map(\.time)
      let callsAtStart = times.count { $0 >= startedAt && $0 < runningAt }
      let callsAtRest = times.count { $0 >= runningAt && $0 < runningAt + Double(restSeconds) }
      report.row("until all are shown as Running", seconds(wall))
      report.row("requests a second meanwhile", short(Double(callsAtStart) / wall), beside: "\(callsAtStart) in all")
      report.row("requests a second afterwards", short(Double(callsAtRest) / Double(restSeconds)))
      report.row("processor time a minute afterwards", seconds(usedAtRest * 60 / Double(restSeconds)))
      let status = try String(contentsOfFile: "/proc/\(engine.pid)/status", encoding: .utf8)
      for (field, title) in [("RssAnon", "own memory"), ("VmHWM", "most memory")] {
        let line = status.split(separator: "\n").first { $0.hasPrefix(field) } ?? ""
        report.row("the engine's \(title)", mebibytes((Int64(line.filter(\.isNumber)) ?? 0) << 10))
      }
    }
    return report
  }

  private static func create(
    _ config: EaselKube.Kubeconfig, _ cloud: SimulatedCloud, _ nodes: NodeServer
  ) async throws -> Task<Void, any Error> {
    let client = try KubeClient(Access(config, context: "controllers"))
    try await KubeKind.define(on: client)
    var settings = SimulatedControllers.Settings()
    settings.kubeconfig = { nodes.kubeconfig(of: $0) }
    let controllers = SimulatedControllers(client, in: "default", cloud: cloud, settings: settings)
    let task = Task { try await controllers.run() }
    try await withThrowingTaskGroup(of: Void.self) { group in
      for number in 0..<clusters {
        if number >= 16 { try await group.next() }
        group.addTask {
          try await TestCluster(name: "c\(number)", namespace: "default", machines: 1).create(on: client)
        }
      }
      try await group.waitForAll()
    }
    try await controllers.rest()
    return task
  }

  /// A site that knows of the clusters, and has not looked at them.
  private static func site(in folder: String, _ kubeconfig: String) throws -> LocalSiteAccess {
    let directory = StateDirectory(given: folder)
    let store = try SiteFounding.found(
      in: directory, name: "bench", simulation: nil, contentDirectory: nil, as: user)
    let gate = LocalSiteAccess(directory: directory, store: store, starter: nil)
    _ = try gate.submit(
      [
        .addManagement(name: "lab", spec: Management.Spec(server: "lab")),
        .addAccount(name: "demo", spec: Account.Spec(environment: "dev")),
      ], sealing: ["management/lab": ["kubeconfig": Secret(kubeconfig)]], as: user, placing: { $1 })
    let now = Timestamp.wallClock()
    var spec = Cluster.Spec(
      mode: .controller, profile: .init(name: "kubeadm", version: "1.0.0"),
      kubernetesVersion: KubernetesVersion(major: 1, minor: 34, patch: 3))
    spec.infrastructure = .init(environment: "dev", account: "demo", management: "lab")
    try store.write(epoch: nil) { writer in
      for number in 0..<clusters {
        var cluster = Cluster(
          metadata: Metadata(name: "c\(number)", uid: UID("c\(number)"), createdAt: now), spec: spec)
        cluster.status.initializedAt = now
        try writer.put(cluster, expecting: 0)
      }
    }
    return gate
  }

  private static func statistics(of pid: Int32) throws -> [Substring] {
    try String(contentsOfFile: "/proc/\(pid)/stat", encoding: .utf8).split(separator: " ")
  }

  private static func processorSeconds(of pid: Int32) throws -> Double {
    let fields = try statistics(of: pid)
    return ((Double(fields[13]) ?? 0) + (Double(fields[14]) ?? 0)) / Double(sysconf(Int32(_SC_CLK_TCK)))
  }
}
