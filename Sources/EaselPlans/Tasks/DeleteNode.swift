package import EaselModel

extension TaskVerb {
  /// Delete the subject's Node object. Runs on a control-plane host.
  package static let deleteNode = TaskVerb("delete-node")
}

extension TaskDefinition<NodeInput, NoResult> {
  package static let deleteNode = TaskDefinition(
    .deleteNode, words: "delete the node of", impact: .leavesCluster, timeLimitSeconds: 60,
    plan: Plan(title: { "delete the node \($1.subject.nodeName)" }, steps: { $0.deleteNode($1) }),
    succeeded: { _, site in site.updateMachine { $0.status.nodeDeleted = true } })
}
