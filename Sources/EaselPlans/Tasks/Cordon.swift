package import EaselModel

extension TaskVerb {
  /// Keep new pods off the subject node. Runs on a control-plane host.
  package static let cordon = TaskVerb("cordon")
}

extension TaskDefinition<NodeInput, CordonResult> {
  package static let cordon = TaskDefinition(
    .cordon, words: "cordon", impact: .noNewPods, timeLimitSeconds: 60,
    plan: Plan(title: { "cordon \($1.subject.nodeName)" }, steps: { $0.cordon($1) }),
    read: { $0.noteCordon() })
}
