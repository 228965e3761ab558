import EaselKube
import EaselManagement
import EaselModel
import EaselProcess

extension ControllerCluster {
  /// The administrator's kubeconfig of a cluster, renewed if it is about to expire; nil before it has one.
  package static func kubeconfig(of cluster: Cluster, in store: any SiteStore) throws -> Secret? {
    try store.read { try ControllerCluster(cluster, in: $0) }.ownKubeconfig
  }

  /// Tries a kubeconfig that is to replace the site's.
  ///
  /// - Throws: `OtherCluster`, or the errors of the API server.
  package static func verify(kubeconfig: Secret, named file: String, for cluster: Cluster, in store: any SiteStore)
    async throws
  {
    let given = SiteKubeconfig(kubeconfig)
    let known = try store.read { try ControllerCluster(cluster, in: $0) }
    let client = try KubeClient(Access(kubeconfig: given.secret.text, name: file), retry: RetryPolicy(maxAttempts: 2))
    _ = try await client.list(.node).objects
    let hasSameAuthority = given.authorityData == known.siteKubeconfig?.authorityData
    var isSame = hasSameAuthority
    if cluster.status.pivotedAt != nil {
      // Its CA may have been replaced, and another cluster may have the same name.
      let objects = ManagedCluster(cluster.name, in: known.namespace, on: client)
      do {
        let observed = try await objects.observe(own: nil)
        isSame =
          observed.machines != nil && (hasSameAuthority || observed.endpoint == cluster.status.observed?.endpoint)
      } catch let error as EaselError where error.is(.unknownKind) { isSame = false }
    }
    guard isSame else {
      throw EaselError(
        .refused, .otherCluster, "\(file) is the kubeconfig of another cluster than \(cluster.name)",
        advice: "use /etc/kubernetes/admin.conf of one of its control planes")
    }
  }
}
