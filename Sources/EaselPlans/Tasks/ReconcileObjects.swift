package import EaselModel

extension TaskVerb {
  /// After etcd has started over, make the nodes in it agree with the machines. Runs on a control-plane host.
  package static let reconcileObjects = TaskVerb("reconcile-objects")
}

package struct ReconcileInput: TaskInput {
  package var joinedNodes: [String]
  package var retiredNodes: [String]
  package var isFromBackup: Bool

  package init(joinedNodes: [String], retiredNodes: [String], isFromBackup: Bool) {
    (self.joinedNodes, self.retiredNodes, self.isFromBackup) = (joinedNodes, retiredNodes, isFromBackup)
  }

  package func validate() throws { try ContextCheck.check(nodes: joinedNodes + retiredNodes, "retiredNodes") }
}

extension TaskDefinition<ReconcileInput, NoResult> {
  package static let reconcileObjects = TaskDefinition(
    .reconcileObjects, words: "update the nodes of", impact: .none, timeLimitSeconds: 720,
    plan: Plan(
      title: { context, _ in "update the nodes of \(context.clusterName)" }, steps: { $0.reconcileObjects($1) }))
}
