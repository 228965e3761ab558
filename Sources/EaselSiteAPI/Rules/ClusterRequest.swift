package import EaselModel

/// The user's input for a new cluster. Values that are nil get their defaults.
package struct ClusterRequest: Sendable {
  package var profile: Cluster.ProfileReference
  package var version: KubernetesVersion
  package var controlPlaneReplicas: Int?
  package var controlPlaneHosts: [String] = []
  package var endpoint: String?
  package var virtualIP: String?
  package var podCIDR: String?
  package var serviceCIDR: String?
  package var pools: [Cluster.Pool] = []
  /// Whether the pools get the default rollout of the cluster's mode instead of their own.
  package var usesDefaultRollout = false
  /// The values of the profile's variables, except masked ones.
  package var variables: [String: String] = [:]
  /// Nil for a cluster on the site's own hosts.
  package var infrastructure: Cluster.Infrastructure?
  /// For a cluster in appliance mode; it replaces `version`.
  package var image: OSImage?

  package init(profile: Cluster.ProfileReference, version: KubernetesVersion) {
    (self.profile, self.version) = (profile, version)
  }

  /// The spec to submit. Admission validates it.
  package var spec: Cluster.Spec {
    var spec = Cluster.Spec(profile: profile, kubernetesVersion: version, pools: pools, variables: variables)
    if let controlPlaneReplicas { spec.controlPlane.replicas = controlPlaneReplicas }
    spec.controlPlane.hosts = controlPlaneHosts
    spec.controlPlane.endpoint = endpoint
    spec.controlPlane.virtualIP = virtualIP
    if let podCIDR { spec.network.podCIDR = podCIDR }
    if let serviceCIDR { spec.network.serviceCIDR = serviceCIDR }
    if let infrastructure { (spec.mode, spec.infrastructure) = (.controller, infrastructure) }
    if let image { spec.use(image) }
    for index in pools.indices where usesDefaultRollout { spec.pools[index].rollout = spec.defaultRollout }
    return spec
  }
}
