/// Where a plan runs: a host's place in its cluster. What one kind of task needs beyond that is its own input.
package struct TaskContext: Codable, Sendable, Hashable {
  /// A cluster member as seen by the others.
  package struct Member: Codable, Sendable, Hashable {
    package var nodeName: String
    package var address: String
    package var podCIDR: String
    package var role: Machine.Role
    package var link: Machine.Link?

    package init(nodeName: String, address: String, podCIDR: String, role: Machine.Role) {
      (self.nodeName, self.address, self.podCIDR, self.role) = (nodeName, address, podCIDR, role)
    }
  }

  package var clusterName: String
  package var clusterUID: UID
  package var distribution: String
  package var version: KubernetesVersion
  package var endpoint: String
  package var clusterPodCIDR: String
  /// The layer that connects the pods; nil for the built-in bridge network.
  package var networkLayer: String?
  package var serviceCIDR: String
  /// The member on the target host. For tasks on a control-plane host about another node, that host.
  package var member: Member
  /// All other members, for the routes, sorted by node name.
  package var others: [Member]
  /// The address of the endpoint's name on this host.
  package var endpointAddress: String
  /// Nil for the defaults.
  package var settings: NodeSettings?
  /// True if the plan must not write a file from the definition over someone's edit.
  package var keepsEdits: Bool?
  /// True if nobody has asked for the operation.
  package var isAutomatic: Bool?
  /// Nil for a cluster that Easel has created.
  package var origin: Cluster.Origin?
  /// True if the cluster is only watched. Its hosts then have none of Easel's programs but the agent.
  package var isWatched: Bool?

  enum CodingKeys: String, CodingKey {
    case clusterName, clusterUID, distribution, version, endpoint, clusterPodCIDR, networkLayer, serviceCIDR, member,
      others, endpointAddress, settings, keepsEdits, isAutomatic, origin, isWatched
  }

  package init(
    clusterName: String, clusterUID: UID, distribution: String, version: KubernetesVersion, endpoint: String,
    clusterPodCIDR: String, networkLayer: String? = nil, serviceCIDR: String, member: Member, others: [Member] = [],
    endpointAddress: String
  ) {
    self.clusterName = clusterName
    self.clusterUID = clusterUID
    self.distribution = distribution
    self.version = version
    self.endpoint = endpoint
    self.clusterPodCIDR = clusterPodCIDR
    self.networkLayer = networkLayer
    self.serviceCIDR = serviceCIDR
    self.member = member
    self.others = others
    self.endpointAddress = endpointAddress
  }
}
