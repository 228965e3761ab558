internal import EaselModel

/// The autoscaler grows an empty pool only if it is told what a new node would be like (its README, "Scale from zero support").
extension Blueprint {
  private static let prefix = "capacity.cluster-autoscaler.kubernetes.io"

  /// Call it on the blueprint of that pool.
  func describeNodes(of pool: Cluster.Pool, in deployment: inout JSON) {
    guard pool.startsEmpty else { return }
    var facts = [
      "labels": pool.labels.sorted { $0.key < $1.key }.map { "\($0)=\($1)" }.joined(separator: ","),
      "taints": pool.taints.map(\.text).joined(separator: ","),
    ]
    if !environment.provider.reportsCapacity, has("cpus"), has("memoryMiB") {
      facts["cpu"] = text("cpus")
      facts["memory"] = text("memoryMiB") + "Mi"
    }
    for (name, value) in facts where !value.isEmpty {
      deployment.metadata.annotations["\(Self.prefix)/\(name)"] = .string(value)
    }
  }

  /// A range that an earlier release has stored does not block other changes.
  func emptyPoolProblems(replacing old: Cluster.Spec?) -> [EaselError] {
    guard !environment.provider.reportsCapacity else { return [] }
    return spec.pools.enumerated().compactMap { index, pool in
      guard pool.startsEmpty, old?.pools.first(where: { $0.name == pool.name })?.size != pool.size,
        let deployment = objects.first(where: {
          $0.kind == "MachineDeployment" && $0.metadata.name == "\(name)-\(pool.name)"
        }),
        ["cpu", "memory"].contains(where: { deployment.metadata.annotations["\(Self.prefix)/\($0)"] == .null })
      else { return nil }
      return EaselError(
        .refused, .invalidReplicas,
        "pool \(pool.name) would never grow from 0: \(environment.title)'s provider does not report the size of a machine",
        advice:
          "start the range at 1, or patch the annotations \(Self.prefix)/cpu and /memory into its MachineDeployment",
        field: "spec.pools[\(index)].replicas")
    }
  }
}

extension Cluster.Pool {
  fileprivate var startsEmpty: Bool { replicas == 0 && maxReplicas != nil }
}
