package import EaselModel

extension TaskVerb {
  /// Ask the management cluster and the environment for what they still have of a cluster. It fails while something is left.
  package static let takeInventory = TaskVerb("take-inventory")
}

package struct InventoryResult: TaskData {
  /// What was asked for and is gone.
  package var checked: String?
  /// What nobody was asked about, with the reason.
  package var unchecked: String?
  /// What is not deleted with the cluster.
  package var kept: String?

  package init(checked: String) { self.checked = checked }
}

extension TaskDefinition<NoInput, InventoryResult> {
  package static let takeInventory = TaskDefinition(
    .takeInventory, words: "check what is left of", impact: .none, isReadOnly: true, timeLimitSeconds: 300,
    succeeded: { task, site in
      site.event("NothingLeft", "nothing is left of \(task.result?.checked ?? "the cluster's Cluster API objects")")
      if let unchecked = task.result?.unchecked { site.event("NotChecked", "not checked: \(unchecked)") }
      if let kept = task.result?.kept { site.event("ObjectsKept", "not deleted with the cluster: \(kept)") }
    })
}
