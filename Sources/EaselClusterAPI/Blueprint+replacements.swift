package import EaselModel

/// Which machines a change replaces, and where that must not happen.
extension Blueprint {
  /// The pools whose machines Cluster API replaces after a change from `old`; nil stands for the control plane.
  package func replacedGroups(since old: Cluster.Spec) -> [String?] {
    guard let before = try? Blueprint(name: name, spec: old, account: account).rolloutFields else { return [] }
    let now = rolloutFields
    return ([nil] + spec.pools.map(\.name)).filter { before[$0] != nil && before[$0] != now[$0] }
  }

  /// By pool, the fields whose change makes Cluster API replace machines.
  private var rolloutFields: [String?: [JSON]] {
    var fields: [String?: [JSON]] = [:]
    for object in objects {
      let spec = object.spec
      if object.kind == "KubeadmControlPlane" {
        fields[nil] = [
          spec.version, spec.machineTemplate.spec.infrastructureRef, spec.kubeadmConfigSpec, spec.rollout.after,
        ]
      } else if object.kind == "MachineDeployment" {
        let machine = spec.template.spec
        fields[Cluster.pool(of: object.metadata.name.string ?? "", in: name)] = [
          machine.version, machine.infrastructureRef, machine.bootstrap, machine.failureDomain, spec.rollout.after,
        ]
      }
    }
    return fields
  }

  /// Whether no control plane may ever be deleted, because the cluster would lose its endpoint.
  package var keepsControlPlanes: Bool { environment.endpointDiesWithMachine(self) }

  /// Why its control planes cannot be replaced or removed; nil if they can.
  package var controlPlaneRefusal: EaselError? {
    guard keepsControlPlanes else { return nil }
    return EaselError(
      .refused, .endpointWouldBeLost,
      "the control planes of \(name) cannot be replaced or removed: \(environment.title)'s provider would delete the API servers' address "
        + "with the machine that has it",
      advice: "create a cluster with a load balancer or a controlPlaneAddress, and move the workloads there")
  }

  func endpointProblems(replacing old: Cluster.Spec?) -> [EaselError] {
    guard let refusal = controlPlaneRefusal else { return [] }
    guard let old else {
      return [
        problem(
          "controlPlaneAddress", "without it, the cluster loses its endpoint when a control plane is replaced",
          advice: "use a load balancer, or --set network=NAME --set controlPlaneAddress=ADDRESS", code: .missingValue)
      ]
    }
    return spec.controlPlane.replicas < old.controlPlane.replicas || replacedGroups(since: old).contains(nil)
      ? [refusal] : []
  }
}
