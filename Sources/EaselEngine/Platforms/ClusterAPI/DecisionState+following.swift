internal import EaselModel

extension DecisionState {
  /// The Cluster API objects of an adopted cluster are its definition, which others change too: the site's copy follows them while no
  /// operation runs.
  func followAdopted() {
    guard let cluster, let adopted = cluster.status.adopted, let wanted = cluster.status.observed?.wanted,
      cluster.status.observed?.apiHealthy == true
    else { return }
    let spec = cluster.spec.following(wanted, of: cluster.name)
    let deployments = wanted.deployments.map(\.name)
    guard spec != cluster.spec || deployments != adopted.deployments else { return }
    updateCluster {
      $0.spec = spec
      $0.status.adopted?.deployments = deployments
      $0.metadata.generation += 1
      $0.status.observedGeneration = $0.metadata.generation
    }
    event(
      .normal, "DefinitionFollowed", "the Cluster API objects of \(cluster.name) were changed: \(spec.sizes)",
      about: ObjectReference(cluster))
  }

  /// Takes over the sizes and the version that the cluster's agent has applied after an edit of the EaselCluster.
  func followAgent() {
    guard let cluster, let applied = cluster.status.observed?.appliedByAgent,
      cluster.status.observedAt ?? .zero > tasks.values.compactMap(\.status.finishedAt).max() ?? .zero
    else { return }
    let versions = joinedMachines.compactMap(\.status.kubeletVersion)
    updateCluster { $0.status.kubernetesVersion = versions.min() ?? $0.status.kubernetesVersion }
    let spec = cluster.spec.withMachines(of: applied)
    guard spec != cluster.spec else { return }
    updateCluster {
      $0.spec = spec
      $0.metadata.generation += 1
      $0.status.observedGeneration = $0.metadata.generation
    }
    event(
      .normal, "DefinitionFollowed", "\(cluster.name) was changed in the cluster itself: \(spec.sizes)",
      about: ObjectReference(cluster))
  }
}

extension Cluster.Spec {
  /// With what the Cluster API objects ask for.
  func following(_ wanted: ClusterObservation.Wanted, of cluster: String) -> Cluster.Spec {
    var spec = self
    spec.kubernetesVersion = wanted.version
    spec.controlPlane.replicas = wanted.controlPlane
    spec.pools = wanted.deployments.map { deployment in
      let name = Cluster.pool(of: deployment.name, in: cluster)
      var pool = pools.first { $0.name == name } ?? Cluster.Pool(name: name, replicas: 0)
      pool.replicas = deployment.replicas
      return pool
    }
    return spec
  }

  fileprivate var sizes: String {
    (["\(kubernetesVersion)", "control plane of \(controlPlane.replicas)"]
      + pools.map { "pool \($0.name) of \($0.replicas)" }).joined(separator: ", ")
  }
}
