import EaselClusterAPI
import EaselKube
import EaselModel

extension ManagedCluster {
  private static let machineSet = KubeKind(core, "MachineSet")
  private static let config = KubeKind("bootstrap.cluster.x-k8s.io/v1beta2", "KubeadmConfig")

  /// Its Cluster API objects, without templates and Secrets, each below the one that owns it.
  package func tree() async throws -> [ManagedObject] {
    guard let cluster = try await object() else {
      throw EaselError(.notFound, .notFound, "the Cluster \(name) does not exist on its API server")
    }
    let kinds = [
      Self.controlPlane, Self.machineDeployment, Self.machineSet, Self.machine, Self.config, Self.healthCheck,
    ]
    let own = try await inParallel(kinds) { try await client.list(served($0), in: namespace, labels: labels).objects }
    // Old revisions of a MachineDeployment have no machines left.
    var objects = [cluster] + own.joined().filter { $0.kind.name != "MachineSet" || $0.spec.replicas != 0 }
    // Only references name the kinds of the infrastructure provider.
    let infrastructure = cluster.spec.infrastructureRef
    if let kind = try await kind(of: infrastructure), let name = infrastructure.name.string {
      objects += [try await client.find(kind, name, in: namespace)].compactMap(\.self)
    }
    var known: Set<String> = []
    for machine in objects where machine.kind.name == "Machine" {
      let reference = machine.spec.infrastructureRef
      if known.insert(reference.kind.string ?? "").inserted, let kind = try await kind(of: reference) {
        objects += try await client.list(kind, in: namespace, labels: labels).objects
      }
    }
    return ManagedObject.tree(objects.map(\.json))
  }
}
