internal import EaselModel

/// Clusters that Easel did not create.
extension IntentRules {
  func adopt(_ adoption: ObjectAdoption, clusterUID: UID, operationUID: UID) throws -> Admitted {
    let name = adoption.name
    if let known = site.clusters.first(named: name) {
      throw EaselError(
        .conflict, .clusterExists, "this site already has a cluster \"\(name)\"",
        advice: known.status.adopted == nil
          ? "adopt this one into another site: choose another --state" : "it already follows its Cluster API objects")
    }
    var spec = adoption.spec
    let profile = site.profiles.settle(&spec.profile)
    // What stands is taken as it stands.
    try throwAll(
      ClusterValidation.check(name: name, spec: spec, profile: profile).filter { !$0.is(.controlPlaneSize) })
    var cluster = Cluster(metadata: Metadata(name: name, uid: clusterUID, createdAt: now), spec: spec)
    cluster.status.adopted = adoption.objects
    cluster.status.initializedAt = now
    cluster.status.kubernetesVersion = spec.kubernetesVersion
    if adoption.managesItself { cluster.status.pivotedAt = now }
    let operation = makeOperation(
      .adoptCluster, "adopt", on: ObjectReference(cluster), generation: 1, uid: operationUID)
    return accept(
      operation, "adopt",
      "adopt cluster \(name) with \(count(spec.controlPlane.replicas, "control plane")) and "
        + "\(count(spec.machineCount - spec.controlPlane.replicas, "worker")) at \(spec.kubernetesVersion)",
      writing: [Record(cluster)])
  }

  /// What Easel does not set in Cluster API objects that others have written.
  func requireAdoptable(_ new: Cluster.Spec, insteadOf cluster: Cluster) throws {
    guard cluster.status.adopted != nil else { return }
    func refuse(_ field: String, _ what: String, _ advice: Advice) -> EaselError {
      EaselError(
        .refused, .adopted, "Easel did not create \(cluster.name), so it cannot change \(what)", advice: advice,
        field: field)
    }
    var allowed = cluster.spec
    (allowed.kubernetesVersion, allowed.controlPlane.replicas) = (new.kubernetesVersion, new.controlPlane.replicas)
    guard new.pools.map(\.name) == allowed.pools.map(\.name) else {
      throw refuse(
        "spec.pools", "which pools there are",
        "create or delete the MachineDeployment with kubectl: Easel follows; to empty a pool, scale it to 0")
    }
    for index in new.pools.indices { allowed.pools[index].replicas = new.pools[index].replicas }
    guard new == allowed else {
      throw refuse("spec", "more than its version and sizes", "change its Cluster API objects with kubectl")
    }
  }

  /// Somebody else may have upgraded the cluster through its Cluster API objects, which accept downgrades.
  func requireNoDowngrade(_ new: Cluster.Spec, of cluster: Cluster) throws {
    guard let version = cluster.status.observed?.wanted?.version, new.kubernetesVersion < version else { return }
    throw EaselError(
      .refused, .downgrade,
      "\(cluster.name) was upgraded to \(version) outside Easel, and Kubernetes cannot be downgraded to \(new.kubernetesVersion)",
      advice: "upgrade it here too: \(easel: "upgrade cluster \(cluster.name) --version \(version)")",
      field: "spec.kubernetesVersion")
  }

  /// A cluster that manages itself cannot delete its own machines: another one must do that.
  func settleDeletion(of cluster: Cluster) throws -> Cluster {
    guard cluster.status.adopted != nil, cluster.status.pivotedAt != nil,
      cluster.spec.infrastructure?.management == nil
    else { return cluster }
    let all = site.managements.names
    guard all.count == 1 else {
      throw EaselError(
        .refused, .noManagement, "cluster \(cluster.name) manages itself, and cannot delete its own machines",
        advice: all.isEmpty
          ? "add a management cluster with the same provider: \(easel: "management init NAME --kubeconfig FILE")"
          : "forget it, and adopt it again with --kubeconfig FILE --management NAME, one of \(list(all))")
    }
    var cluster = cluster
    cluster.spec.infrastructure?.management = all[0]
    return cluster
  }
}
