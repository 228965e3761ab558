import EaselKube
import EaselModel

extension ClusterMove {
  /// Leaves the cluster active on one side, however far a move has come: on the source while that is whole, else on the target.
  ///
  /// - Returns: whether it is on the target.
  package func settle() async throws -> Bool {
    guard case .whole(let journal) = try await stage() else {
      try await run()
      return true
    }
    if journal == nil { try await removeCopies() } else { try await abort() }
    return false
  }
}

extension ManagedCluster {
  /// Resumes the source of a move whose target does not respond. The copies there stay paused, and the next move removes them.
  ///
  /// - Returns: false if the source is no longer whole.
  package func resumeWithoutTarget() async throws -> Bool {
    guard let cluster = try await object() else { return false }
    guard let journal = try Journal(of: cluster) else { return true }
    guard journal.phase == .copying, journal.source == (try await client.get(.namespace, "kube-system").uid) else {
      return false
    }
    try await client.patch(cluster.kind, name, in: namespace, try Journal.patch(nil, of: cluster))
    return true
  }
}
