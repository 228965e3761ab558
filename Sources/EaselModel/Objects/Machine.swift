/// A member of a cluster: a role on a host, or on an instance of a provider.
package struct Machine: Resource {
  package static let kind = Kind.machine
  package static let words = ["machine", "machines", "node", "nodes", "no", "ma"]
  package var object: Object<Spec, Status>
  package init(_ object: Object<Spec, Status>) { self.object = object }
  package var scope: UID? { spec.cluster.uid }
  package var owner: UID? { spec.cluster.uid }

  package enum Role: String, Codable, Sendable, Hashable, CaseIterable, Spoken {
    case controlPlane = "control-plane", worker
  }

  /// What carries the machine.
  package enum Binding: Codable, Sendable, Hashable {
    /// A host of the site, with the address that other members reach it by, and the /24 of the cluster's pod network that its pods
    /// live in.
    case host(ObjectReference, address: String, podCIDR: String)
    /// An object of an infrastructure provider, by a reference that it understands.
    case provider(String)
  }

  package struct Spec: Codable, Sendable, Hashable {
    package var cluster: ObjectReference
    package var role: Role
    /// The pool's name; nil for the control plane.
    package var pool: String?
    package var binding: Binding
    /// The Node's name in Kubernetes.
    package var nodeName: String

    package init(
      cluster: ObjectReference, role: Role, pool: String? = nil, binding: Binding, nodeName: String
    ) {
      self.cluster = cluster
      self.role = role
      self.pool = pool
      self.binding = binding
      self.nodeName = nodeName
    }
  }

  package enum Phase: String, Codable, Sendable, Hashable, CaseIterable, Spoken {
    case pending = "Pending"
    case provisioning = "Provisioning"
    case running = "Running"
    case upgrading = "Upgrading"
    case draining = "Draining"
    case deleting = "Deleting"
    case failed = "Failed"
  }

  /// How the built-in network connects its pods, as a probe has found before it joined.
  package struct Link: Codable, Sendable, Hashable {
    /// Whether packets with pod addresses do not pass between it and the others. Two members use VXLAN if either says so.
    package var tunnel: Bool
    /// The largest packet that passes, in bytes; nil if it was not measured.
    package var mtu: Int?

    package init(tunnel: Bool, mtu: Int? = nil) { (self.tunnel, self.mtu) = (tunnel, mtu) }
  }

  package struct Status: ObjectStatus {
    package var phase: Phase
    package var conditions: [Condition]
    /// The version for which the host was last prepared.
    package var preparedVersion: KubernetesVersion?
    /// When the machine joined; nil before.
    package var joinedAt: Timestamp?
    /// The version of the control plane components or, on a worker, of the kubelet configuration.
    package var componentVersion: KubernetesVersion?
    /// The version that the kubelet runs.
    package var kubeletVersion: KubernetesVersion?
    /// The digest of the member list (routes, endpoint) last applied to the host.
    package var connectedDigest: String?
    /// Whether Easel cordoned the node. Easel uncordons only nodes that it cordoned.
    package var cordonedByEasel: Bool
    /// Whether its pods were drained for the running operation.
    package var drained: Bool
    /// Whether it has left etcd or never was a member.
    package var leftEtcd: Bool
    /// Whether its Node object was deleted.
    package var nodeDeleted: Bool
    /// Whether the host was reset.
    package var hostReset: Bool
    /// The images of the cluster's agent and of add-ons that its host was last given; nil for none.
    package var images: [String]?
    /// The needs of add-ons that its host was last shown to meet; nil for none.
    package var provided: [HostNeed]?
    /// True while its etcd is stopped with data that must not be started again: it joins etcd as a new member instead.
    package var hasStaleEtcd: Bool?
    /// True while its host is still configured for an earlier address.
    package var hasStaleAddress: Bool?
    /// The digests of the settings that its host was last given (`NodeSettings.digests`); nil for the defaults.
    package var settings: [String: String]?
    /// Nil with a network layer, and for a member that joined without a probe: it has direct routes.
    package var link: Link?

    package init() { self.init(phase: .pending) }

    package init(phase: Phase, conditions: [Condition] = []) {
      self.phase = phase
      self.conditions = conditions
      cordonedByEasel = false
      drained = false
      leftEtcd = false
      nodeDeleted = false
      hostReset = false
    }
  }
}

extension Machine {
  /// The host of the machine, if it has one.
  package var host: ObjectReference? {
    if case .host(let reference, _, _) = spec.binding { reference } else { nil }
  }

  /// What other members reach it by; empty where its provider alone knows.
  package var address: String { if case .host(_, let address, _) = spec.binding { address } else { "" } }

  /// The /24 that its pods live in; empty where the pod network sees to that itself.
  package var podCIDR: String { if case .host(_, _, let network) = spec.binding { network } else { "" } }

  package var isControlPlane: Bool { spec.role == .controlPlane }

  /// Whether it has joined and runs another version, at least partly.
  package func differs(from version: KubernetesVersion) -> Bool {
    status.joinedAt != nil && status.phase != .deleting
      && [status.componentVersion, status.kubeletVersion].contains { $0 != nil && $0 != version }
  }

  /// `v1.32.1`, or `v1.32.1 with the components of v1.33.4` after an incomplete upgrade.
  package var versionWords: String {
    let (kubelet, components) = (status.kubeletVersion?.description ?? "?", status.componentVersion?.description ?? "?")
    return kubelet == components ? kubelet : "\(kubelet) with the components of \(components)"
  }
}

extension Machine {
  package static let columns: [PrintedColumn<Machine>] = [
    .name, PrintedColumn("CLUSTER") { machine, _ in machine.spec.cluster.name },
    PrintedColumn("ROLE") { machine, _ in machine.spec.role.words },
    // The stored phase only tells how far the machine is in its life.
    PrintedColumn("PHASE") { $0.phaseWords(in: $1) },
    PrintedColumn("VERSION") { machine, _ in machine.status.kubeletVersion?.description ?? "-" },
    PrintedColumn("HOST") { machine, _ in machine.host?.name ?? "-" }, .age,
    PrintedColumn("POOL", wide: true) { machine, _ in machine.spec.pool ?? "-" },
    PrintedColumn("ADDRESS", wide: true) { machine, _ in machine.address },
    PrintedColumn("PODS", wide: true) { machine, _ in machine.podCIDR },
  ]
}

extension Machine.Spec {
  /// As machines were stored when their address and network lay beside the binding.
  private struct Former: Decodable {
    struct Binding: Decodable {
      struct Host: Decodable {
        var reference: ObjectReference
        enum CodingKeys: String, CodingKey { case reference = "_0" }
      }
      var host: Host
    }
    var binding: Binding
    var address: String
    var podCIDR: String
  }

  package init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    let binding: Machine.Binding
    do {
      binding = try fields.decode(Machine.Binding.self, forKey: .binding)
    } catch {
      guard let former = try? Former(from: decoder) else { throw error }
      binding = .host(former.binding.host.reference, address: former.address, podCIDR: former.podCIDR)
    }
    self.init(
      cluster: try fields.decode(ObjectReference.self, forKey: .cluster),
      role: try fields.decode(Machine.Role.self, forKey: .role),
      pool: try fields.decodeIfPresent(String.self, forKey: .pool), binding: binding,
      nodeName: try fields.decode(String.self, forKey: .nodeName))
  }
}

extension Kind {
  package static let machine = Kind("Machine")
}

extension Machine {
  /// Its phase, which reads Running only while its host and its node are.
  package func phaseWords(in site: SiteSnapshot) -> String {
    guard status.phase == .running else { return status.phase.words }
    let nodes = site.clusters.first(spec.cluster.uid)?.status.observed?.nodes ?? []
    let isDown =
      host.flatMap { site.hosts.first($0.uid) }?.status.phase == .notReady
      || nodes.contains { !$0.ready && $0.name == spec.nodeName }
    return isDown ? "NotReady" : status.phase.words
  }
}
