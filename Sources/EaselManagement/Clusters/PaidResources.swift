import EaselKube
import EaselModel

/// Load balancers and volumes that pods have asked the environment for. Cluster API does not know them, so after its machines were deleted
/// they would stay, and cost money.
package struct PaidResources: Sendable {
  private static let service = KubeKind("v1", "Service")
  private static let volume = KubeKind("v1", "PersistentVolume")

  let cluster: KubeClient

  package init(of cluster: KubeClient) { self.cluster = cluster }

  /// Deletes them, and waits until the environment has done so. Volumes that are to be retained stay.
  ///
  /// - Parameters:
  ///   - limit: seconds that it may take.
  ///   - report: is told what is waited for, each time that changes.
  /// - Returns: the names of those.
  package func delete(within limit: Int, report: @escaping @Sendable (String) -> Void) async throws -> [String] {
    try await stopAgent()
    // Other controllers can create some of them again.
    try await ProgressWait(
      limit: limit, advice: "read the logs of the cloud provider and the CSI driver in the cluster", report: report
    ).wait {
      for service in try await balancers() where !service.isBeingDeleted {
        try await cluster.delete(service.kind, service.name, in: service.namespace)
      }
      try await releaseVolumes()
      let left = try await (balancers() + volumes("Delete")).map(\.description)
      guard let first = left.first else { return nil }
      return "waiting for the environment to delete \(first)" + (left.count > 1 ? " and \(left.count - 1) more" : "")
    }
    return try await volumes("Retain").map(\.name)
  }

  /// The cluster's agent repairs what is deleted here.
  private func stopAgent() async throws {
    guard let agent = try await cluster.find(.deployment, "easel-agent", in: ClusterResource.namespace),
      agent.spec.replicas != 0
    else { return }
    try await cluster.patch(agent.kind, agent.name, in: agent.namespace, ["spec": ["replicas": 0]])
  }

  private func balancers() async throws -> [KubeObject] {
    try await cluster.list(Self.service).objects.filter { $0.spec.type == "LoadBalancer" }
  }

  /// Those that the environment provides, by what is to become of them.
  private func volumes(_ policy: JSON) async throws -> [KubeObject] {
    try await cluster.list(Self.volume).objects.filter {
      $0.spec.csi != .null && $0.spec.persistentVolumeReclaimPolicy == policy
    }
  }

  /// A volume goes with its claim, and a claim stays while a pod uses it. Pods cannot start with a claim that is being deleted, but a
  /// StatefulSet creates a new one.
  private func releaseVolumes() async throws {
    let claims = Set(
      try await volumes("Delete").compactMap { volume -> String? in
        let claim = volume.spec.claimRef
        return claim.name.string.map { "\(claim.namespace.string ?? "")/\($0)" }
      })
    guard !claims.isEmpty else { return }
    for set in try await cluster.list(.statefulSet).objects where set.spec.replicas != 0 {
      let place = "\(set.namespace ?? "")/"
      let own = claims.filter { $0.hasPrefix(place) }.map { String($0.dropFirst(place.count)) }
      guard own.contains(where: set.hasCreated) else { continue }
      try await cluster.patch(set.kind, set.name, in: set.namespace, ["spec": ["replicas": 0]])
    }
    for claim in try await cluster.list(.persistentVolumeClaim).objects
    where !claim.isBeingDeleted && claims.contains("\(claim.namespace ?? "")/\(claim.name)") {
      try await cluster.delete(claim.kind, claim.name, in: claim.namespace)
    }
    for pod in try await cluster.list(.pod).objects where !pod.isBeingDeleted {
      let used = (pod.spec.volumes.array ?? []).compactMap(\.persistentVolumeClaim.claimName.string)
      if used.contains(where: { claims.contains("\(pod.namespace ?? "")/\($0)") }) {
        try await cluster.delete(.pod, pod.name, in: pod.namespace)
      }
    }
  }
}
