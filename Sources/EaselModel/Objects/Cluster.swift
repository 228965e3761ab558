/// The desired and observed state of a Kubernetes cluster.
package struct Cluster: Resource {
  package static let kind = Kind.cluster
  package static let words = ["cluster", "clusters", "cl"]
  package var object: Object<Spec, Status>
  package init(_ object: Object<Spec, Status>) { self.object = object }
  package var scope: UID? { uid }

  package enum Mode: String, Codable, Sendable, Hashable, CaseIterable, Spoken { case agent, appliance, controller }

  package struct ProfileReference: Codable, Sendable, Hashable {
    package var name: String
    package var version: String

    package init(name: String, version: String) { (self.name, self.version) = (name, version) }

    /// `edge-stack@1.0.0`.
    package var text: String { version.isEmpty ? name : "\(name)@\(version)" }
  }

  /// Cannot be changed after creation.
  package struct Network: Codable, Sendable, Hashable {
    package var podCIDR: String
    package var serviceCIDR: String

    package init(podCIDR: String = "10.244.0.0/16", serviceCIDR: String = "10.96.0.0/12") {
      (self.podCIDR, self.serviceCIDR) = (podCIDR, serviceCIDR)
    }
  }

  package struct ControlPlane: Codable, Sendable, Hashable {
    /// An odd number, 1...7 (etcd's practical limit).
    package var replicas: Int
    /// Preferred hosts, in order. Others are chosen from the free hosts.
    package var hosts: [String]
    /// `host:port` of the API servers; cannot be changed. Nil until it defaults to `api.<cluster>.easel.internal:6443`.
    package var endpoint: String?
    /// Whether workloads run on control planes. Nil for no; a new cluster without workers gets true.
    package var schedulable: Bool?
    /// A free address of the control planes' subnet that one of them holds at a time, by kube-vip.
    package var virtualIP: String?

    package init(replicas: Int = 1, hosts: [String] = [], endpoint: String? = nil) {
      (self.replicas, self.hosts, self.endpoint) = (replicas, hosts, endpoint)
    }
  }

  package struct Taint: Codable, Sendable, Hashable {
    package enum Effect: String, Codable, Sendable, Hashable, CaseIterable {
      case noSchedule = "NoSchedule", preferNoSchedule = "PreferNoSchedule", noExecute = "NoExecute"
    }

    package var key: String
    package var value: String?
    package var effect: Effect

    package init(key: String, value: String? = nil, effect: Effect) {
      (self.key, self.value, self.effect) = (key, value, effect)
    }

    /// As kubectl and the kubelet take it.
    package var text: String { "\(key)=\(value ?? ""):\(effect.rawValue)" }
  }

  package struct Rollout: Codable, Sendable, Hashable {
    /// How many machines of the pool may be unavailable during an upgrade. Only in controller mode can it be 0: a new machine
    /// is then ready before an old one is drained.
    package var maxUnavailable: Int
    /// Seconds before a drain is reported as blocked. 0 is refused: a drain always has a timeout.
    package var drainTimeoutSeconds: Int

    package init(maxUnavailable: Int = 1, drainTimeoutSeconds: Int = 300) {
      (self.maxUnavailable, self.drainTimeoutSeconds) = (maxUnavailable, drainTimeoutSeconds)
    }
  }

  package struct Pool: Codable, Sendable, Hashable {
    package var name: String
    package var replicas: Int
    /// Only in controller mode: the cluster autoscaler chooses a number from `replicas` to this.
    package var maxReplicas: Int?
    package var hosts: [String]
    package var labels: [String: String]
    package var taints: [Taint]
    package var rollout: Rollout

    package init(
      name: String, replicas: Int, maxReplicas: Int? = nil, hosts: [String] = [], labels: [String: String] = [:],
      taints: [Taint] = [], rollout: Rollout = Rollout()
    ) {
      self.name = name
      self.replicas = replicas
      self.maxReplicas = maxReplicas
      self.hosts = hosts
      self.labels = labels
      self.taints = taints
      self.rollout = rollout
    }
  }

  package struct Spec: Codable, Sendable, Hashable {
    package var mode: Mode
    /// Only in controller mode.
    package var infrastructure: Infrastructure?
    /// Only in appliance mode: the operating system of its boxes, which contains `kubernetesVersion`.
    package var image: OSImage.Reference?
    package var profile: ProfileReference
    /// Profiles whose layers are installed after those of `profile`, in order.
    package var addOnProfiles: [ProfileReference] {
      get { givenAddOnProfiles ?? [] }
      set { givenAddOnProfiles = newValue.isEmpty ? nil : newValue }
    }
    private var givenAddOnProfiles: [ProfileReference]?
    package var kubernetesVersion: KubernetesVersion
    /// True lets `kubernetesVersion` be of the minor after the newest known one.
    package var allowUntested: Bool?
    package var network: Network
    package var controlPlane: ControlPlane
    package var pools: [Pool]
    /// The values of the profile's variables, except masked ones: those are secrets of the site.
    package var variables: [String: String] {
      get { filledVariables ?? [:] }
      set { filledVariables = newValue.isEmpty ? nil : newValue }
    }
    private var filledVariables: [String: String]?
    /// Not in controller mode.
    package var settings: Settings {
      get { givenSettings?.value ?? Settings() }
      set { givenSettings = newValue.isEmpty ? nil : Boxed(newValue) }
    }
    private var givenSettings: Boxed<Settings>?
    package var maintenance: Maintenance {
      get { givenMaintenance?.value ?? Maintenance() }
      set { givenMaintenance = newValue == Maintenance() ? nil : Boxed(newValue) }
    }
    private var givenMaintenance: Boxed<Maintenance>?
    /// Nil for a cluster that Easel has created. Only an adoption sets it.
    package var origin: Origin? {
      get { foundOrigin?.value }
      set { foundOrigin = newValue.map { Boxed($0) } }
    }
    private var foundOrigin: Boxed<Origin>?

    private enum CodingKeys: String, CodingKey {
      case mode, infrastructure, image, profile
      case givenAddOnProfiles = "addOnProfiles"
      case kubernetesVersion, allowUntested, network, controlPlane, pools
      case filledVariables = "variables"
      case givenSettings = "settings"
      case givenMaintenance = "maintenance"
      case foundOrigin = "origin"
    }

    package init(
      mode: Mode = .agent, profile: ProfileReference, kubernetesVersion: KubernetesVersion,
      network: Network = Network(),
      controlPlane: ControlPlane = ControlPlane(), pools: [Pool] = [], variables: [String: String] = [:]
    ) {
      self.mode = mode
      self.profile = profile
      self.kubernetesVersion = kubernetesVersion
      self.network = network
      self.controlPlane = controlPlane
      self.pools = pools
      self.variables = variables
    }

    package init(from decoder: any Decoder) throws {
      let fields = try decoder.container(keyedBy: CodingKeys.self)
      let mode = try fields.decodeIfPresent(Mode.self, forKey: .mode)
      let profile = try fields.decode(ProfileReference.self, forKey: .profile)
      let version = try fields.decode(KubernetesVersion.self, forKey: .kubernetesVersion)
      self.init(mode: mode ?? .agent, profile: profile, kubernetesVersion: version)
      infrastructure = try fields.decodeIfPresent(Infrastructure.self, forKey: .infrastructure)
      image = try fields.decodeIfPresent(OSImage.Reference.self, forKey: .image)
      addOnProfiles = try fields.decodeIfPresent([ProfileReference].self, forKey: .givenAddOnProfiles) ?? []
      allowUntested = try fields.decodeIfPresent(Bool.self, forKey: .allowUntested)
      network = try fields.decodeIfPresent(Network.self, forKey: .network) ?? network
      controlPlane = try fields.decodeIfPresent(ControlPlane.self, forKey: .controlPlane) ?? controlPlane
      pools = try fields.decodeIfPresent([GivenPool].self, forKey: .pools)?.map(completed) ?? pools
      variables = try fields.decodeIfPresent([String: String].self, forKey: .filledVariables) ?? [:]
      if let given = try fields.decodeIfPresent(Settings.self, forKey: .givenSettings) { settings = given }
      if let given = try fields.decodeIfPresent(Maintenance.self, forKey: .givenMaintenance) { maintenance = given }
      origin = try fields.decodeIfPresent(Origin.self, forKey: .foundOrigin)
    }

    /// Of a pool that does not state its own. Cluster API can add a machine before it removes one; a site's hosts change in place.
    package var defaultRollout: Rollout { has(.clusterAPI) ? Rollout(maxUnavailable: 0) : Rollout() }

    /// A pool with the defaults of this cluster.
    package func newPool(_ name: String, size: PoolSize) -> Pool {
      Pool(name: name, replicas: size.replicas, maxReplicas: size.maxReplicas, rollout: defaultRollout)
    }

    private func completed(_ given: GivenPool) -> Pool {
      var pool = given.pool
      pool.rollout.maxUnavailable = given.maxUnavailable ?? defaultRollout.maxUnavailable
      return pool
    }

    /// The number of machines of all roles in the spec.
    package var machineCount: Int { controlPlane.replicas + pools.reduce(0) { $0 + $1.replicas } }
  }

  package enum Phase: String, Codable, Sendable, Hashable, CaseIterable, Spoken {
    case pending = "Pending"
    case provisioning = "Provisioning"
    case running = "Running"
    case scaling = "Scaling"
    case upgrading = "Upgrading"
    case deleting = "Deleting"
    /// An operation stopped and needs the user to act.
    case failed = "Failed"
    /// No control plane can be asked, or the last observation is too old.
    case unknown = "Unknown"
  }

  /// What the site has installed to keep the add-ons.
  package struct Agent: Codable, Sendable, Hashable {
    /// The reference of its image.
    package var image: String
    /// The profile that it was given.
    package var profile: ProfileReference

    /// When it was given its definition: what was seen of that before is old.
    package var installedAt: Timestamp

    /// The definition in the cluster as the site wrote it last, or has taken note of it since: what differs was changed there.
    package var definition: ClusterResource.Spec?

    /// Whether its image reads layers with content, and add-on profiles. Nil for false.
    package var readsContent: Bool?

    /// In controller mode, the image that the site has uploaded through the pods `easel-host`. Empty for none; nil without these pods.
    package var uploadedImage: String?

    package init(
      image: String, profile: ProfileReference, installedAt: Timestamp = .zero, definition: ClusterResource.Spec? = nil
    ) {
      (self.image, self.profile, self.installedAt, self.definition) = (image, profile, installedAt, definition)
    }
  }

  package struct Status: ObjectStatus {
    package var phase: Phase
    package var conditions: [Condition]
    /// The generation that the last finished operation applied.
    package var observedGeneration: Int64
    /// The version that all machines run; the lowest one during an upgrade; nil until the first control plane is up.
    package var kubernetesVersion: KubernetesVersion?
    package var controlPlaneReady: Int
    package var workersReady: Int
    /// The name of the running operation, if any.
    package var operation: String?
    /// When the cluster took over its own Cluster API objects; nil while a management cluster has them.
    package var pivotedAt: Timestamp?
    /// Set once the first control-plane machine is up.
    package var initializedAt: Timestamp?
    /// The latest observation of the cluster.
    package var observed: ClusterObservation?
    /// When that was, as far as it was written: see `SiteSnapshot.observedAt`.
    package var observedAt: Timestamp?
    /// The epoch of the engine that has looked at it then, and goes on doing so. Nil on a simulated site.
    package var observedBy: Int64?
    /// When etcd and the keys were last backed up.
    package var backedUpAt: Timestamp?
    /// The Kubernetes version of that backup.
    package var backedUpVersion: KubernetesVersion?
    /// The newest backup, if that was found to be damaged; `backedUpAt` is then that of the last good one.
    package var damagedBackup: String?
    /// Nil until a volume is backed up.
    package var volumeRecord: VolumeRecord?
    /// The name of a new key for Secrets, until all of them are stored with it.
    package var pendingKey: String?
    /// The result of the last check.
    package var check: ClusterCheck?
    /// Set while a user waits for an observation that is newer than this.
    package var pollRequestedAt: Timestamp?
    /// When each secret of the cluster ends, by name (`join-token`, `kubeconfig`, ...); values are in the sealed store.
    package var secrets: [String: Timestamp]
    /// The agent in the cluster, as it was last installed; nil in a cluster without one.
    package var agent: Agent?
    /// Set for a cluster of Cluster API that Easel did not create.
    package var adopted: Adopted?
    /// Set while Easel only watches the cluster.
    package var watch: Watch?
    /// Its place in the last rollout that included it.
    package var rollout: RolloutWave?

    package init() { self.init(phase: .pending) }

    package init(phase: Phase, conditions: [Condition] = []) {
      self.phase = phase
      self.conditions = conditions
      observedGeneration = 0
      controlPlaneReady = 0
      workersReady = 0
      secrets = [:]
    }
  }
}

extension Cluster {
  /// What the names of masked variables' secrets begin with, in `status.secrets` and in the sealed store.
  package static let variableSecret = "variable."

  /// The masked variables of its profile that have a value.
  package var maskedValues: Set<String> {
    Set(
      status.secrets.keys.filter { $0.hasPrefix(Self.variableSecret) }.map {
        String($0.dropFirst(Self.variableSecret.count))
      })
  }

  /// The endpoint without its port.
  package var endpointHost: String {
    let endpoint = endpointOrDefault
    return endpoint.lastIndex(of: ":").map { String(endpoint[..<$0]) } ?? endpoint
  }

  /// The endpoint is a name in the /etc/hosts of members: nobody else can resolve it.
  package var endpointIsMembersOwn: Bool {
    endpointHost.hasSuffix(".easel.internal") || spec.origin?.endpointAddress != nil
  }

  /// `spec.controlPlane.endpoint`, or what it defaults to. In controller mode the environment provides it: `-` before.
  package var endpointOrDefault: String {
    spec.controlPlane.endpoint ?? status.observed?.endpoint
      ?? (spec.has(.clusterAPI) ? "-" : "api.\(name).easel.internal:6443")
  }
}

// MARK: Defaults

// Fields with a default are optional in a definition, so each type decodes with the defaults of its initializer.

extension Cluster.Network {
  package init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    self.init()
    podCIDR = try fields.decodeIfPresent(String.self, forKey: .podCIDR) ?? podCIDR
    serviceCIDR = try fields.decodeIfPresent(String.self, forKey: .serviceCIDR) ?? serviceCIDR
  }
}

extension Cluster.ControlPlane {
  package init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    self.init()
    replicas = try fields.decodeIfPresent(Int.self, forKey: .replicas) ?? replicas
    hosts = try fields.decodeIfPresent([String].self, forKey: .hosts) ?? hosts
    endpoint = try fields.decodeIfPresent(String.self, forKey: .endpoint)
    schedulable = try fields.decodeIfPresent(Bool.self, forKey: .schedulable)
    virtualIP = try fields.decodeIfPresent(String.self, forKey: .virtualIP)
  }
}

/// A pool as it is written. The default of `maxUnavailable` depends on the cluster's mode.
private struct GivenPool: Decodable {
  private struct Rollout: Decodable { var maxUnavailable: Int?, drainTimeoutSeconds: Int? }
  private enum CodingKeys: String, CodingKey { case name, replicas, maxReplicas, hosts, labels, taints, rollout }

  var pool: Cluster.Pool
  var maxUnavailable: Int?

  init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    pool = Cluster.Pool(
      name: try fields.decode(String.self, forKey: .name), replicas: try fields.decode(Int.self, forKey: .replicas),
      maxReplicas: try fields.decodeIfPresent(Int.self, forKey: .maxReplicas),
      hosts: try fields.decodeIfPresent([String].self, forKey: .hosts) ?? [],
      labels: try fields.decodeIfPresent([String: String].self, forKey: .labels) ?? [:],
      taints: try fields.decodeIfPresent([Cluster.Taint].self, forKey: .taints) ?? [])
    let rollout = try fields.decodeIfPresent(Rollout.self, forKey: .rollout)
    if let seconds = rollout?.drainTimeoutSeconds { pool.rollout.drainTimeoutSeconds = seconds }
    maxUnavailable = rollout?.maxUnavailable
  }
}

extension Kind {
  package static let cluster = Kind("Cluster")
}
