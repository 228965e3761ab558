internal import EaselModel

/// Who is a member, and which of them speak for the cluster.
extension DecisionState {
  /// Control-plane machines that have joined and are not leaving, in natural order.
  var standingControlPlanes: [Machine] {
    orderedMachines.filter { $0.isControlPlane && $0.status.joinedAt != nil && $0.status.phase != .deleting }
  }

  var joinedMachines: [Machine] { orderedMachines.filter { $0.status.joinedAt != nil } }

  /// It answers, and takes changes from this site.
  func isReachable(_ machine: Machine) -> Bool { platform.standing(of: machine, in: self).isReachable }

  /// The member that tasks about other nodes run on, other than `except`: the first control plane whose API server was ready.
  func speaker(except: UID? = nil) -> Machine? {
    let all = servingControlPlanes.filter { $0.uid != except }
    let reachable = all.filter(isReachable)
    return reachable.first { probe(of: $0)?.isServing == true } ?? reachable
      .first ?? all.first
  }

  /// Without those whose etcd must join again.
  var servingControlPlanes: [Machine] { standingControlPlanes.filter { $0.status.hasStaleEtcd != true } }

  func probe(of machine: Machine) -> ClusterObservation.Probe? {
    cluster?.status.observed?.probe(of: machine.spec.nodeName)
  }

  /// Nil unless the running operation is a repair.
  var repair: Operation.Repair? { operation?.status.phase.isFinal == false ? operation?.spec.repair : nil }

  /// A repair continues without the hosts that do not respond, or were reinstalled.
  func isLeftOut(_ machine: Machine) -> Bool {
    guard repair != nil else { return false }
    return machine.status.conditions["HostOwned"]?.status == .no
      || !isReachable(machine) && machine.status.hasStaleAddress != true
  }

  func isBeingReplaced(_ machine: Machine) -> Bool {
    repair != nil && operation?.spec.verb == .replaceMachine && operation?.spec.subject?.uid == machine.uid
  }

  func pool(of machine: Machine) -> Cluster.Pool? { cluster?.spec.pools.first { $0.name == machine.spec.pool } }
}
