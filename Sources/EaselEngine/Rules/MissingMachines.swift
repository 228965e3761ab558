internal import EaselModel

/// Machines of one role and pool that the definition asks for and that are not there.
struct MissingMachines: Sendable {
  let role: Machine.Role
  /// Nil for the control plane.
  let pool: String?
  let count: Int
}

extension DecisionState {
  /// In the order of the definition: the control plane, then the pools.
  var missingMachines: [MissingMachines] {
    guard let spec = cluster?.spec else { return [] }
    let wanted =
      [MissingMachines(role: .controlPlane, pool: nil, count: spec.controlPlane.replicas)]
      + spec.pools.map { MissingMachines(role: .worker, pool: $0.name, count: $0.replicas) }
    return wanted.compactMap { group in
      let present = machines.values.count {
        $0.spec.role == group.role && $0.spec.pool == group.pool && $0.status.phase != .deleting && !isBeingReplaced($0)
      }
      return present < group.count
        ? MissingMachines(role: group.role, pool: group.pool, count: group.count - present) : nil
    }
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
