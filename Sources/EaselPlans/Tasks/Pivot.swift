package import EaselModel

extension TaskVerb {
  /// Move a cluster's Cluster API objects from its management cluster into the cluster itself.
  package static let pivot = TaskVerb("pivot")
  /// Move them out again, before the cluster is deleted.
  package static let pivotBack = TaskVerb("pivot-back")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let pivot = TaskDefinition(
    .pivot, words: "move the Cluster API objects into", impact: .none, timeLimitSeconds: 900,
    simulation: Simulation((5, 5)),
    succeeded: { task, site in
      site.updateCluster { $0.status.pivotedAt = task.endedAt }
      site.event("Pivoted", "the cluster manages its own machines from now on")
    })

  package static let pivotBack = TaskDefinition(
    .pivotBack, words: "move the Cluster API objects out of", impact: .none, timeLimitSeconds: 900,
    simulation: Simulation((5, 5)),
    succeeded: { _, site in
      site.updateCluster { $0.status.pivotedAt = nil }
      site.event("PivotedBack", "the management cluster manages the machines again")
    })
}
