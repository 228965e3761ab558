import EaselKube
import EaselModel
import FoundationEssentials
import SimulatedClusterAPI

@testable import EaselClusterAPI
@testable import EaselManagement

/// A management cluster in memory with the clusters `one` and `two`, each with an account of the same name. Its provider has the
/// credentials of a third account, `management`, as after `clusterctl init`.
struct AccountPair {
  static let names = ["one", "two"]

  let environment: Environment
  let management: APIServer

  /// - Parameter labelsSecrets: whether Secrets carry clusterctl's move label, as earlier builds wrote them.
  init(_ environment: Environment, labelsSecrets: Bool = false) async throws {
    (self.environment, management) = (environment, try APIServer())
    let client = try management.client
    for object in try components { try await client.create(object) }
    for name in Self.names {
      let blueprint = try blueprint(name)
      var secret = blueprint.credentials(credentials(name))
      if labelsSecrets { secret?.metadata.labels[MoveLabel.move] = "true" }
      for object in [secret].compactMap(\.self) + blueprint.objects { try await client.create(KubeObject(object)) }
    }
  }

  /// The text that every value and credential of an account contains.
  static func marker(_ account: String) -> String { "private-to-\(account)" }

  var providerNamespace: String { environment.credentials?.namespace ?? "provider-system" }

  private func credentials(_ account: String) -> [String: String] {
    Dictionary(uniqueKeysWithValues: (environment.credentials?.keys ?? []).map { ($0, "key-\(Self.marker(account))") })
  }

  private func values(_ account: String) -> [String: String] {
    Dictionary(uniqueKeysWithValues: environment.accountFields.map { ($0.name, Self.marker(account)) })
  }

  private func blueprint(_ name: String) throws -> Blueprint {
    var spec = Cluster.Spec(
      mode: .controller, profile: Cluster.ProfileReference(name: "kubeadm", version: "1.0.0"),
      kubernetesVersion: KubernetesVersion(major: 1, minor: 35, patch: 2),
      controlPlane: Cluster.ControlPlane(replicas: 1), pools: [Cluster.Pool(name: "workers", replicas: 1)])
    spec.infrastructure = Cluster.Infrastructure(
      environment: environment.name, account: name,
      values: try Field.settle([:], environment.fields, of: environment, at: "", isSimulated: true))
    return try Blueprint(
      name: name, spec: spec, account: Account.Spec(environment: environment.name, values: values(name)))
  }

  // MARK: The installed providers

  /// The keys under which each provider's published components store credentials.
  private static let bootstrapKeys = [
    "azure": ["AZURE_CLIENT_ID", "AZURE_CLIENT_SECRET", "client-secret"], "gcp": ["credentials.json"],
    "vsphere": ["credentials.yaml"], "maas": ["MAAS_ENDPOINT", "MAAS_API_KEY"],
  ]

  private var components: [KubeObject] {
    get throws {
      let provider = "infrastructure-\(environment.providerName)"
      let marker = JSON.string(Self.marker("management"))
      var secret = KubeObject(.secret, "bootstrap", in: providerNamespace)
      for key in Self.bootstrapKeys[environment.name] ?? ["credentials"] { secret.json.stringData[key] = marker }
      if environment.name == "azure" { secret.json.stringData.AZURE_SYNC_PERIOD = "2h" }
      secret.metadata.annotations = ["kubectl.kubernetes.io/last-applied-configuration": marker]
      let inventory = KubeObject(.provider, provider, in: providerNamespace)
      let kinds = Dictionary(grouping: try blueprint("one").objects.map { KubeObject($0) } + [inventory], by: \.kind)
      let definitions = kinds.map { kind, objects in
        var definition = kind.definition
        if objects[0].namespace == nil { definition.json.spec.scope = "Cluster" }
        return definition
      }
      let own = (definitions + [secret, inventory]).map { object in
        var object = object
        object.metadata.labels["cluster.x-k8s.io/provider"] = .string(provider)
        return object
      }
      return own
        + environment.releases.map { release in
          var deployment = KubeObject(.deployment, release.name, in: providerNamespace, ["spec": ["replicas": 1]])
          for label in release.labels { deployment.metadata.labels[label.name] = .string(label.value) }
          return deployment
        }
    }
  }

  // MARK: The pivot

  /// Installs the providers in a new cluster and moves its objects there.
  func pivot(_ name: String) async throws -> APIServer {
    let cluster = try APIServer()
    try await copyProviders(to: cluster, account: name)
    try await move(name, from: management, to: cluster)
    return cluster
  }

  func copyProviders(to target: APIServer, account: String?) async throws {
    let controller = try target.startController()
    defer { controller.cancel() }
    try await ProviderCopy(from: management.client, to: target.client).install(
      for: environment, accountVariables: account.map { environment.providerVariables(values($0), credentials($0)) })
  }

  func move(_ name: String, from source: APIServer, to target: APIServer) async throws {
    try await source.reconcile(source.client)
    let controllers = try [source, target].map { try $0.startController() }
    defer { for controller in controllers { controller.cancel() } }
    try await source.move(name, to: target).run()
  }
}

extension APIServer {
  fileprivate var access: Access {
    get throws { try Access(kubeconfig: TestCluster.kubeconfig(address), name: "test") }
  }
  var client: KubeClient { get throws { try KubeClient(access) } }

  func move(_ name: String, to target: APIServer) async throws -> ClusterMove {
    try await ClusterMove(
      name, in: Blueprint.namespace, from: ManagementCluster(access, name: "source"),
      to: ManagementCluster(target.access, name: "target"))
  }

  /// The objects that have ever contained a text, plain or in base64.
  func objects(everContaining text: String) -> Set<String> {
    func contains(_ value: JSON) -> Bool {
      guard let string = value.string else {
        return (value.array ?? Array((value.object ?? [:]).values)).contains(where: contains)
      }
      return string.contains(text)
        || String(decoding: Data(base64Encoded: string) ?? Data(), as: UTF8.self).contains(text)
    }
    return Set(events.filter { contains($0.object.json) }.map(\.object.description))
  }

  func startController() throws -> Task<Void, any Error> {
    let client = try client
    return Task {
      while true {
        // A move deletes objects between the read and the patch.
        try? await reconcile(client)
        try await Task.sleep(for: .milliseconds(50))
      }
    }
  }

  /// Writes the only statuses that a pivot waits for: available deployments, and an acknowledged pause.
  fileprivate func reconcile(_ client: KubeClient) async throws {
    for object in objects(.deployment) + objects(.cluster) {
      let available: JSON = [
        "observedGeneration": object.metadata.generation, "replicas": 1, "updatedReplicas": 1, "availableReplicas": 1,
      ]
      let paused: JSON = ["type": "Paused", "status": object.spec.paused == true ? "True" : "False"]
      let initialized: JSON = ["initialization": ["controlPlaneInitialized": true], "conditions": [paused]]
      let status = object.isCluster ? initialized : available
      if object.status == status { continue }
      try await client.patch(object.kind, object.name, in: object.namespace, below: "status", ["status": status])
    }
  }
}
