package import EaselModel

extension TaskVerb {
  /// Evict the subject node's pods. Runs on a control-plane host.
  package static let drain = TaskVerb("drain")
}

package struct DrainInput: SubjectInput {
  package var subject: TaskContext.Member
  package var drainTimeoutSeconds: Int

  package init(subject: TaskContext.Member, drainTimeoutSeconds: Int) {
    (self.subject, self.drainTimeoutSeconds) = (subject, drainTimeoutSeconds)
  }

  package func validate() throws {
    try ContextCheck.check(subject, "subject")
    guard (1...86_400).contains(drainTimeoutSeconds) else {
      throw EaselError(
        .refused, .planInputInvalid, "a drain timeout must be 1 to 86400 seconds, not \(drainTimeoutSeconds)",
        advice: "set the pool's drain timeout to a value in that range", field: "drainTimeoutSeconds")
    }
  }
}

extension TaskDefinition<DrainInput, NoResult> {
  package static let drain = TaskDefinition(
    .drain, words: "drain", impact: .podsMove, timeLimitSeconds: 360,
    simulation: Simulation((10, 10), parts: ["cordon", "evict pods"]),
    plan: Plan(title: { "drain \($1.subject.nodeName)" }, steps: { $0.drain($1) }),
    risk: { _, _ in "bare pods and emptyDir data are deleted; a disruption budget may block it" },
    succeeded: { _, site in site.updateMachine { $0.status.drained = true } })
}
