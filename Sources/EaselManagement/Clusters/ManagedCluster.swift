import EaselClusterAPI
import EaselKube
import EaselModel
import FoundationEssentials

/// A cluster as its Cluster API objects describe it, on the API server that has them.
package struct ManagedCluster: Sendable {
  static let core = "cluster.x-k8s.io/v1beta2"
  static let clusterKind = KubeKind(core, "Cluster")
  static let machine = KubeKind(core, "Machine")
  static let controlPlane = KubeKind("controlplane.cluster.x-k8s.io/v1beta2", "KubeadmControlPlane")
  static let machineDeployment = KubeKind(core, "MachineDeployment")
  static let healthCheck = KubeKind(core, "MachineHealthCheck")
  /// Who owns the fields that are applied here.
  private static let manager = "easel"

  package let name: String
  package let namespace: String
  let client: KubeClient
  var labels: String { "\(MoveLabel.cluster)=\(name)" }

  package init(_ name: String, in namespace: String, on client: KubeClient) {
    (self.name, self.namespace, self.client) = (name, namespace, client)
  }

  /// The Cluster; nil where it does not exist.
  package func object() async throws -> KubeObject? {
    try await client.find(served(Self.clusterKind), name, in: namespace)
  }

  /// A kind of Cluster API in the version that the server has: before release 1.11 that is v1beta1.
  func served(_ kind: KubeKind) async throws -> KubeKind {
    do { _ = try await client.isNamespaced(kind) } catch let error as EaselError where error.is(.unknownKind) {
      let older = KubeKind(kind.apiVersion.replacing("v1beta2", with: "v1beta1"), kind.name)
      _ = try await client.isNamespaced(older)
      return older
    }
    return kind
  }

  /// The administrator's kubeconfig, as Cluster API keeps it; nil before there is one.
  package func kubeconfig() async throws -> String? {
    try await client.find(.secret, "\(name)-kubeconfig", in: namespace)?.data.value.string
      .flatMap { Data(base64Encoded: $0) }.map { String(decoding: $0, as: UTF8.self) }
  }

  /// The certificate and the key of the cluster's CA, in PEM; nil where Cluster API does not have both.
  package func authority() async throws -> Secret? {
    guard let secret = try await client.find(.secret, "\(name)-ca", in: namespace) else { return nil }
    let parts = ["tls.crt", "tls.key"].compactMap { secret.data[$0].string.flatMap { Data(base64Encoded: $0) } }
    guard parts.count(where: { !$0.isEmpty }) == 2 else { return nil }
    return Secret(parts.map { String(decoding: $0, as: UTF8.self) }.joined(separator: "\n"))
  }

  // MARK: Changes

  /// Applies the whole definition, in its order. Pools that are no longer in it are deleted.
  ///
  /// - Parameter holdingPools: leaves all pools as they are.
  /// - Throws: `Downgrade` if somebody else has upgraded it further, before anything changes.
  package func apply(_ objects: [KubeObject], holdingPools: Bool = false) async throws {
    var objects = objects
    for index in objects.indices where [Self.controlPlane, Self.machineDeployment].contains(objects[index].kind) {
      let object = objects[index]
      guard let known = try await client.find(object.kind, object.name, in: namespace) else { continue }
      _ = try known.upgrade(to: object.spec)
      // The autoscaler keeps the size within its range, but does not bring it there.
      if let range = PoolSize(autoscaling: object.json), let size = known.spec.replicas.int,
        range.nearest(to: size) != size
      {
        objects[index].json.spec.replicas = .int(range.nearest(to: size))
      }
    }
    if holdingPools { return try await update(objects.filter { $0.kind != Self.machineDeployment }) }
    try await update(objects)
    let defined = Set(objects.map(\.description))
    for kind in [Self.machineDeployment, Self.healthCheck] {
      for object in try await client.list(kind, in: namespace).objects
      where object.spec.clusterName == .string(name) && !defined.contains(object.description) && object.isOurs {
        try await client.delete(kind, object.name, in: namespace, uid: object.uid)
      }
    }
  }

  /// Whether a control plane still has another version. Until none has, Cluster API creates no worker.
  func isUpgrading(to version: KubernetesVersion) async throws -> Bool {
    try await client.list(served(Self.machine), in: namespace, labels: labels).objects.contains {
      $0.metadata.labels["cluster.x-k8s.io/control-plane"] != .null && $0.spec.version != .string(version.description)
    }
  }

  /// Turns off what replaces control planes unattended: their health check, and the renewal of their certificates.
  package func stopReplacing(controlPlane name: String) async throws {
    try await client.delete(Self.healthCheck, name, in: namespace)
    var rollout = try await client.get(Self.controlPlane, name, in: namespace).spec.rollout.object ?? [:]
    rollout["before"] = nil
    // The schema refuses an empty one.
    let patch: JSON = rollout.isEmpty ? .null : .object(["before": .null])
    try await client.patch(Self.controlPlane, name, in: namespace, ["spec": .object(["rollout": patch])])
  }

  /// Applies objects that the definition needs, and nothing else.
  package func update(_ objects: [KubeObject]) async throws {
    for object in objects { try await client.apply(object, as: Self.manager, force: true) }
  }

  /// Applies what comes from the account. Of a cluster that is being deleted, nothing is created again.
  package func updateAccount(_ blueprint: Blueprint, secret: KubeObject?) async throws {
    guard try await client.find(blueprint.environment.clusterKind, name, in: namespace) != nil else { return }
    try await update([secret].compactMap(\.self) + blueprint.accountObjects.map { KubeObject($0) })
  }

  package func machines(createdBefore time: Timestamp) async throws -> [String] {
    try await client.list(served(Self.machine), in: namespace, labels: labels).objects.filter { $0.createdAt < time }
      .map(\.name)
  }

  /// Asks the API server and its webhooks about a definition; nothing changes.
  ///
  /// - Returns: the objects as they would be.
  /// - Throws: everything that was refused.
  package func check(_ objects: [KubeObject]) async throws -> [KubeObject] {
    let answers = try await inParallel(objects) { object -> Result<KubeObject, EaselError> in
      do { return .success(try await client.apply(object, as: Self.manager, force: true, isDryRun: true)) } catch let
        error as EaselError
      { return .failure(error) }
    }
    let refused = answers.compactMap { if case .failure(let error) = $0 { error } else { nil } }
    if let error = EaselError.all(refused) { throw error }
    return try answers.map { try $0.get() }
  }

  /// Deletes the Cluster, and waits until its machines and everything else of it are gone.
  ///
  /// - Parameters:
  ///   - limit: seconds that it may take.
  ///   - report: is told what Cluster API still waits for, each time that changes.
  package func delete(within limit: Int, report: @escaping @Sendable (String) -> Void) async throws {
    try await ProgressWait(
      limit: limit, stallLimit: 900, advice: "in the management cluster, \(await logAdvice())", report: report
    ).wait {
      guard let cluster = try await object() else { return nil }
      if !cluster.isBeingDeleted { try await client.delete(cluster.kind, name, in: namespace, uid: cluster.uid) }
      let machines = try await client.list(served(Self.machine), in: namespace, labels: labels).objects
      let failure = await firstFailure(of: machines.isEmpty ? [cluster] : machines)
      let reason = failure ?? cluster.deletionReason
      return "\(machines.count) machines left" + (reason.isEmpty ? "" : ": \(reason)")
    }
  }

  /// Deletes a machine, which Cluster API drains first, and waits until it is gone. Its owner then creates another one.
  package func delete(
    machine: String, within limit: Int, report: @escaping @Sendable (String) -> Void
  ) async throws {
    let kind = try await served(Self.machine)
    try await ProgressWait(limit: limit, advice: Advice(logAdvice()), report: report).wait {
      guard let object = try await client.find(kind, machine, in: namespace) else { return nil }
      if !object.isBeingDeleted { try await client.delete(kind, machine, in: namespace, uid: object.uid) }
      let reason = object.deletionReason
      return reason.isEmpty ? "waiting for Cluster API to delete it" : reason
    }
  }

  /// Deletes what was applied beside the Cluster and does not go with it, such as identities.
  package func deleteOthers(_ objects: [KubeObject]) async throws {
    for object in objects.reversed() { try await client.delete(object.kind, object.name, in: object.namespace) }
  }
}

extension KubeClient {
  /// - Returns: nil when there is none.
  package func find(_ kind: KubeKind, _ name: String, in namespace: String? = nil) async throws -> KubeObject? {
    do { return try await get(kind, name, in: namespace) } catch let error as EaselError where error.is(.notFound) {
      return nil
    }
  }
}

extension KubeObject {
  /// Whether Easel has applied it.
  fileprivate var isOurs: Bool {
    json.metadata.managedFields.array?.contains { $0.manager == "easel" && $0.operation == "Apply" } ?? false
  }

  /// What its deletion waits for.
  fileprivate var deletionReason: String { conditions.first { $0.type == "Deleting" }?.message.string?.firstLine ?? "" }

  /// Providers for an older contract write the new conditions below `v1beta2`.
  var conditions: [JSON] { (json.status.conditions.array ?? []) + (json.status.v1beta2.conditions.array ?? []) }
}
