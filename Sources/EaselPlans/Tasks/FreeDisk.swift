package import EaselModel

extension TaskVerb {
  /// Remove what a member's host can spare.
  package static let freeDisk = TaskVerb("free-disk")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let freeDisk = TaskDefinition(
    .freeDisk, words: "free disk space on", impact: .settingsChange, timeLimitSeconds: 960,
    simulation: Simulation((3, 2)),
    plan: Plan(title: { "free disk space on \($0.here)" }, steps: { $0.freeDisk() }),
    risk: { _, _ in "old logs and older local copies of etcd are deleted" })
}
