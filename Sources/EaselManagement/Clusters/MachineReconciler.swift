import EaselClusterAPI
import EaselKube
import EaselModel

/// The part of the cluster's agent that applies the sizes and the version of the EaselCluster to Cluster API's objects.
package enum MachineReconciler {
  /// - Returns: false if the cluster does not manage its own machines.
  /// - Throws: why the change is refused. Nothing was changed then. `WaitingForControlPlane` while only the pools are left.
  package static func reconcile(_ resource: KubeObject, _ desired: ClusterResource.Spec, in client: KubeClient)
    async throws -> Bool
  {
    guard var applied = try AppliedDefinition(of: resource) else { return false }
    guard var blueprint = try change(applied, of: resource.name, to: desired) else { return true }
    let cluster = ManagedCluster(resource.name, in: Blueprint.namespace, on: client)
    // Applying would create the objects on both sides.
    guard let object = try await cluster.object(), try Journal(of: object) == nil, !object.isBeingDeleted else {
      throw EaselError(.refused, .beingMoved, "the cluster's Cluster API objects are being moved, or are elsewhere")
    }
    if blueprint.lacksThumbprint, let known = try await cluster.thumbprint(in: blueprint.environment) {
      blueprint.pin(thumbprint: known)
    }
    let version = blueprint.spec.kubernetesVersion
    if version.minor != applied.spec.kubernetesVersion.minor {
      try await blueprint.requireSupport(by: client.controllers())
    }
    let holdsPools = try await cluster.isUpgrading(to: version)
    try await cluster.apply(blueprint.objects.map { KubeObject($0) }, holdingPools: holdsPools)
    if !holdsPools { try await cluster.applyAutoscaler(of: blueprint) }
    // If a site has changed the resource meanwhile, this differs from its spec, which the next pass applies.
    if let current = try await AppliedDefinition.resource(of: resource.name, in: client).flatMap(
      AppliedDefinition.init(of:))
    {
      applied = current
    }
    (applied.spec, applied.isFromAgent) = (applied.spec.withMachines(of: desired), true)
    applied.hasPendingPools = holdsPools ? true : nil
    try await applied.write(to: resource, withSpec: false, in: client)
    if holdsPools {
      throw EaselError(.failed, .waitingForControlPlane, "the pools change once every control plane has \(version)")
    }
    return true
  }

  /// What to apply; nil for nothing.
  static func change(_ applied: AppliedDefinition, of name: String, to desired: ClusterResource.Spec) throws
    -> Blueprint?
  {
    let old = applied.spec
    let spec = old.withMachines(of: desired)
    guard spec != old || applied.hasPendingPools == true else { return nil }
    try desired.requireHarmless(replacing: ClusterResource.Spec(old), of: name, old)
    let blueprint = try Blueprint(name: name, spec: spec, account: applied.account)
    let problems = ClusterValidation.check(name: name, spec: spec, insteadOf: old, profile: nil).filter {
      !$0.is(.unknownProfile)
    }
    if let error = EaselError.all(problems + blueprint.problems(replacing: old)) { throw error }
    return blueprint
  }
}
