package import EaselModel

extension TaskVerb {
  /// Compact etcd, and defragment the host's member.
  package static let defragmentEtcd = TaskVerb("defragment-etcd")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let defragmentEtcd = TaskDefinition(
    .defragmentEtcd, words: "compact and defragment etcd on", impact: .settingsChange, timeLimitSeconds: 1800,
    simulation: Simulation((3, 2)),
    plan: Plan(title: { "defragment etcd on \($0.here)" }, steps: { $0.defragmentEtcd() }),
    risk: { _, _ in "if its live data fills the quota, the quota is raised" })
}
