/// The observed state of a cluster.
///
/// A node, etcd member or certificate that a poll could not observe is kept with its own `observedAt`. Such a node is never ready, and
/// such a member never healthy.
package struct ClusterObservation: Codable, Sendable, Hashable {
  package struct Node: Codable, Sendable, Hashable {
    package var name: String
    package var ready: Bool
    package var cordoned: Bool
    package var kubeletVersion: String
    /// The boot ID that the kubelet last reported; nil if unknown.
    package var bootID: String?
    /// Nil unless the kubelet reports that it evicts pods for lack of disk space.
    package var diskPressure: Bool?
    /// When it was last observed; nil if the latest poll has observed it.
    package var observedAt: Timestamp?

    package init(name: String, ready: Bool, cordoned: Bool, kubeletVersion: String, bootID: String? = nil) {
      (self.name, self.ready, self.cordoned, self.kubeletVersion) = (name, ready, cordoned, kubeletVersion)
      self.bootID = bootID
    }
  }

  package struct EtcdMember: Codable, Sendable, Hashable {
    package var name: String
    /// Hexadecimal, as etcdctl prints it.
    package var id: String
    package var voting: Bool
    package var healthy: Bool
    package var leader: Bool
    package var databaseBytes: Int64
    package var revision: Int64?
    /// `NOSPACE` or `CORRUPT`; nil for none.
    package var alarms: [String]?
    /// When it was last observed; nil if the latest poll has observed it.
    package var observedAt: Timestamp?

    package init(name: String, id: String, voting: Bool, healthy: Bool, leader: Bool = false, databaseBytes: Int64 = 0)
    {
      self.name = name
      self.id = id
      self.voting = voting
      self.healthy = healthy
      self.leader = leader
      self.databaseBytes = databaseBytes
    }
  }

  /// A machine as Cluster API reports it.
  package struct Machine: Codable, Sendable, Hashable {
    package var name: String
    package var role: EaselModel.Machine.Role
    /// Nil for the control plane.
    package var pool: String?
    package var phase: EaselModel.Machine.Phase
    package var version: KubernetesVersion
    /// Whether it is as its template says now.
    package var isUpToDate: Bool
    /// Nil before the environment has created it.
    package var providerID: String?
    /// Nil before it has joined the cluster.
    package var nodeName: String?
    /// The condition that it waits for, with its message; nil for one that runs.
    package var waiting: String?
    /// Since when it waits to join, or for the end of its drain; nil if it does neither.
    package var waitingSince: Timestamp?
    /// Why it does not join, from the log that the environment has of its start; nil if that is not known.
    package var bootError: String?

    package init(
      name: String, role: EaselModel.Machine.Role, pool: String? = nil, phase: EaselModel.Machine.Phase,
      version: KubernetesVersion, isUpToDate: Bool, providerID: String? = nil, nodeName: String? = nil
    ) {
      (self.name, self.role, self.pool, self.phase) = (name, role, pool, phase)
      (self.version, self.isUpToDate) = (version, isUpToDate)
      (self.providerID, self.nodeName) = (providerID, nodeName)
    }
  }

  /// A provider of Cluster API in the cluster itself, or the cluster's agent.
  package struct Controller: Codable, Sendable, Hashable {
    package static let agent = "easel-agent"

    package var name: String
    package var namespace: String
    /// Nil if it is not in clusterctl's inventory.
    package var version: String?
    /// Why no pod of it works; nil if one does.
    package var problem: String?

    package init(name: String, namespace: String, version: String?, problem: String? = nil) {
      (self.name, self.namespace, self.version, self.problem) = (name, namespace, version, problem)
    }
  }

  package struct Certificate: Codable, Sendable, Hashable {
    package var node: String
    package var name: String
    package var expiresAt: Timestamp
    /// When it was last read; nil if the latest poll has read it.
    package var observedAt: Timestamp?

    package init(node: String, name: String, expiresAt: Timestamp) {
      (self.node, self.name, self.expiresAt) = (node, name, expiresAt)
    }
  }

  package struct AddOn: Codable, Sendable, Hashable {
    package var name: String
    package var version: String
    package var phase: EaselModel.AddOn.Phase
    package var message: String

    package init(name: String, version: String, phase: EaselModel.AddOn.Phase, message: String = "") {
      (self.name, self.version, self.phase, self.message) = (name, version, phase, message)
    }

    package init(from decoder: any Decoder) throws {
      let fields = try decoder.container(keyedBy: CodingKeys.self)
      name = try fields.decode(String.self, forKey: .name)
      version = try fields.decodeIfPresent(String.self, forKey: .version) ?? ""
      phase = try fields.decode(EaselModel.AddOn.Phase.self, forKey: .phase)
      message = try fields.decodeIfPresent(String.self, forKey: .message) ?? ""
    }

    package var status: EaselModel.AddOn.Status {
      EaselModel.AddOn.Status(phase: phase, message: message, version: version)
    }
  }

  /// Whether the API server responded.
  package var apiHealthy: Bool
  /// Why it did not respond.
  package var message: String
  package var nodes: [Node]
  package var etcd: [EtcdMember]
  package var certificates: [Certificate]
  /// The machines that Cluster API has for the cluster; nil in agent mode.
  package var machines: [Machine]?
  /// True if the cluster itself has its Cluster API objects although the site supposed them on the management cluster.
  package var hasPivotedUnnoticed: Bool?
  /// What Cluster API has not done yet of the definition, whatever the machines look like; nil when it has done all.
  package var rollout: String?
  /// In controller mode: what does not work in a control plane whose API responds; nil for nothing.
  package var controlPlaneProblem: String?
  /// In controller mode; nil if they were not observed.
  package var controllers: [Controller]?
  /// In controller mode: why the environment refuses the account's credentials; nil if it does not, or was not asked.
  package var credentialsProblem: String?
  /// In controller mode: the versions for which the provider has an image, oldest first; nil if that is unknown or of no use.
  package var publishedImages: [KubernetesVersion]?
  /// Nil in agent mode, and on a simulated site without an autoscaled pool.
  package var wanted: Wanted?
  /// The `host:port` that the environment has given the API servers; nil in agent mode, and before it has.
  package var endpoint: String?
  /// What the cluster's agent reports for its current definition; nil in a cluster without an agent.
  package var addOns: [AddOn]?
  /// The definition in the cluster, which others can change as well; nil in a cluster without an agent.
  package var definition: ClusterResource.Spec?
  /// In controller mode, what the cluster's agent has applied to Cluster API's objects since a site last did; nil for nothing.
  package var appliedByAgent: ClusterResource.Spec?
  /// Of every control plane, and of the workers that have a problem; nil in controller mode.
  package var probes: [Probe]?
  /// What etcd itself says; nil if that is unknown, and in controller mode.
  package var hasQuorum: Bool?
  /// Nil if it was not observed, and in a cluster without CoreDNS.
  package var dns: DNS?
  /// Nil for none.
  package var failedPulls: [FailedPull]?
  /// Nil for none.
  package var defects: [Defect]?
  /// True if the poll has searched the whole cluster for defects.
  package var isInspected: Bool?
  /// Why that search has not finished; nil if it has, or was not asked for.
  package var inspectionError: String?
  /// Nil if they were never observed, and in controller mode.
  package var volumes: [ObservedVolume]?
  /// True if those are of an earlier poll.
  package var hasOldVolumes: Bool?
  /// Nil if they were never observed, and in controller mode.
  package var services: ClusterServices?
  /// The revision of etcd when a majority of its members was last observed.
  package var lastRevision: Int64?

  package init(
    apiHealthy: Bool, message: String = "", nodes: [Node] = [], etcd: [EtcdMember] = [],
    certificates: [Certificate] = [], addOns: [AddOn]? = nil
  ) {
    self.apiHealthy = apiHealthy
    self.message = message
    self.nodes = nodes
    self.etcd = etcd
    self.certificates = certificates
    self.addOns = addOns
  }
}
