package import EaselModel

extension Operation.Verb {
  package static let uncordonMachine = Operation.Verb("uncordon-machine")
}

extension Workflow {
  static let uncordonMachine = Workflow(
    WorkflowCommand(
      .uncordonMachine, path: ["uncordon"], summary: "Mark a machine's node schedulable again", role: .operator,
      subject: .node,
      confirmation: .none, action: WorkflowAction(label: "Uncordon", title: "Uncordon {1}", confirm: "Uncordon")),
    steps: [.uncordonSubject])
}
