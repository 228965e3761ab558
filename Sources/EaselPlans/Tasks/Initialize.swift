package import EaselModel

extension TaskVerb {
  /// Make the first control-plane machine.
  package static let initialize = TaskVerb("initialize")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let initialize = TaskDefinition(
    .initialize, words: "initialize the first control plane", impact: .joins, timeLimitSeconds: 600,
    simulation: Simulation(
      (20, 5), parts: ["write the kubeadm configuration", "kubeadm init", "wait for the API", "create join secrets"]),
    plan: Plan(title: { "initialize \($0.clusterName) \($0.version) on \($0.here)" }, steps: { try $0.initialize() }),
    read: { try $0.keepKubeconfig() },
    succeeded: { task, site in
      site.updateMachine { $0.join(task) }
      site.updateCluster {
        $0.status.initializedAt = task.endedAt
        $0.status.kubernetesVersion = task.context?.version
      }
      if let machine = site.machine {
        site.event("Joined", "\(machine.name) has joined as a \(machine.spec.role.words) node")
      }
    })
}
