import EaselKube
import EaselModel
import EaselPlans
import EaselProcess
import EaselRuntime
import EaselSite
import EaselStore
import EaselYAML
import FoundationEssentials
import Glibc
import SimulatedClusterAPI

/// Many pivoted clusters, and an engine that has not seen them yet. One real API server stands for all of them: each has its own kubeconfig,
/// TLS connections and objects there, and all share one node.
enum LookBench {
  private static let clusters = ProcessInfo.processInfo.environment["EASEL_BENCH_CLUSTERS"].flatMap { Int($0) } ?? 1000
  private static let restSeconds = 120
  private static let user = Actor(name: "bench")

  static func run() throws -> Report {
    var report = Report("Controller mode: \(clusters) pivoted clusters on one real API server, simulated controllers")
    let config = try MoveBench.kubeconfig()
    let client = try KubeClient(Access(config, context: "controllers"))
    let kubeconfig = try config.standalone(context: "admin")
    try blocking { try await create(on: client, kubeconfig) }
    try withTemporaryFolder { folder in
      let gate = try site(in: folder, kubeconfig)
      let startedAt = Date.now.timeIntervalSince1970
      let engine = try ChildProcess(ChildProcess.Launch(["bin/easel", "--state", folder, "engine"]))
      defer { engine.signal(SIGKILL) }
      let start = monotonicSeconds()
      try poll(until: "all clusters run") {
        if try statistics(of: engine.pid)[2] == "Z" { throw BenchError("the engine has ended") }
        return try gate.snapshot().clusters.allSatisfy { $0.status.phase == .running }
      }
      let wall = monotonicSeconds() - start
      let runningAt = Date.now.timeIntervalSince1970
      // Until the polls have spread over their interval.
      sleep(50)
      let restingAt = Date.now.timeIntervalSince1970
      let usedBefore = try processorSeconds(of: engine.pid)
      sleep(UInt32(restSeconds))
      let usedAtRest = try processorSeconds(of: engine.pid) - usedBefore
      // The engine runs on while the log is read, so requests are counted by their timestamps.
      let times = try AuditLog(["EASEL_TEST_AUDIT"]).calls.map(\.time)
      let callsAtStart = times.count { $0 >= startedAt && $0 < runningAt }
      let callsAtRest = times.count { $0 >= restingAt && $0 < restingAt + Double(restSeconds) }
      report.row("until all are shown as Running", seconds(wall))
      report.row("requests a second meanwhile", short(Double(callsAtStart) / wall), beside: "\(callsAtStart) in all")
      report.row("requests a second afterwards", short(Double(callsAtRest) / Double(restSeconds)))
      report.row("percent of a core afterwards", short(usedAtRest * 100 / Double(restSeconds)))
      try measureFailure(client, gate, &report)
      let status = try String(contentsOfFile: "/proc/\(engine.pid)/status", encoding: .utf8)
      for (field, title) in [("RssAnon", "own memory"), ("VmHWM", "most memory")] {
        let line = status.split(separator: "\n").first { $0.hasPrefix(field) } ?? ""
        report.row("the engine's \(title)", mebibytes((Int64(line.filter(\.isNumber)) ?? 0) << 10))
      }
    }
    return report
  }

  /// The node of all clusters fails at once.
  private static func measureFailure(_ client: KubeClient, _ gate: LocalSite, _ report: inout Report) throws {
    let viewer = PresenceLock(.viewerOfCluster(UID("c0")), in: gate.directory)
    defer { withExtendedLifetime(viewer) {} }
    sleep(5)
    let start = monotonicSeconds()
    try blocking { try await setNode(isReady: false, on: client) }
    for (title, name) in [("the cluster on the screen", "c0"), ("the last of all clusters", nil)] {
      try poll(until: "a failure shows for \(title)") {
        try !gate.snapshot().clusters.contains { $0.status.phase == .running && (name ?? $0.name) == $0.name }
      }
      report.row("until a failure shows for \(title)", seconds(monotonicSeconds() - start))
    }
  }

  private static func poll(until description: String, _ condition: () throws -> Bool) throws {
    let deadline = monotonicSeconds() + 600
    while try !condition() {
      guard monotonicSeconds() < deadline else { throw BenchError("timed out waiting until \(description)") }
      usleep(200_000)
    }
  }

  private static func setNode(isReady: Bool, on client: KubeClient) async throws {
    // Most of a real node's size is the list of its images.
    let images = (0..<50).map {
      ["names": ["registry.example/image-\($0)@sha256:\(String(repeating: "0", count: 64))"]] as JSON
    }
    let status: JSON = [
      "conditions": [["type": "Ready", "status": isReady ? "True" : "False"]], "images": .array(images),
    ]
    try await client.patch(.node, "shared", below: "status", ["status": status])
  }

  private static func own(_ kubeconfig: String, of cluster: String) -> String { "\(kubeconfig)\n# \(cluster)" }

  private static var spec: Cluster.Spec {
    var spec = Cluster.Spec(
      mode: .controller, profile: .init(name: "kubeadm", version: "1.0.0"),
      kubernetesVersion: KubernetesVersion(major: 1, minor: 34, patch: 3))
    spec.infrastructure = .init(environment: "dev", account: "demo", management: "lab")
    return spec
  }

  private static func create(on client: KubeClient, _ kubeconfig: String) async throws {
    try await KubeKind.define(on: client)
    @Sendable func cluster(_ name: String) -> Cluster {
      Cluster(metadata: Metadata(name: name, uid: "", createdAt: .zero), spec: spec)
    }
    for text in try AgentManifests.render(
      cluster: cluster("c0"), profile: .builtIn(at: .zero), variables: [:], image: ""
    ).prefix(2) {
      for document in try YAMLReader.documents(bytes: Array(text.utf8), file: "the agent's manifests") {
        try await client.apply(KubeObject(document.root.json), as: "bench", force: true)
      }
    }
    var settings = SimulatedControllers.Settings()
    settings.kubeconfig = { own(kubeconfig, of: $0) }
    let controllers = SimulatedControllers(client, in: "default", cloud: SimulatedCloud(), settings: settings)
    let task = Task { try await controllers.run() }
    try await withThrowingTaskGroup(of: Void.self) { group in
      for number in 0..<clusters {
        if number >= 16 { try await group.next() }
        group.addTask {
          try await TestCluster(name: "c\(number)", namespace: "default", machines: 1).create(on: client)
          try await client.create(KubeObject(AgentManifests.definition(cluster("c\(number)"))))
        }
      }
      try await group.waitForAll()
    }
    try await controllers.rest()
    task.cancel()
    _ = await task.result
    for try await node in client.list(.node) { try await client.delete(.node, node.name) }
    try await client.create(KubeObject(.node, "shared"))
    try await setNode(isReady: true, on: client)
    for machine in try await client.list(.machine, in: "default").objects {
      try await client.patch(
        .machine, machine.name, in: "default", below: "status", ["status": ["nodeRef": ["name": "shared"]]])
    }
  }

  /// A site that knows of the clusters, and has not looked at them.
  private static func site(in folder: String, _ kubeconfig: String) throws -> LocalSite {
    let directory = StateDirectory(given: folder)
    let store = try SiteFounding.found(
      in: directory, name: "bench", simulation: nil, contentDirectory: nil, as: user)
    let gate = LocalSite(directory: directory, store: store, starter: nil)
    _ = try gate.submit(
      [
        .addManagement(name: "lab", spec: Management.Spec(server: "lab")),
        .addAccount(name: "demo", spec: Account.Spec(environment: "dev")),
      ], sealing: ["management/lab": ["kubeconfig": Secret(kubeconfig)]], as: user, placing: { $1 })
    let now = Timestamp.wallClock()
    try store.write(epoch: nil) { writer in
      for number in 0..<clusters {
        var cluster = Cluster(
          metadata: Metadata(name: "c\(number)", uid: UID("c\(number)"), createdAt: now), spec: spec)
        cluster.status.initializedAt = now
        cluster.status.pivotedAt = now
        try writer.setSecret(
          ObjectReference(cluster).secret("kubeconfig"), Secret(own(kubeconfig, of: cluster.name)), expiresAt: nil)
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
