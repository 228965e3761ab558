package import EaselModel

/// A cluster that Easel did not create, read from its Cluster API objects. Their versions v1beta1 and v1beta2 differ little.
package struct ExistingCluster: Codable, Sendable {
  package let name: String
  package let spec: Cluster.Spec
  package let objects: Cluster.Adopted
  /// What the objects say beside that. Easel leaves it as it is.
  package let rest: [Rest]
  /// What to know before Easel changes it.
  package let remarks: [String]

  package struct Rest: Codable, Sendable, Hashable {
    /// `KubeadmControlPlane edge-control-plane`.
    package let object: String
    /// Empty for an object that Easel does not change at all.
    package let fields: [String]
  }

  /// - Parameter all: the objects of its namespace that belong to it or that it uses.
  /// - Throws: why it cannot be adopted.
  package init(_ name: String, in namespace: String, among all: [JSON]) throws {
    let found = Objects(all: all)
    let cluster = try found.require("Cluster", name)
    try Self.check(cluster, name)
    let planes = try found.require(Cluster.Adopted.controlPlaneKind, cluster.spec.controlPlaneRef.name)
    guard let version = planes.spec.version.string.flatMap(KubernetesVersion.init) else {
      throw Self.refusal(.noVersion, "\(planes.title) has no Kubernetes version", "set its spec.version")
    }
    let deployments = found.all.filter {
      $0.kind == "MachineDeployment" && $0.spec.clusterName == .string(name) && !$0.isBeingDeleted
    }
    for owner in [planes] + deployments { for template in owner.templates { try found.require(template, of: owner) } }

    var remarks = cluster.spec.paused == true ? ["\(cluster.title) is paused: changes wait until it is resumed"] : []
    var spec = Cluster.Spec(
      mode: .controller, profile: Cluster.ProfileReference(name: Profile.builtInName, version: ""),
      kubernetesVersion: version)
    spec.infrastructure = Cluster.Infrastructure(
      environment: Self.environment(cluster.spec.infrastructureRef.kind.string ?? ""), account: "")
    spec.network = Self.network(cluster, &remarks)
    spec.controlPlane.replicas = planes.spec.replicas.int ?? 1
    spec.pools = deployments.map {
      Cluster.Pool(name: Cluster.pool(of: $0.name, in: name), replicas: $0.spec.replicas.int ?? 1)
    }
    for deployment in deployments {
      let other = deployment.spec.template.spec.version.string.flatMap(KubernetesVersion.init)
      guard let other, other != version else { continue }
      remarks.append(
        other < version
          ? "\(deployment.title) has \(other): the next upgrade brings it to the control plane's version"
          : "\(deployment.title) has \(other), newer than the control plane: upgrade the cluster at least to that")
    }
    (self.name, self.spec, self.remarks) = (name, spec, remarks + found.remarks(version))
    objects = Cluster.Adopted(namespace: namespace, controlPlane: planes.name, deployments: deployments.map(\.name))
    rest = found.rest
  }

  private static func check(_ cluster: JSON, _ name: String) throws {
    if cluster.isBeingDeleted {
      throw refusal(.beingDeleted, "cluster \(name) is being deleted", "wait until it is gone")
    }
    if cluster.metadata.annotations["easel.dev/move"] != .null {
      throw refusal(
        .beingMoved, "cluster \(name) is being moved", "end the move first: \(easel: "move \(name) --to KUBECONFIG")")
    }
    if cluster.spec.topology != .null {
      throw refusal(
        .clusterClass, "cluster \(name) is made from a ClusterClass, which would undo Easel's changes",
        "change spec.topology of the Cluster with kubectl")
    }
    let kind = cluster.spec.controlPlaneRef.kind
    guard kind == .string(Cluster.Adopted.controlPlaneKind) else {
      throw refusal(
        .noKubeadmControlPlane,
        "cluster \(name) has \(kind.string.map { "a \($0)" } ?? "no control plane") instead of a KubeadmControlPlane",
        "Easel adopts only clusters that kubeadm has made")
    }
    let status = cluster.status
    let isUp = (status.conditions.array ?? []).contains { $0.type == "ControlPlaneInitialized" && $0.status == "True" }
    guard isUp || status.initialization.controlPlaneInitialized == true || status.controlPlaneReady == true else {
      throw refusal(.notRunning, "cluster \(name) has no running control plane yet", "wait until it has one")
    }
  }

  /// The name of Easel's environment, or that of a provider that Easel cannot create clusters with.
  private static func environment(_ kind: String) -> String {
    Environment.all.first { $0.infrastructureKind.name == kind }?.name
      ?? (kind.hasSuffix("Cluster") ? String(kind.dropLast("Cluster".count)) : kind).lowercased()
  }

  private static func network(_ cluster: JSON, _ remarks: inout [String]) -> Cluster.Network {
    func first(_ blocks: JSON) -> String? {
      blocks.cidrBlocks.array?.lazy.compactMap(\.string).first { CIDR($0) != nil && !$0.contains(":") }
    }
    var network = Cluster.Network()
    network.serviceCIDR = first(cluster.spec.clusterNetwork.services) ?? network.serviceCIDR
    guard let pods = first(cluster.spec.clusterNetwork.pods) else {
      remarks.append("\(cluster.title) has no IPv4 network for pods: Easel shows its default \(network.podCIDR)")
      return network
    }
    network.podCIDR = pods
    return network
  }

  fileprivate static func refusal(_ code: ErrorCode, _ message: String, _ advice: Advice) -> EaselError {
    EaselError(.refused, code, message, advice: advice)
  }
}

/// What was found beside the Cluster.
private struct Objects {
  let all: [JSON]

  @discardableResult
  func require(_ kind: String, _ name: String) throws -> JSON {
    if let object = all.first(where: { $0.kind == .string(kind) && $0.name == name }) { return object }
    throw EaselError(.notFound, .notFound, "there is no \(kind) \(name)")
  }

  /// Without its template a control plane or a pool makes no machine, and says so only in a condition.
  func require(_ template: JSON, of owner: JSON) throws {
    do { try require(template.kind.string ?? "", template.name) } catch {
      throw ExistingCluster.refusal(
        .templateMissing, "\(owner.title) refers to \(template.title), which does not exist", "create it first")
    }
  }

  /// What controllers make is no part of a definition.
  private static let made = ["Machine", "MachineSet", "KubeadmConfig", "Secret", "ConfigMap"]

  /// What Easel knows of the objects that it changes.
  private static let known: [String: Set<String>] = [
    "Cluster": ["clusterNetwork", "controlPlaneRef", "infrastructureRef", "controlPlaneEndpoint", "paused"],
    "KubeadmControlPlane": ["replicas", "version"],
    "MachineDeployment": ["clusterName", "replicas", "selector"],
  ]

  var rest: [ExistingCluster.Rest] {
    all.filter { object in
      let kind = object.kind.string ?? ""
      return !Self.made.contains(kind) && !kind.hasSuffix("Machine")
    }.compactMap { object in
      guard let known = Self.known[object.kind.string ?? ""] else {
        return ExistingCluster.Rest(object: object.title, fields: [])
      }
      let fields = (object.spec.object ?? [:]).filter { !known.contains($0.key) }.sorted { $0.key < $1.key }
      let words = fields.map { name, value in
        let parts = value.object?.keys.sorted() ?? []
        return parts.isEmpty ? name : "\(name) (\(parts.joined(separator: ", ")))"
      }
      return words.isEmpty ? nil : ExistingCluster.Rest(object: object.title, fields: words)
    }.sorted { $0.object < $1.object }
  }

  func remarks(_ version: KubernetesVersion) -> [String] {
    let pools = all.filter { $0.kind == "MachinePool" }.map {
      "\($0.title) is not shown as a pool, and an upgrade leaves it out: Easel knows only MachineDeployments"
    }
    let templates = all.filter { $0.kind.string?.hasSuffix("MachineTemplate") ?? false }
    let fixed = templates.filter { !$0.spec.text.contains(version.digits) && !$0.spec.text.contains(version.dashes) }
    return pools
      + fixed.map {
        "\($0.title) does not name \(version): an upgrade uses its image again, which must suit the new version"
      }
  }
}

extension KubernetesVersion {
  fileprivate var dashes: String { digits.replacing(".", with: "-") }
}

extension JSON {
  fileprivate var name: String { self.metadata["name"].string ?? self["name"].string ?? "" }
  fileprivate var title: String { "\(self.kind.string ?? "?") \(name)" }
  fileprivate var isBeingDeleted: Bool { self.metadata.deletionTimestamp != .null }

  /// What a control plane or a pool refers to.
  fileprivate var templates: [JSON] {
    let machine = self.spec.machineTemplate
    return [
      machine.spec.infrastructureRef, machine.infrastructureRef, self.spec.template.spec.infrastructureRef,
      self.spec.template.spec.bootstrap.configRef,
    ].filter { $0 != .null }
  }
}
