package import EaselModel

extension TaskVerb {
  /// Store a copy of a cluster's Cluster API objects in the site, encrypted.
  package static let saveObjects = TaskVerb("save-objects")
  /// Give that copy to the management cluster, and let it delete the machines.
  package static let reclaimMachines = TaskVerb("reclaim-machines")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let saveObjects = TaskDefinition(
    .saveObjects, words: "save the Cluster API objects of", impact: .none, timeLimitSeconds: 900)

  package static let reclaimMachines = TaskDefinition(
    .reclaimMachines, words: "delete the former machines of", impact: .dataLost,
    timeLimitSeconds: 3600,
    simulation: Simulation((60, 20)), succeeded: { _, site in site.updateCluster { $0.status.pivotedAt = nil } })
}
