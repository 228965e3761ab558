package import EaselModel

extension Operation.Verb {
  package static let deleteCluster = Operation.Verb("delete-cluster")
}

extension Workflow {
  /// No drains: everything goes. Workers first, so that nothing asks a control plane that is gone.
  static let deleteCluster = Workflow(
    .deleteCluster, changes: .definition, phase: { _ in .deleting },
    permanent: { operation, _, _ in
      ["everything in cluster \(operation.spec.target.name) is lost, etcd and its keys included"]
    },
    steps: [
      .resetWorkers,
      .resetControlPlanes,
      .forgetCluster,
    ])
}
