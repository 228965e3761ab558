extension Cluster {
  package static let columns: [PrintedColumn<Cluster>] = [
    .name,
    // A cluster whose operation has stopped is not failed yet.
    PrintedColumn("PHASE") { cluster, site in
      let operation = cluster.status.operation.flatMap { site.operations.first(named: $0) }
      if cluster.status.phase == .failed, operation?.status.phase == .stopped { return "Stopped" }
      if cluster.isWatched, cluster.status.phase == .running { return "Watched" }
      return cluster.isPaused && cluster.status.operation == nil ? "Paused" : cluster.status.phase.words
    },
    PrintedColumn("VERSION") { cluster, _ in cluster.status.kubernetesVersion?.description ?? "-" },
    PrintedColumn("CONTROL-PLANE") { cluster, _ in
      "\(cluster.status.controlPlaneReady)/\(cluster.spec.controlPlane.replicas)"
    },
    PrintedColumn("WORKERS") { cluster, _ in
      "\(cluster.status.workersReady)/\(cluster.workersWanted)"
    },
    PrintedColumn("OPERATION") { cluster, _ in cluster.status.operation ?? "-" }, .age,
    PrintedColumn("ENVIRONMENT", wide: true) { cluster, _ in cluster.spec.infrastructure?.environment ?? "-" },
    PrintedColumn("ENDPOINT", wide: true) { cluster, _ in cluster.endpointOrDefault },
    PrintedColumn("PROFILE", wide: true) { cluster, _ in "\(cluster.spec.profile.name) \(cluster.spec.profile.version)"
    },
    PrintedColumn("PODS", wide: true) { cluster, _ in
      cluster.spec.network.podCIDR.isEmpty ? "-" : cluster.spec.network.podCIDR
    },
    PrintedColumn("SEEN", wide: true) { cluster, site in site.ago(cluster.status.observedAt) },
  ]
}
