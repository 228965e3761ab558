package import EaselModel

extension TaskVerb {
  /// Take everything of the cluster off the host.
  package static let reset = TaskVerb("reset")
}

package struct ResetResult: TaskData {
  /// What was pruned from the host's content store; nil for nothing.
  package var freedBytes: Quoted<Int64>?

  package init(freedBytes: Quoted<Int64>?) { self.freedBytes = freedBytes }
}

extension TaskDefinition<NoInput, ResetResult> {
  package static let reset = TaskDefinition(
    .reset, words: "reset", impact: .dataLost, timeLimitSeconds: 300,
    simulation: Simulation((8, 4), parts: ["kubeadm reset", "remove leftovers"]),
    plan: Plan(title: { "reset \($0.here)" }, steps: { $0.reset() }),
    risk: { _, _ in "the cluster's data on this host is lost" },
    succeeded: { task, site in
      site.notePruned(task.result?.freedBytes)
      site.updateMachine { $0.status.hostReset = true }
    })
}
