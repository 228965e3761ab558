import EaselClusterAPI
import EaselKube
import EaselModel

/// vSphere's provider copies the thumbprint of the infrastructure cluster to each VSphereVM, when it next reconciles its machine.
extension ManagedCluster {
  package func thumbprint(in environment: Environment) async throws -> String? {
    try await client.find(environment.clusterKind, name, in: namespace)?.spec.thumbprint.string
  }

  /// Gives all machines the cluster's thumbprint.
  ///
  /// - Returns: the machines that have another one of their own, which cannot be changed.
  package func propagateThumbprint(in environment: Environment, report: @escaping @Sendable (String) -> Void)
    async throws -> [String]
  {
    guard let thumbprint = try await thumbprint(in: environment).map(JSON.string) else { return [] }
    func list(_ kind: String) async throws -> [KubeObject] {
      try await client.list(KubeKind(environment.infrastructureKind.apiVersion, kind), in: namespace, labels: labels)
        .objects
    }
    let machines = try await list("VSphereMachine")
    let fixed = machines.filter { ![.null, thumbprint].contains($0.spec.thumbprint) }.map(\.name)
    // The provider does not reconcile a machine that is paused or being deleted, so this is not left to it.
    for vm in try await list("VSphereVM") where vm.spec.thumbprint != thumbprint {
      let machine = machines.first { $0.name == vm.name }
      if fixed.contains(vm.name), machine?.isBeingDeleted == false { continue }
      report("giving \(vm.reference) the new thumbprint")
      try await client.patch(vm.kind, vm.name, in: namespace, ["spec": ["thumbprint": thumbprint]])
    }
    return fixed
  }
}
