internal import EaselModel

/// Machines of one role and pool that the definition asks for and that are not there.
struct MissingMachines: Sendable {
  let role: Machine.Role
  /// Nil for the control plane.
  let pool: String?
  let count: Int
}

extension Cluster.Spec {
  /// In the order of the definition: the control plane, then the pools. One may grow while another shrinks, so totals say nothing.
  ///
  /// - Parameter present: how many machines a role has in a pool.
  func missingMachines(present: (Machine.Role, String?) -> Int) -> [MissingMachines] {
    let wanted =
      [(Machine.Role.controlPlane, String?.none, controlPlane.replicas)] + pools.map { (.worker, $0.name, $0.replicas) }
    return wanted.map { MissingMachines(role: $0, pool: $1, count: $2 - present($0, $1)) }.filter { $0.count > 0 }
  }

  func missingMachines(besides machines: some Collection<Machine>) -> [MissingMachines] {
    missingMachines { role, pool in
      machines.count { $0.spec.role == role && $0.spec.pool == pool && $0.status.phase != .deleting }
    }
  }

  func addsMachines(to old: Self) -> Bool {
    !missingMachines { role, pool in
      role == .controlPlane ? old.controlPlane.replicas : old.pools.first { $0.name == pool }?.replicas ?? 0
    }.isEmpty
  }
}

extension DecisionState {
  var missingMachines: [MissingMachines] {
    cluster?.spec.missingMachines(besides: machines.values.filter { !isBeingReplaced($0) }) ?? []
  }
}

/// Makes the machines that a platform has found something for, and names them: `edge-cp-1`, `edge-workers-3`.
struct NewMachines {
  private let state: DecisionState
  private var names: Set<String>

  init(state: DecisionState) {
    self.state = state
    // A successor gets another name than the machine that it replaces.
    names = Set(state.machines.values.map(\.name) + (state.repair?.retired ?? []).map(\.name))
  }

  /// - Parameter nodeName: the machine's own name where the platform has no other.
  mutating func add(
    _ role: Machine.Role, pool: String?, binding: Machine.Binding, nodeName: String? = nil
  ) -> Machine? {
    guard let cluster = state.cluster, let operation = state.operation else { return nil }
    let stem = "\(cluster.name)-\(role == .controlPlane ? "cp" : pool ?? "workers")"
    var number = 1
    while names.contains("\(stem)-\(number)") { number += 1 }
    let name = "\(stem)-\(number)"
    names.insert(name)
    let machine = Machine(
      metadata: Metadata(
        name: name, uid: operation.uid.derived(name), createdAt: state.now,
        labels: ["easel.dev/operation": operation.name]),
      spec: Machine.Spec(
        cluster: ObjectReference(cluster), role: role, pool: pool, binding: binding, nodeName: nodeName ?? name))
    state.add(machine)
    return machine
  }
}
