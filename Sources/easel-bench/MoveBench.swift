import EaselKube
import EaselManagement
import EaselModel
import EaselProcess
import EaselRuntime
import FoundationEssentials
import SimulatedClusterAPI

/// Moves between two real API servers with simulated controllers: `make kube-bench` starts them.
enum MoveBench {
  private static let runs = 3
  /// Clusterctl's own moves of such clusters, as they were recorded with Cluster API 1.14.
  private static let clusterctl = [(machines: 1, calls: 334, pause: 1.4), (machines: 23, calls: 1541, pause: 18)]

  static func run() throws -> Report {
    var report = Report("Moves: real API servers, simulated controllers (median of \(runs) runs)")
    for size in clusterctl {
      let results = try blocking { try await moves(machines: size.machines) }
      let title = "\(results.objects) objects"
      let (calls, pause) = (median(results.moves.map { Double($0.calls) }), median(results.moves.map(\.pause)))
      report.row(
        "\(title): API calls", String(Int(calls)), beside: "clusterctl, recorded: \(size.calls), goal \(size.calls / 2)"
      )
      report.row(
        "\(title): paused", seconds(pause),
        beside: "clusterctl, recorded: \(short(size.pause)) s, goal \(short(size.pause / 2)) s")
    }
    return report
  }

  private static func moves(
    machines: Int
  ) async throws -> (objects: Int, moves: [(calls: Int, pause: Double)]) {
    let config = try kubeconfig()
    let cloud = SimulatedCloud()
    let cluster = TestCluster(name: "move\(machines)", namespace: "move\(machines)", machines: machines)
    var controllers: [SimulatedControllers] = []
    for context in ["controllers", "target-controllers"] {
      let client = try KubeClient(Access(config, context: context))
      try await KubeKind.define(on: client)
      controllers.append(SimulatedControllers(client, in: cluster.namespace, cloud: cloud))
    }
    let tasks = controllers.map { side in Task { try await side.run() } }
    defer { for task in tasks { task.cancel() } }
    let client = try KubeClient(Access(config, context: "controllers"))
    try await cluster.create(on: client)
    for side in controllers { try await side.rest() }
    var objects = 0
    for kind in KubeKind.clusterAPI { objects += try await client.list(kind, in: cluster.namespace).objects.count }
    var results: [(calls: Int, pause: Double)] = []
    var (from, to) = ("admin", "target")
    for _ in 0..<runs {
      let before = try AuditLog()
      try await ClusterMove(
        cluster.name, in: cluster.namespace, from: ManagementCluster(Access(config, context: from), name: from),
        to: ManagementCluster(Access(config, context: to), name: to)
      ).run()
      results.append(try AuditLog().move(of: cluster.name, since: before))
      for side in controllers { try await side.rest() }
      (from, to) = (to, from)
    }
    return (objects, results)
  }

  /// - Throws: where no API servers run.
  static func kubeconfig() throws -> EaselKube.Kubeconfig {
    guard let file = ProcessInfo.processInfo.environment["EASEL_TEST_KUBECONFIG"] else {
      throw BenchError("there is no API server to measure with: use make kube-bench")
    }
    return try Kubeconfig(files: [file])
  }
}
