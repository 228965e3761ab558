internal import EaselModel

/// Which machines go when a cluster is to have fewer.
enum RemovalChoice {
  /// Machines beyond what a spec asks for: those that never joined first, then those that do not answer, then those without volumes, then
  /// the highest number.
  ///
  /// - Parameter machines: all of the cluster, in the order of their names.
  static func machines(
    beyond spec: Cluster.Spec, of machines: [Machine], volumes: [ObservedVolume], isReachable: (Machine) -> Bool
  ) -> [Machine] {
    let staying = machines.filter { $0.status.phase != .deleting }
    let withVolumes = Set(volumes.filter { $0.claim != nil }.compactMap(\.node))
    func rank(_ machine: Machine) -> Int {
      if machine.status.joinedAt == nil { return 0 }
      return (isReachable(machine) ? 3 : 1) + (withVolumes.contains(machine.spec.nodeName) ? 1 : 0)
    }
    func excess(_ group: [Machine], _ wanted: Int) -> [Machine] {
      guard group.count > wanted else { return [] }
      let order = group.enumerated().sorted { a, b in
        let (x, y) = (rank(a.element), rank(b.element))
        return x != y ? x < y : a.offset > b.offset
      }
      return order.prefix(group.count - wanted).map(\.element)
    }
    var result = excess(staying.filter(\.isControlPlane), spec.controlPlane.replicas)
    let pools = Set(spec.pools.map(\.name))
    for pool in spec.pools {
      result += excess(staying.filter { $0.spec.pool == pool.name && !$0.isControlPlane }, pool.replicas)
    }
    result += staying.filter { !$0.isControlPlane && !pools.contains($0.spec.pool ?? "") }
    return result
  }
}
