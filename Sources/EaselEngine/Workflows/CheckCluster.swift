package import EaselModel

extension Operation.Verb {
  package static let checkCluster = Operation.Verb("check-cluster")
}

extension Workflow {
  /// For the console. The command asks for a poll instead, which also works while an operation has stopped.
  static let checkCluster = Workflow(
    WorkflowCommand(
      .checkCluster, summary: "Show that pods start, reach each other, reach a Service and resolve names",
      role: .operator,
      confirmation: .none,
      action: WorkflowAction(key: "C", label: "Check pods, Services and DNS now", title: "Check {1}", confirm: "Check")),
    steps: [.checkOnce])
}
