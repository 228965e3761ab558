package import EaselModel

extension Operation.Verb {
  package static let drainMachine = Operation.Verb("drain-machine")
}

extension Workflow {
  /// The node stays cordoned, as the operator's own: `uncordon` brings it back.
  static let drainMachine = Workflow(
    WorkflowCommand(
      .drainMachine, path: ["drain"], summary: "Cordon a machine's node and evict its pods", role: .operator,
      subject: .node,
      action: WorkflowAction(label: "Drain", title: "Drain {1}", confirm: "Drain")),
    permanent: { _, _, _ in
      [
        "bare pods, which have no controller, are deleted and do not come back; the emptyDir data of evicted pods is deleted"
      ]
    },
    steps: [.cordonSubject, .drainSubject])
}
