package import EaselModel

/// The effect of a changed definition on one machine.
package struct MachineEffect: Sendable, Hashable, Codable {
  package var machine: String
  package var effect: Effect
  /// The reasons, most severe first: `Kubernetes v1.31.4 -> v1.32.1`.
  package var reasons: [String]
}

/// Derives the effect on each machine from the old and the new definition, regardless of its state.
package enum EffectClassifier {
  /// One entry for each existing machine, in order; new machines are not included.
  package static func effects(from old: Cluster.Spec, to new: Cluster.Spec, machines: [Machine]) -> [MachineEffect] {
    let members = membershipChange(from: old, to: new)
    return machines.map { machine in
      var found: [(Effect, String)] = []
      if old.kubernetesVersion != new.kubernetesVersion {
        found.append((.restart, "Kubernetes \(old.kubernetesVersion) -> \(new.kubernetesVersion)"))
      }
      if let name = machine.spec.pool {
        let before = old.pools.first { $0.name == name }
        if let after = new.pools.first(where: { $0.name == name }) {
          if before?.labels != after.labels { found.append((.reload, "labels of pool \(name) change")) }
          if before?.taints != after.taints {
            let evicts = after.taints.contains { $0.effect == .noExecute && !(before?.taints.contains($0) ?? false) }
            found.append((.reload, "taints of pool \(name) change\(evicts ? ", pods may be evicted" : "")"))
          }
        } else {
          found.append((.repave, "pool \(name) is removed"))
        }
      }
      found += SettingsChange.between(old, new, for: machine.spec.role).map { ($0.effect, $0.text) }
      if members { found.append((.reload, "the list of members changes: routes and the endpoint's address")) }
      let order = Effect.allCases
      found.sort { (order.firstIndex(of: $0.0) ?? 0) < (order.firstIndex(of: $1.0) ?? 0) }
      return MachineEffect(machine: machine.name, effect: found.first?.0 ?? .none, reasons: found.map(\.1))
    }
  }

  private static func membershipChange(from old: Cluster.Spec, to new: Cluster.Spec) -> Bool {
    old.controlPlane.replicas != new.controlPlane.replicas
      || Dictionary(old.pools.map { ($0.name, $0.replicas) }) { $1 }
        != Dictionary(new.pools.map { ($0.name, $0.replicas) }) { $1 }
  }

  /// The paths of the changed fields that cannot be changed after creation.
  package static func permanentFields(from old: Cluster.Spec, to new: Cluster.Spec) -> [String] {
    var fields: [String] = []
    if old.mode != new.mode { fields.append("spec.mode") }
    if old.profile.name != new.profile.name { fields.append("spec.profile.name") }
    if old.network.podCIDR != new.network.podCIDR { fields.append("spec.network.podCIDR") }
    if old.network.serviceCIDR != new.network.serviceCIDR { fields.append("spec.network.serviceCIDR") }
    if old.controlPlane.endpoint != new.controlPlane.endpoint { fields.append("spec.controlPlane.endpoint") }
    return fields
  }
}
