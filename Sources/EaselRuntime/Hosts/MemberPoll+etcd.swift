import EaselHostPlan
import EaselModel
import EaselPlans

extension MemberPoll {
  /// A host that does not respond to the query adds nothing. Only the owner of a host may send it.
  func inspectingEtcd(_ observed: ClusterObservation) async -> ClusterObservation {
    let targets = EtcdInspector.targets(of: request, after: observed)
    guard !targets.isEmpty else { return observed }
    let inspections = await withTaskGroup(of: (String, ClusterObservation.EtcdInspection).self) { group in
      for target in targets {
        group.addTask {
          let outputs = await withTimeout(on: target) {
            var context = request.context
            context.member = target.member
            return try await query(
              target,
              EtcdInspector.plan(context: context, peers: targets.map(\.member), inventory: inventories[target.host]))
          }
          return (target.member.nodeName, EtcdInspector.read((try? outputs.get()) ?? [:]))
        }
      }
      return await group.reduce(into: [String: ClusterObservation.EtcdInspection]()) { $0[$1.0] = $1.1 }
    }
    return EtcdInspector.complete(observed, with: inspections)
  }
}
