package import EaselModel

extension TaskVerb {
  /// Give a member the containerd, runc, CNI plugins, crictl and etcdctl that the site's content has for its Kubernetes.
  package static let upgradeTools = TaskVerb("upgrade-tools")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let upgradeTools = TaskDefinition(
    .upgradeTools, words: "upgrade the tools of", impact: .servicesRestart, timeLimitSeconds: 1800,
    simulation: Simulation((8, 3)),
    plan: Plan(title: { "upgrade the tools of \($0.here)" }, steps: { try $0.upgradeTools() }),
    risk: { _, _ in "containerd restarts if it changes; containers keep running" })
}
