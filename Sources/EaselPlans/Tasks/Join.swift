package import EaselModel

extension TaskVerb {
  /// Join the host in its role; for a control plane, wait until it is a voting etcd member.
  package static let join = TaskVerb("join")
}

package struct JoinInput: TaskInput {
  /// What a worker registers with.
  package var taints: [Cluster.Taint]

  package init(taints: [Cluster.Taint]) { self.taints = taints }

  package func validate() throws { try ContextCheck.check(taints: taints) }
}

extension TaskDefinition<JoinInput, NoResult> {
  package static let join = TaskDefinition(
    .join, words: "join", impact: .joins, timeLimitSeconds: 600,
    simulation: Simulation(
      { $0 == .controlPlane ? (25, 5) : (15, 5) },
      parts: ["write the kubeadm configuration", "kubeadm join", "wait for the node"]),
    plan: Plan(
      title: { context, _ in "join \(context.here) to \(context.clusterName) as a \(context.member.role.words) node" },
      steps: { try $0.join($1) }),
    pause: { item, planes in
      planes == 1 ? (10, "etcd pauses for about 10 s while \(item) becomes its second member") : nil
    },
    succeeded: { task, site in
      site.updateMachine { $0.join(task) }
      if let machine = site.machine {
        site.event("Joined", "\(machine.name) has joined as a \(machine.spec.role.words) node")
      }
    },
    failed: { failure, site in site.forgetJoinSecrets(after: failure) })
}
