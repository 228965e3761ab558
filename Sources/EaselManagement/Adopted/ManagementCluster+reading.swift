import EaselKube
import EaselModel

extension ManagementCluster {
  /// A cluster's objects, and those that it uses together with others.
  ///
  /// - Parameter namespace: nil to look in all.
  /// - Throws: `NotFound`, or `SeveralClusters` of that name.
  package func objects(
    of name: String, in namespace: String?
  ) async throws -> (namespace: String, all: [KubeObject]) {
    guard let kind = kinds.first(where: \.isCluster)?.kind else { return ("", []) }
    let clusters = try await client.list(kind, in: namespace).objects
    let found = clusters.filter { $0.name == name }.compactMap(\.namespace)
    guard let first = found.first else {
      let others = clusters.map { "\($0.namespace ?? "")/\($0.name)" }.sorted()
      throw EaselError(
        .notFound, .notFound, "there is no Cluster \(name) on \(self.name)",
        advice: others.isEmpty ? "there are none" : "there are: \(others.joined(separator: ", "))")
    }
    guard found.count == 1 else {
      throw EaselError(
        .usage, .severalClusters, "there is a Cluster \(name) in the namespaces \(found.joined(separator: ", "))",
        advice: "choose one with --namespace NAME")
    }
    guard let objects = ClusterObjects(of: name, in: try await objects(in: first)) else { return (first, []) }
    return (first, objects.own + objects.shared.flatMap { $0 })
  }

  /// Whether a cluster's kubeconfig is for this very cluster.
  package func isItself(_ kubeconfig: String) async throws -> Bool {
    let own = try KubeClient(Access(kubeconfig: kubeconfig, name: "the cluster's kubeconfig"))
    return try await own.get(.namespace, "kube-system").uid == uid
  }

  package func cluster(_ name: String, in namespace: String) -> ManagedCluster {
    ManagedCluster(name, in: namespace, on: client)
  }
}
