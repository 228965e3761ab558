/// The copy of a cluster's definition in the cluster itself (namespace `easel-system`). It contains everything that
/// another site needs to adopt the cluster, and no secrets.
package struct PublishedCluster: Codable, Sendable, Hashable {
  /// The site that wrote it.
  package struct Owner: Codable, Sendable, Hashable {
    package var site: UID
    package var name: String
    package var epoch: Int64

    package init(site: UID, name: String, epoch: Int64) { (self.site, self.name, self.epoch) = (site, name, epoch) }
  }

  package struct HostEntry: Codable, Sendable, Hashable {
    package var name: String
    package var uid: UID
    package var labels: [String: String]
    package var spec: Host.Spec
    package var agentVersion: String?

    package init(name: String, uid: UID, labels: [String: String], spec: Host.Spec, agentVersion: String?) {
      (self.name, self.uid, self.labels, self.spec, self.agentVersion) = (name, uid, labels, spec, agentVersion)
    }
  }

  /// A machine that has joined, with its host.
  package struct Member: Codable, Sendable, Hashable {
    package var name: String
    package var uid: UID
    package var labels: [String: String]
    package var role: Machine.Role
    package var pool: String?
    package var nodeName: String
    package var address: String
    package var podCIDR: String
    package var status: Machine.Status
    package var host: HostEntry

    package init(_ machine: Machine, on host: Host) {
      name = machine.name
      uid = machine.uid
      labels = machine.metadata.labels
      role = machine.spec.role
      pool = machine.spec.pool
      nodeName = machine.spec.nodeName
      address = machine.address
      podCIDR = machine.podCIDR
      status = machine.status
      status.conditions = []
      self.host = HostEntry(
        name: host.name, uid: host.uid, labels: host.metadata.labels, spec: host.spec,
        agentVersion: host.status.agentVersion)
    }
  }

  package static let apiVersion = "easel.dev/v1"

  package var apiVersion = PublishedCluster.apiVersion
  package var kind = "Cluster"
  package var name: String
  package var uid: UID
  package var generation: Int64
  package var createdAt: Timestamp
  package var labels: [String: String]
  package var spec: Cluster.Spec
  package var initializedAt: Timestamp
  package var owner: Owner
  package var members: [Member]

  package init(_ cluster: Cluster, initializedAt: Timestamp, owner: Owner, members: [Member]) {
    name = cluster.name
    uid = cluster.uid
    generation = cluster.metadata.generation
    createdAt = cluster.metadata.createdAt
    labels = cluster.metadata.labels
    spec = cluster.spec
    self.initializedAt = initializedAt
    self.owner = owner
    self.members = members
  }
}

/// A cluster of another or a lost site, as the user has seen it before adopting it.
package struct Adoption: Codable, Sendable, Hashable {
  /// With the addresses that this site uses for its hosts.
  package var cluster: PublishedCluster
  /// The highest epoch that the hosts have accepted. The new owner needs a higher one.
  package var ownerEpoch: Int64
  /// Hosts that did not respond; they are adopted when they come back.
  package var absent: [String]
  /// Set if Easel did not create the cluster: it is then watched.
  package var watch: Cluster.Watch?
  /// True if such a cluster is to be managed from now on.
  package var manages: Bool?
  /// What its plan says of that.
  package var sections: [PlanSection]?

  package init(cluster: PublishedCluster, ownerEpoch: Int64, absent: [String] = []) {
    (self.cluster, self.ownerEpoch, self.absent) = (cluster, ownerEpoch, absent)
  }
}
