internal import EaselModel
internal import EaselPlans

extension SimulatedWorld {
  /// What the last round of a poll finds on simulated control planes.
  func inspectingEtcd(_ observed: ClusterObservation, _ request: PollRequest) -> ClusterObservation {
    let targets = EtcdInspector.targets(of: request, after: observed)
    func has(_ defect: SimulatedHost.Defect, _ target: PollRequest.Target) -> Bool {
      hosts[target.host]?.defects.contains(defect) == true
    }
    var inspections: [String: ClusterObservation.EtcdInspection] = [:]
    for target in targets {
      var found = ClusterObservation.EtcdInspection()
      if has(.etcdEmptied, target) { found.dataLoss = .empty }
      let cut = targets.filter { $0 != target && (has(.etcdIsolated, $0) || has(.etcdIsolated, target)) }
      if !cut.isEmpty { found.unreachablePeers = cut.map(\.member.nodeName) }
      inspections[target.member.nodeName] = found
    }
    return EtcdInspector.complete(observed, with: inspections)
  }
}
