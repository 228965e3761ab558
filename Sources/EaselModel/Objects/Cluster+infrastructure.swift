extension Cluster {
  /// Where Cluster API creates the machines of a cluster in controller mode.
  package struct Infrastructure: Codable, Sendable, Hashable {
    /// The environment's short name, for example `aws`.
    package var environment: String
    package var account: String
    /// The management cluster that creates it; nil on a simulated site.
    package var management: String?
    /// The values of the environment's fields, for example `region`.
    package var values: [String: String]
    /// Whether Cluster API leaves the machines as they are: it neither creates nor replaces nor deletes any. Nil for no.
    package var paused: Bool?
    /// Control-plane machines created before this time are replaced. New machines have new certificates.
    package var rolloutAfter: Timestamp?
    /// Changes to the generated objects, each an `ObjectPatch`; nil for none.
    package var patches: [JSON]?
    /// The revision of the generated objects with which the cluster was created; nil for the first. Set by Easel.
    package var revision: Int?
    /// The same for what machines are made from. It rises only with an upgrade of Kubernetes, which replaces them anyway.
    package var machineRevision: Int?
    /// The `ports` of the profile's network layers, for the firewall; nil if they are not known. Set by Easel.
    package var networkPorts: [String]?
    /// The profile's `os` layer as `NAME@VERSION`; nil if it has none. Set by Easel.
    package var osLayer: String?
    /// The image that this layer has for the environment; nil if it has none. Set by Easel.
    package var osLayerImage: String?

    /// The agent's image in a registry; nil if the site uploads it.
    package var agentImage: String? { values["agentImage"].flatMap { $0.isEmpty ? nil : $0 } }

    package static func builtInProfile(of environment: String) -> String { "\(environment)-default" }

    package init(
      environment: String, account: String, management: String? = nil, values: [String: String] = [:],
      paused: Bool? = nil, rolloutAfter: Timestamp? = nil
    ) {
      (self.environment, self.account, self.management) = (environment, account, management)
      (self.values, self.paused, self.rolloutAfter) = (values, paused, rolloutAfter)
    }
  }

  package var isPaused: Bool { spec.infrastructure?.paused == true }
}

extension Cluster.Infrastructure {
  package init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    self.init(
      environment: try fields.decode(String.self, forKey: .environment),
      account: try fields.decode(String.self, forKey: .account),
      management: try fields.decodeIfPresent(String.self, forKey: .management),
      values: try fields.decodeIfPresent([String: String].self, forKey: .values) ?? [:],
      paused: try fields.decodeIfPresent(Bool.self, forKey: .paused) == true ? true : nil,
      rolloutAfter: try fields.decodeIfPresent(Timestamp.self, forKey: .rolloutAfter))
    patches = try fields.decodeIfPresent([JSON].self, forKey: .patches).flatMap { $0.isEmpty ? nil : $0 }
    revision = try fields.decodeIfPresent(Int.self, forKey: .revision)
    machineRevision = try fields.decodeIfPresent(Int.self, forKey: .machineRevision)
    osLayer = try fields.decodeIfPresent(String.self, forKey: .osLayer)
    osLayerImage = try fields.decodeIfPresent(String.self, forKey: .osLayerImage)
    networkPorts = try fields.decodeIfPresent([String].self, forKey: .networkPorts)
  }
}
