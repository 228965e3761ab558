package import EaselModel

extension TaskContext {
  /// With all that follows from the cluster's definition.
  package init(_ cluster: Cluster, distribution: String, member: Member, endpointAddress: String) {
    self.init(
      clusterName: cluster.name, clusterUID: cluster.uid, distribution: distribution,
      version: cluster.spec.kubernetesVersion, endpoint: cluster.endpointOrDefault,
      clusterPodCIDR: cluster.spec.network.podCIDR, serviceCIDR: cluster.spec.network.serviceCIDR, member: member,
      endpointAddress: endpointAddress)
    origin = cluster.spec.origin
    if cluster.isWatched { isWatched = true }
  }
}
