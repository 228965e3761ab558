package import EaselModel

extension TaskVerb {
  /// Make a new host the first control plane of a cluster that has lost all of them.
  package static let initializeFromSnapshot = TaskVerb("initialize-from-snapshot")
}

extension TaskDefinition<EtcdInput, NoResult> {
  package static let initializeFromSnapshot = TaskDefinition(
    .initializeFromSnapshot, words: "restore the control plane on", impact: .joins, timeLimitSeconds: 2400,
    simulation: Simulation((25, 5), parts: ["restore the keys and the data", "kubeadm init", "wait for the API"]),
    plan: Plan(
      title: { context, _ in "restore \(context.clusterName) on \(context.here)" },
      steps: { try $0.initializeFromSnapshot($1) }),
    read: { try $0.keepKubeconfig() },
    succeeded: { task, site in
      site.updateMachine { $0.join(task) }
      site.forgetJoinSecrets()
    })
}
