internal import EaselClusterAPI
internal import EaselEngine
internal import EaselModel
internal import EaselPlans

/// What workloads notice when Cluster API brings about a definition.
extension Preview {
  /// Gives each step that applies objects the effect of what follows from it, and names the pools that run short meanwhile.
  static func describeRollout(
    _ operation: Operation, in plan: inout PlanPreview, _ handedOut: [DurableTask], from site: SiteSnapshot,
    to after: SiteSnapshot
  ) {
    guard let cluster = after.clusters.first(operation.spec.target.uid), !plan.machineChanges.isEmpty else { return }
    // A restore has a step of its own that deletes them, without a drain.
    let old = operation.buildsCluster ? [] : site.machines.filter { $0.spec.cluster.uid == cluster.uid }
    let new = after.machines.filter { $0.spec.cluster.uid == cluster.uid }
    let (oldNames, newNames) = (Set(old.map(\.name)), Set(new.map(\.name)))
    let (gone, added) = (old.filter { !newNames.contains($0.name) }, new.filter { !oldNames.contains($0.name) })
    var hasHeldPools = false
    for (index, task) in handedOut.filter({ $0.spec.operation?.uid == operation.uid }).enumerated() {
      guard let input = task.input as? ApplyInput, input.definition != nil else { continue }
      func isAffected(_ machine: Machine) -> Bool {
        input.holdsPools == true ? machine.isControlPlane : !(hasHeldPools && machine.isControlPlane)
      }
      if gone.contains(where: isAffected) {
        (plan.steps[index].effect, plan.steps[index].risk) = (.repave, "machines are drained and deleted")
      } else if added.contains(where: isAffected) {
        plan.steps[index].effect = .restart
      }
      if input.holdsPools == true { hasHeldPools = true }
    }
    guard cluster.status.adopted == nil, operation.spec.verb != .replaceMachine else { return }
    for pool in cluster.spec.pools where pool.rollout.maxUnavailable > 0 {
      guard gone.contains(where: { $0.spec.pool == pool.name }), added.contains(where: { $0.spec.pool == pool.name })
      else {
        continue
      }
      let size = new.count { $0.spec.pool == pool.name }
      plan.interruptions.append(
        "pool \(pool.name) runs with \(max(0, size - pool.rollout.maxUnavailable)) of \(size) workers until new ones are ready; "
          + "with rollout.maxUnavailable: 0 it keeps all")
    }
  }

  static func spareMachineWarnings(_ plan: PlanPreview, _ operation: Operation, in site: SiteSnapshot) -> [String] {
    guard ![.replaceMachine, .restoreCluster].contains(operation.spec.verb),
      plan.machineChanges.contains(where: { $0.action == .replace }),
      let cluster = site.clusters.first(operation.spec.target.uid), let blueprint = Blueprint(of: cluster, in: site),
      blueprint.needsSpareMachine
    else { return [] }
    return ["\(blueprint.environment.title) needs a spare machine: a new one is deployed before an old one is released"]
  }
}
