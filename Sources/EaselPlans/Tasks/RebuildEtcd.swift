package import EaselModel

extension TaskVerb {
  /// Start a stopped control plane as the only member of a new etcd.
  package static let rebuildEtcd = TaskVerb("rebuild-etcd")
}

extension TaskDefinition<EtcdInput, NoResult> {
  package static let rebuildEtcd = TaskDefinition(
    .rebuildEtcd, words: "start a new etcd on", impact: .servicesRestart, timeLimitSeconds: 2400,
    simulation: Simulation((15, 5), parts: ["keep the old data", "start etcd", "wait for the API"]),
    plan: Plan(title: { context, _ in "start a new etcd on \(context.here)" }, steps: { $0.rebuildEtcd($1) }),
    read: { try $0.keepKubeconfig() }, risk: { _, _ in "the old data stays in /var/lib/etcd" },
    pause: { item, _ in (30, "the API is unavailable until etcd has started on \(item); pods keep running") },
    succeeded: { _, site in
      site.updateMachine { $0.status.hasStaleEtcd = nil }
      site.forgetJoinSecrets()
    })
}
