package import EaselModel

extension TaskVerb {
  /// Make this site the host's owner in place of another one. Done by the transport, without a plan.
  package static let takeOver = TaskVerb("take-over")
}

extension TaskDefinition<NoInput, AdoptResult> {
  package static let takeOver = TaskDefinition(
    .takeOver, words: "adopt", impact: .joinsSite, timeLimitSeconds: 300,
    simulation: Simulation((2, 2), parts: ["record the new owner", "read the inventory"]),
    succeeded: { task, site in
      site.updateHost {
        $0.takeIn(task)
        $0.noteSiteKey(of: task)
        $0.metadata.annotations[Host.adoptsLater] = nil
        $0.status.conditions.set(Host.owned, .yes, reason: "TakenOver", at: task.endedAt)
      }
    })
}
