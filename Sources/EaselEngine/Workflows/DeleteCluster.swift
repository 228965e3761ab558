package import EaselModel

extension Operation.Verb {
  package static let deleteCluster = Operation.Verb("delete-cluster")
}

extension Workflow {
  /// No drains: everything goes. Workers first, so that nothing asks a control plane that is gone.
  static let deleteCluster = Workflow(
    .deleteCluster, changes: .definition, phase: { _ in .deleting },
    permanent: { operation, cluster in
      ["everything in cluster \(operation.spec.target.name) is lost, etcd and its keys included"]
        + (cluster?.volumes.contains(where: \.isLocal) == true
          ? ["the folders of its volumes are not erased, and stay on the hosts"] : [])
    },
    steps: [
      .resetWorkers,
      .resetControlPlanes,
      .forgetCluster,
    ])
}
