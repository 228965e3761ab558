package import EaselModel

extension TaskVerb {
  /// Clear etcd's alarms, and bring the host's API server back.
  package static let disarmEtcd = TaskVerb("disarm-etcd")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let disarmEtcd = TaskDefinition(
    .disarmEtcd, words: "clear the alarm on", impact: .servicesRestart, timeLimitSeconds: 900,
    simulation: Simulation((3, 2)),
    plan: Plan(title: { "clear etcd's alarms on \($0.here)" }, steps: { $0.disarmEtcd() }))
}
