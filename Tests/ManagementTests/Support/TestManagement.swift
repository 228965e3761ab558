import EaselModel
import EaselProcess
import EaselYAML
import FoundationEssentials
import SimulatedClusterAPI
import Testing

@testable import EaselKube
@testable import EaselManagement

let environment = ProcessInfo.processInfo.environment
/// The program itself, which is built beside the tests.
let easelProgram = URL(filePath: CommandLine.arguments[0]).deletingLastPathComponent().path + "/easel"

/// The definitions of Cluster API and its providers: data of those projects, which is not part of this one.
private let definitions = environment["EASEL_TEST_CRDS"] ?? "../shared/crds"
let canMove =
  environment["EASEL_TEST_KUBECONFIG"] != nil && FileManager.default.fileExists(atPath: "\(definitions)/capi-core")
let whyNot: Comment = "make kube-test runs these, with Cluster API's definitions in ../shared/crds or EASEL_TEST_CRDS"

/// One of the two real API servers that `make kube-test` has started, with Cluster API's definitions and simulated controllers.
struct TestManagement: Sendable {
  /// The user whom the audit log names for moves.
  let context: String
  let client: KubeClient
  /// Another user, for controllers and observers.
  let controllers: KubeClient

  init(_ context: String) async throws {
    try self.init(empty: context)
    try await Self.define.in(context, client)
  }

  /// Without Cluster API's definitions.
  init(empty context: String) throws {
    let config = try Self.config
    self.context = context
    client = try KubeClient(Access(config, context: context))
    let retry = RetryPolicy(maxAttempts: 60, maxDelay: 1)
    controllers = try KubeClient(
      Access(config, context: context == "admin" ? "controllers" : "target-controllers"), retry: retry)
  }

  static var config: Kubeconfig {
    get throws { try Kubeconfig(files: [#require(environment["EASEL_TEST_KUBECONFIG"])]) }
  }
  private static let define = Definitions()

  func management() async throws -> ManagementCluster {
    try await ManagementCluster(Access(Self.config, context: context), name: context)
  }

  func find(_ kind: KubeKind, _ name: String, in namespace: String) async throws -> KubeObject? {
    do { return try await controllers.get(kind, name, in: namespace) } catch let error as EaselError
      where error.code == "NotFound"
    { return nil }
  }

  /// Waits until controllers have said of so many objects whether they are paused.
  func wait(for kind: KubeKind, in namespace: String, isPaused: Bool, count: Int = 1) async throws {
    var left = count
    for try await event in client.watch(kind, in: namespace) {
      guard case .changed(let object) = event else { continue }
      if object.pausedCondition?.status == (isPaused ? "True" : "False") { left -= 1 }
      if left <= 0 { break }
    }
  }

  /// What a move takes along, without what differs on each side.
  func contents(of namespace: String) async throws -> [String: JSON] {
    var contents: [String: JSON] = [:]
    for kind in KubeKind.clusterAPI {
      for object in try await controllers.list(kind, in: namespace).objects {
        var fields = object.json
        fields.metadata = [
          "labels": object.metadata.labels, "annotations": object.metadata.annotations,
          "finalizers": object.metadata.finalizers,
          "owners": .array(object.owners.map { "\($0.kind.string ?? "") \($0.name.string ?? "")" }),
        ]
        fields.status = object.copiedStatus
        fields.status.observedGeneration = .null
        contents[object.description] = fields
      }
    }
    return contents
  }
}

/// Installs the definitions once for each API server.
private actor Definitions {
  private var done: [String: Task<Void, any Error>] = [:]

  func `in`(_ context: String, _ client: KubeClient) async throws {
    let task = done[context] ?? Task { try await Self.install(client) }
    done[context] = task
    try await task.value
  }

  private static func install(_ client: KubeClient) async throws {
    var all: [KubeObject] = []
    for folder in ["capi-core", "kubeadm-bootstrap", "kubeadm-controlplane", "capd", "clusterctl"] {
      for file in try FileManager.default.contentsOfDirectory(atPath: "\(definitions)/\(folder)") {
        let bytes = Array(try Data(contentsOf: URL(filePath: "\(definitions)/\(folder)/\(file)")))
        all += try YAMLReader.documents(bytes: bytes, file: file).map { KubeObject($0.root.json) }
      }
    }
    _ = try await inParallel(all) { definition in
      var definition = definition
      // As clusterctl does when it installs a provider.
      definition.metadata.labels["clusterctl.cluster.x-k8s.io"] = ""
      definition.metadata.creationTimestamp = .null
      // Older versions take the server as long again.
      definition.json.spec.versions = .array(definition.spec.versions.array?.filter { $0.storage == true } ?? [])
      // Like AWS's templates, so that the simulated provider can write conditions there.
      if definition.spec.names.kind == "DevMachineTemplate", var version = definition.spec.versions.array?.first {
        version.schema.openAPIV3Schema.properties.status = [
          "type": "object", "x-kubernetes-preserve-unknown-fields": true,
        ]
        version.subresources.status = [:]
        definition.json.spec.versions = [version]
      }
      do { try await client.create(definition) } catch let error as EaselError where error.code == "AlreadyExists" {}
    }
    // The server needs a moment until it serves what is defined.
    for kind in KubeKind.clusterAPI {
      try await waitUntil("\(kind) is served") { (try? await client.list(kind).objects) != nil }
    }
  }
}
