import EaselKube
import EaselModel

/// One look of Cluster API's controllers at a cluster: what each of them does next to its object. None does more than one thing at a time,
/// as the recordings of the real ones show.
struct ClusterPass {
  enum Change: Sendable {
    case create(KubeObject)
    case patch(KubeObject, below: String? = nil, JSON)
    case delete(KubeObject)
  }

  let cluster: KubeObject
  let objects: [KubeObject]
  let cloud: SimulatedCloud
  let settings: SimulatedControllers.Settings
  private let touched: Set<String>
  var changes: [Change] = []
  /// What this look makes of them: two controllers can write to one object.
  private var reported: [String: [JSON]] = [:]
  /// Whether a machine is starting, so that there is something to do soon.
  var isWaiting = false

  init?(
    _ objects: [KubeObject], _ cloud: SimulatedCloud, _ settings: SimulatedControllers.Settings, touched: Set<String>
  ) {
    self.touched = touched
    guard let cluster = objects.first(where: { $0.kind == .cluster }) else { return nil }
    (self.cluster, self.objects, self.cloud, self.settings) = (cluster, objects, cloud, settings)
    for object in objects { look(at: object) }
  }

  /// Of the kinds that have a controller. Empty: its objects carry none.
  static let finalizers: [KubeKind: String] = [
    .cluster: "cluster.cluster.x-k8s.io", .machine: "machine.cluster.x-k8s.io",
    .machineSet: "cluster.x-k8s.io/machineset", .machineDeployment: "cluster.x-k8s.io/machinedeployment",
    .controlPlane: "kubeadm.controlplane.cluster.x-k8s.io", .config: "",
    .devCluster: "dockercluster.infrastructure.cluster.x-k8s.io",
    .devMachine: "dockermachine.infrastructure.cluster.x-k8s.io",
  ]

  private mutating func look(at object: KubeObject) {
    if object.kind == .devMachineTemplate, settings.provider == .neverAcknowledges {
      report(object, [Condition("Paused", false)])
    }
    guard let finalizer = Self.finalizers[object.kind], isAdopted(object) else { return }
    let isPaused = cluster.spec.paused == true
    // Also while it is paused.
    if !object.isBeingDeleted, !finalizer.isEmpty, object.metadata.finalizers == .null {
      return changes.append(.patch(object, ["metadata": ["finalizers": [.string(finalizer)]]]))
    }
    if object.kind == .devCluster {
      if settings.provider == .acknowledgesLate, isPaused, !touched.contains(object.uid) { return }
      if settings.provider == .emptiesDNS, !object.isBeingDeleted {
        cloud.publish(
          apiServers: objects.count { $0.condition("APIServerProvisioned")?.status == "True" && !$0.isBeingDeleted })
      }
      if [.ignoresPause, .emptiesDNS].contains(settings.provider) { return reconcileInfrastructure(object) }
    }
    if isPaused, object.isBeingDeleted { return }
    if object.condition("Paused")?.status != (isPaused ? "True" : "False") {
      return report(object, [Condition("Paused", isPaused, isPaused ? "Paused" : "NotPaused")])
    }
    guard !isPaused else { return }
    switch object.kind {
    case .cluster: reconcileCluster()
    case .devCluster: reconcileInfrastructure(object)
    case .controlPlane: reconcileControlPlane(object)
    case .machineDeployment: reconcileDeployment(object)
    case .machineSet: reconcileSet(object)
    case .machine: reconcileMachine(object)
    case .config: reconcileConfig(object)
    default: reconcileDevMachine(object)
    }
  }

  /// Whether its controller knows to whom it belongs.
  private func isAdopted(_ object: KubeObject) -> Bool {
    switch object.kind {
    case .cluster, .machineDeployment: true
    case .config, .devMachine: object.owners.contains { $0.kind == "Machine" }
    default: !object.owners.isEmpty
    }
  }

  // MARK: Reading

  func first(_ kind: KubeKind, _ name: JSON) -> KubeObject? {
    objects.first { $0.kind == kind && .string($0.name) == name }
  }
  func owned(by owner: KubeObject, _ kind: KubeKind) -> [KubeObject] {
    objects.filter { $0.kind == kind && $0.owners.contains { $0.uid == .string(owner.uid) } }
  }
  var plane: KubeObject? { objects.first { $0.kind == .controlPlane } }
  var isInitialized: Bool { plane?.status.initialization.controlPlaneInitialized == true }

  // MARK: Changing

  struct Condition {
    var type: String
    var status: String
    var reason: String

    init(_ type: String, _ isTrue: Bool?, _ reason: String = "Simulated") {
      (self.type, status, self.reason) = (type, isTrue.map { $0 ? "True" : "False" } ?? "Unknown", reason)
    }
  }

  /// Writes an object's status where it says something else.
  mutating func report(_ object: KubeObject, _ conditions: [Condition], _ fields: JSON = [:]) {
    let known = object.status.conditions.array ?? []
    var all = reported[object.uid] ?? known
    for new in conditions {
      let index = all.firstIndex { $0.type == .string(new.type) }
      if let index, all[index].status == .string(new.status), all[index].reason == .string(new.reason) { continue }
      let condition: JSON = [
        "type": .string(new.type), "status": .string(new.status), "reason": .string(new.reason), "message": "",
        "lastTransitionTime": "2026-01-01T00:00:00Z",
      ]
      if let index { all[index] = condition } else { all.append(condition) }
    }
    reported[object.uid] = all
    var status = fields
    if all != known { status.conditions = .array(all) }
    if !fields.isNothing { status.observedGeneration = object.metadata.generation }
    let isKnown = (status.object ?? [:]).allSatisfy { object.status[$0.key] == $0.value }
    if !isKnown { changes.append(.patch(object, below: "status", ["status": status])) }
  }

  mutating func own(_ object: KubeObject?, by owner: KubeObject, isController: Bool = false) {
    guard let object, !object.isBeingDeleted, !object.owners.contains(where: { $0.uid == .string(owner.uid) }) else {
      return
    }
    changes.append(.patch(object, ["metadata": ["ownerReferences": [owner.reference(isController: isController)]]]))
  }

  mutating func delete(_ objects: [KubeObject]) {
    changes += objects.filter { !$0.isBeingDeleted }.map { .delete($0) }
  }

  mutating func release(_ object: KubeObject) { changes.append(.patch(object, ["metadata": ["finalizers": .null]])) }

  func new(_ kind: KubeKind, _ name: String, owner: KubeObject, _ fields: JSON) -> KubeObject {
    var object = KubeObject(kind, name, in: cluster.namespace, fields)
    object.metadata.labels["cluster.x-k8s.io/cluster-name"] = .string(cluster.name)
    object.metadata.ownerReferences = [owner.reference(isController: true)]
    return object
  }
}

extension JSON {
  fileprivate var isNothing: Bool { object?.isEmpty ?? true }
}

extension KubeObject {
  var owners: [JSON] { json.metadata.ownerReferences.array ?? [] }

  func reference(isController: Bool) -> JSON {
    [
      "apiVersion": json.apiVersion, "kind": json.kind, "name": .string(name), "uid": .string(uid),
      "controller": isController ? true : .null,
    ]
  }
}
