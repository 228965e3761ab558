extension ClusterResource.Spec {
  /// Nobody has seen a plan. What may cost the cluster its data, or is a slip more often than a wish, is left to a command that shows one.
  package func requireHarmless(replacing known: Self, of name: String, _ spec: Cluster.Spec) throws {
    func refuse(_ code: ErrorCode, _ problem: String, _ options: String) -> EaselError {
      EaselError(
        .refused, code, problem,
        advice: "to see the plan and confirm it: \(easel: "scale cluster \(name) \(options)")")
    }
    if controlPlane != known.controlPlane, controlPlane.replicas < spec.controlPlane.replicas {
      throw refuse(
        .removesControlPlane, "control planes, which hold the cluster's data, are not removed without a confirmation",
        "--control-plane \(controlPlane.replicas)")
    }
    let names = Set((pools ?? []).map(\.name))
    let left = (known.pools ?? []).filter { pool in
      !names.contains(pool.name) && spec.pools.contains { $0.name == pool.name && $0.replicas > 0 }
    }
    guard left.isEmpty else {
      throw refuse(
        .poolMissing, "the pool \(left.map(\.name).joined(separator: ", ")) is missing, but has machines",
        left.map { "--pool \($0.name)=0" }.joined(separator: " "))
    }
  }
}
