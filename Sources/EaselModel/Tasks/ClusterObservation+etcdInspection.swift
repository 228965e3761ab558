extension ClusterObservation {
  /// The evidence that tells a damaged etcd member from one that is cut off.
  package struct EtcdInspection: Codable, Sendable, Hashable {
    package enum DataLoss: String, Codable, Sendable, Hashable, CaseIterable {
      case empty = "Empty"
      case foreign = "Foreign"
    }

    /// Nil if the member has the cluster's data, or if that is unknown.
    package var dataLoss: DataLoss?
    /// The nodes to whose peer port the host cannot connect; nil for none.
    package var unreachablePeers: [String]?
    /// The message with which etcd has exited in the last minutes.
    package var crash: String?

    package init() {}
  }

  /// Whether every control plane that could be asked has lost the cluster's data.
  package var hasLostData: Bool {
    let planes = (probes ?? []).filter { $0.etcd != nil }
    return !planes.isEmpty && planes.allSatisfy { $0.inspection?.dataLoss != nil }
  }
}
