import EaselEngine
import EaselKube
import EaselModel
import EaselProcess
import EaselSite
import FoundationEssentials
import SimulatedClusterAPI
import Testing

@testable import EaselClusterAPI
@testable import EaselManagement
@testable import EaselRuntime

/// A real site with the cluster `sky`, which manages itself on an API server in memory. Its controllers and machines are SIMULATED.
final class PivotedCluster: Sendable {
  static let uid = UID("sky")

  let server: APIServer
  let client: KubeClient
  let site: TestSite
  let blueprint: Blueprint

  init(environment: Environment = .development, values: [String: String] = [:], pools: [Cluster.Pool] = []) async throws
  {
    server = try APIServer()
    client = try server.client
    site = try TestSite.temporary()
    var spec = Cluster.Spec(
      mode: .controller, profile: .init(name: "kubeadm", version: "1.0.0"),
      kubernetesVersion: KubernetesVersion(major: 1, minor: 33, patch: 4), pools: pools)
    spec.infrastructure = Cluster.Infrastructure(
      environment: environment.name, account: "demo",
      values: try Field.settle(values, environment.fields, of: environment, at: "", isSimulated: true))
    let account = Account(
      metadata: Metadata(name: "demo", uid: "demo", createdAt: .zero), spec: .init(environment: environment.name))
    blueprint = try Blueprint(name: "sky", spec: spec, account: account.spec)
    try site.gate.store.write(epoch: nil) { _ = try $0.put(account, expecting: 0) }
    try site.addPivoted(spec, kubeconfig: TestCluster.kubeconfig(server.meddledAddress))
    try await KubeKind.define(on: client)
  }

  deinit { try? FileManager.default.removeItem(atPath: site.folder) }

  var objects: ManagedCluster { ManagedCluster("sky", in: Blueprint.namespace, on: client) }

  /// Applies the objects whose kinds the API server has, without controllers.
  func define() async throws {
    try await objects.apply(blueprint.objects.map { KubeObject($0) }.filter { KubeKind.clusterAPI.contains($0.kind) })
  }

  /// Starts the controllers and the machines.
  func start() async throws -> [Task<Void, any Error>] {
    try await define()
    try await client.create(KubeObject(.daemonSet, "flat", in: "kube-system"))
    var settings = SimulatedControllers.Settings()
    let kubeconfig = TestCluster.kubeconfig(server.meddledAddress)
    (settings.kubeconfig, settings.pause) = ({ _ in kubeconfig }, .milliseconds(10))
    let cloud = SimulatedCloud()
    let controllers = SimulatedControllers(client, in: Blueprint.namespace, cloud: cloud, settings: settings)
    let nodes = SimulatedNodes(client, of: "sky", cloud: cloud)
    return [Task { try await controllers.run() }, Task { try await nodes.run() }]
  }
}

extension TestSite {
  static func temporary() throws -> TestSite {
    try TestSite(in: "\(FileManager.default.temporaryDirectory.path)/easel-site-\(UInt64.random(in: 0...UInt64.max))")
  }

  /// Stores the cluster `sky` as an earlier release has left it.
  func addPivoted(_ spec: Cluster.Spec, adopted: Cluster.Adopted? = nil, kubeconfig: String) throws {
    var cluster = Cluster(metadata: Metadata(name: "sky", uid: PivotedCluster.uid, createdAt: .zero), spec: spec)
    (cluster.status.initializedAt, cluster.status.pivotedAt, cluster.status.adopted) = (.zero, .zero, adopted)
    try gate.store.write(epoch: nil) { _ = try $0.put(cluster, expecting: 0) }
    try store(kubeconfig: kubeconfig)
  }

  var cluster: Cluster { get throws { try #require(try snapshot().clusters.first(named: "sky")) } }

  func store(kubeconfig: String) throws {
    let name = ObjectReference(try cluster).secret("kubeconfig")
    try gate.store.write(epoch: nil) { try $0.setSecret(name, Secret(kubeconfig), expiresAt: nil) }
  }

  func secret(_ name: String) throws -> String? {
    let name = ObjectReference(try cluster).secret(name)
    return try gate.store.read { try $0.secret(name) }?.text
  }

  /// The first poll of a new engine. Its secrets are stored.
  func poll() async throws -> ClusterObservation {
    let poller = ClusterPoller(PivotedCluster.uid, store: gate.store, clients: KubeClientCache(), signal: Bell())
    let observed = try #require(await poller.poll(PollSchedule(clusters: 1, isRequested: true)))
    try gate.store.write(epoch: nil) { writer in
      for secret in observed.secrets { try writer.setSecret(secret.name, secret.value, expiresAt: secret.expiresAt) }
    }
    return observed.value
  }

  /// - Returns: the exit status, and all that it printed.
  func easel(_ arguments: String...) async throws -> (status: EaselProcess.ExitStatus, text: String) {
    try await runProgram([easelProgram, "--state", folder] + arguments)
  }
}

func runProgram(_ command: [String]) async throws -> (status: EaselProcess.ExitStatus, text: String) {
  var launch = ChildProcess.Launch(command)
  (launch.output, launch.errors) = (.pipe, .pipe)
  let child = try ChildProcess(launch)
  async let errors = child.errors?.all()
  let bytes = try await (child.output?.all() ?? []) + (errors ?? [])
  return (await child.wait(), String(decoding: bytes, as: UTF8.self))
}
