import EaselClusterAPI
import EaselKube
import EaselModel
import EaselProcess

/// A cluster in which Cluster API runs, with the kinds that it defines there.
package struct ManagementCluster: Sendable {
  /// For messages: its context or file.
  package let name: String
  package let client: KubeClient
  /// The UID of its namespace `kube-system`: two addresses of one cluster have the same.
  let uid: String
  let kinds: [MovableKind]

  /// - Throws: `NoClusterAPI` where it is not installed.
  package init(_ access: Access, name: String) async throws {
    self.name = name
    // A wrong address is reported soon. Later the server may be away for a minute or two, as when it is upgraded.
    uid = try await KubeClient(access).get(.namespace, "kube-system").uid
    client = try KubeClient(access, retry: RetryPolicy(maxAttempts: 30, maxDelay: 5))
    var kinds: [MovableKind] = []
    for selector in ["clusterctl.cluster.x-k8s.io"] + Environment.all.compactMap(\.provider.moves?.definitionSelector) {
      let found = try await client.list(.customResourceDefinition, labels: selector).objects.compactMap {
        MovableKind($0)
      }
      kinds += found.filter { new in !kinds.contains { $0.kind == new.kind } }
    }
    self.kinds = kinds
    guard kinds.contains(where: \.isCluster) else {
      throw EaselError(
        .notFound, .noClusterAPI, "there is no Cluster API on \(name)",
        advice: "install it with: \(easel: "management init NAME --kubeconfig FILE --environment ENVIRONMENT")")
    }
  }

  /// - Throws: `ProviderMissing` without the environment's provider.
  package func requireProvider(of environment: Environment) throws {
    let kind = environment.clusterKind
    if kinds.contains(where: { $0.serves(kind) }) { return }
    throw EaselError(
      .notFound, .providerMissing, "\(name) has no provider for \(kind) of \(kind.apiVersion)",
      advice:
        "install it with: \(easel: "management init NAME --kubeconfig FILE --environment ENVIRONMENT"); upgrade an older one with clusterctl"
    )
  }

  /// - Parameter providers: nil for all that it has.
  /// - Throws: `ProvidersNotReady` if one of them has no pod that works.
  package func requireAvailable(_ providers: [String]?) async throws {
    for deployment in try await client.list(.deployment, labels: "cluster.x-k8s.io/provider").objects
    where providers?.contains(deployment.provider ?? "") ?? true {
      guard deployment.isDown else { continue }
      throw EaselError(
        .failed, .providersNotReady, "\(deployment) has no working pod on \(name)",
        advice: "see why: kubectl get pods -n \(deployment.namespace ?? "")")
    }
  }

  /// What is there of a cluster that has been deleted.
  ///
  /// - Returns: apart from the rest, what has no owner and costs nothing, such as a ClusterResourceSet with its resources.
  package func leftovers(of cluster: String, in namespace: String) async throws -> (left: [String], kept: [String]) {
    let labels = "\(MoveLabel.cluster)=\(cluster)"
    let found = try await inParallel(kinds.filter(\.isNamespaced)) {
      try await client.list($0.kind, in: namespace, labels: labels).objects
    }.joined()
    func isKept(_ object: KubeObject) -> Bool {
      object.owners.isEmpty && !object.isBeingDeleted
        && ["ResourceSet", "Template", "Identity", "IPPool"].contains(where: object.kind.name.hasSuffix)
    }
    let kept = found.filter(isKept).flatMap { object in
      [object.reference] + (object.spec.resources.array ?? []).map { "\($0.kind.string ?? "") \($0.name.string ?? "")" }
    }
    return (found.filter { !isKept($0) }.map(\.description).sorted(), kept.sorted())
  }

  func find(_ kind: KubeKind, _ name: String, in namespace: String) async throws -> KubeObject? {
    try await client.find(kind, name, in: namespace)
  }

  /// All objects of a namespace that could belong to clusters, and what has no namespace.
  func objects(in namespace: String) async throws -> [KubeObject] {
    let core = [KubeKind.secret, .configMap].map { MovableKind($0) }
    return try await inParallel(kinds + core) { kind in
      try await client.list(kind.kind, in: kind.isNamespaced ? namespace : nil).objects
    }.flatMap { $0 }
  }

  /// The Secrets in the namespaces of the providers that define these kinds.
  func providerSecrets(for identities: Set<KubeKind>) async throws -> [KubeObject] {
    let providers = Set(kinds.filter { identities.contains($0.kind) }.map(\.provider))
    do {
      let entries = try await client.list(ProviderSetup.inventory).objects
      // A definition without the label can belong to any provider.
      let namespaces = Set(entries.filter { !providers.isDisjoint(with: [$0.name, nil]) }.compactMap(\.namespace))
      return try await inParallel(namespaces.sorted()) { try await client.list(.secret, in: $0).objects }.flatMap { $0 }
    } catch let error as EaselError where error.is(.unknownKind) {
      return []
    }
  }
}

extension Environment {
  var clusterKind: KubeKind { KubeKind(infrastructureKind.apiVersion, infrastructureKind.name) }
}
