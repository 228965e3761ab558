package import EaselModel

extension TaskVerb {
  /// Let pods onto the subject node again. Runs on a control-plane host.
  package static let uncordon = TaskVerb("uncordon")
}

extension TaskDefinition<NodeInput, CordonResult> {
  package static let uncordon = TaskDefinition(
    .uncordon, words: "uncordon", impact: .takesPods, timeLimitSeconds: 60,
    plan: Plan(title: { "uncordon \($1.subject.nodeName)" }, steps: { $0.uncordon($1) }),
    read: { $0.noteCordon() },
    succeeded: { _, site in
      site.updateMachine {
        $0.status.cordonedByEasel = false
        $0.status.drained = false
      }
    })
}
