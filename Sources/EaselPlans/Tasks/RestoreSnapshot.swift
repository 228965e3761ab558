package import EaselModel

extension TaskVerb {
  /// In controller mode: replace the etcd of a cluster's new and only control plane by the operation's backup.
  package static let restoreSnapshot = TaskVerb("restore-snapshot")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let restoreSnapshot = TaskDefinition(
    .restoreSnapshot, words: "load the backup into", impact: .none, isCancellable: true, timeLimitSeconds: 3600,
    simulation: Simulation((60, 20)))
}
