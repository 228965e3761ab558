import EaselKube
import EaselModel

/// The controllers of MachineDeployments and MachineSets.
extension ClusterPass {
  mutating func reconcileDeployment(_ deployment: KubeObject) {
    let sets = owned(by: deployment, .machineSet)
    if deployment.isBeingDeleted {
      if sets.isEmpty { return release(deployment) }
      delete(sets)
      return report(deployment, [Condition("Deleting", true)], ["phase": "ScalingDown"])
    }
    // A webhook does this in an instant.
    if deployment.spec.replicas == .null, let range = PoolSize(autoscaling: deployment.json) {
      let size = sets.reduce(0) { $0 + ($1.spec.replicas.int ?? 0) }
      return changes.append(.patch(deployment, ["spec": ["replicas": .int(range.nearest(to: size))]]))
    }
    own(deployment, by: cluster)
    let template = deployment.spec.template.spec
    own(first(.devMachineTemplate, template.infrastructureRef.name), by: cluster)
    own(first(.configTemplate, template.bootstrap.configRef.name), by: cluster)
    let wanted = deployment.spec.replicas.int ?? 1
    guard let current = sets.first(where: { $0.spec.template.spec == template }) else {
      var set = new(.machineSet, "\(deployment.name)-\(settings.suffix())", owner: deployment, [:])
      set.json.spec = [
        "clusterName": .string(cluster.name), "replicas": .int(sets.isEmpty ? wanted : min(1, wanted)),
        "selector": deployment.spec.selector, "template": deployment.spec.template,
      ]
      return changes.append(.create(set))
    }
    let others = sets.filter { $0.uid != current.uid }
    let machines = sets.flatMap { owned(by: $0, .machine) }
    let ready = machines.filter { $0.condition("Ready")?.status == "True" && !$0.isBeingDeleted }
    // It knows of machines what their sets say.
    func sum(_ field: String) -> Int { sets.reduce(0) { $0 + ($1.status[field].int ?? 0) } }
    let count = sum("replicas")
    var fields: JSON = [
      "phase": count < wanted ? "ScalingUp" : count > wanted ? "ScalingDown" : "Running"
    ]
    for field in ["replicas", "readyReplicas", "availableReplicas", "upToDateReplicas"] {
      fields[field] = .int(sum(field))
    }
    report(
      deployment,
      [
        Condition("Available", sum("readyReplicas") >= wanted), Condition("RollingOut", !others.isEmpty),
        Condition("ScalingUp", count < wanted), Condition("Deleting", false, "NotDeleting"),
      ], fields)
    // An old one goes as soon as enough others are ready, whether or not its successor can be created.
    let unavailable = deployment.spec.rollout.strategy.rollingUpdate.maxUnavailable.int ?? 0
    for set in others where owned(by: set, .machine).isEmpty && set.spec.replicas == 0 { delete([set]) }
    if let old = others.first(where: { $0.spec.replicas != 0 }) {
      let own = owned(by: old, .machine)
      if ready.count > wanted - unavailable || areReady(own) != true, own.count == old.spec.replicas.int {
        return scale(old, to: (old.spec.replicas.int ?? 1) - 1)
      }
      guard machines.count <= wanted else { return }
    }
    let rest = others.reduce(0) { $0 + ($1.spec.replicas.int ?? 0) }
    scale(current, to: rest == 0 ? wanted : min(wanted, wanted + 1 - rest))
  }

  private mutating func scale(_ set: KubeObject, to count: Int) {
    guard set.spec.replicas.int != count else { return }
    changes.append(.patch(set, ["spec": ["replicas": .int(count)]]))
  }

  mutating func reconcileSet(_ set: KubeObject) {
    let machines = owned(by: set, .machine)
    if set.isBeingDeleted {
      if machines.isEmpty, set.condition("Deleting")?.status == "True" { return release(set) }
      delete(machines)
      return report(set, [Condition("Deleting", true)])
    }
    let template = set.spec.template.spec
    let wanted = set.spec.replicas.int ?? 1
    let deployment = objects.first { $0.kind == .machineDeployment && $0.uid == set.owners.first?.uid.string }
    let current = deployment?.spec.template.spec == template ? machines : []
    for machine in machines { reportUpToDate(machine, current) }
    if machines.count > wanted {
      if !machines.contains(where: \.isBeingDeleted) { delete(Array(machines.prefix(machines.count - wanted))) }
    } else if isControlPlaneStable(for: template.version),
      let devTemplate = first(.devMachineTemplate, template.infrastructureRef.name),
      let config = first(.configTemplate, template.bootstrap.configRef.name)
    {
      var labels = set.spec.template.metadata.labels
      labels["cluster.x-k8s.io/deployment-name"] = set.owners.first?.name ?? .null
      for _ in machines.count..<wanted {
        createMachine(owner: set, template.version, devTemplate, config.spec.template.spec, labels)
      }
    }
    report(
      set,
      [
        Condition("Available", machines.allSatisfy { $0.condition("Ready")?.status == "True" }),
        Condition("ScalingUp", machines.count < wanted), Condition("MachinesReady", areReady(machines)),
        Condition("Deleting", false, "NotDeleting"),
      ], counts(machines, current))
  }

  /// Workers are never newer than the control plane.
  private func isControlPlaneStable(for version: JSON) -> Bool {
    guard let plane else { return false }
    let machines = owned(by: plane, .machine)
    return plane.spec.version == version && machines.allSatisfy { $0.spec.version == version }
  }
}
