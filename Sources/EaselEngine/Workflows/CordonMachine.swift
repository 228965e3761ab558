package import EaselModel

extension Operation.Verb {
  package static let cordonMachine = Operation.Verb("cordon-machine")
}

extension Workflow {
  /// An operator's own cordon: no operation of ours undoes it.
  static let cordonMachine = Workflow(
    WorkflowCommand(
      .cordonMachine, path: ["cordon"], summary: "Mark a machine's node unschedulable", role: .operator, subject: .node,
      confirmation: .none, action: WorkflowAction(label: "Cordon", title: "Cordon {1}", confirm: "Cordon")),
    steps: [.cordonSubject])
}
