import EaselModel

extension ClusterMove {
  /// Moves the cluster as a step of an operation, so it first waits for obstacles that Cluster API removes by itself.
  ///
  /// Its controllers try to connect to a new cluster only every 30 s, and can notice the control plane later than Easel does.
  package func pivot() async throws {
    if case .whole(nil) = try await stage() {
      try await ProgressWait(
        limit: Int(patience), advice: "check that Cluster API on \(source.name) runs and reaches the cluster",
        report: report
      ).wait {
        try await objects(on: source).problems(on: source.name)
          .first { $0.is(.notInitialized, .beingDeleted) }.map {
            "waiting for Cluster API: \($0.message)"
          }
      }
    }
    try await run()
  }
}
