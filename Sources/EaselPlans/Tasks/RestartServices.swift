package import EaselModel

extension TaskVerb {
  /// Start containerd, and restart the kubelet and an API server that is not ready.
  package static let restartServices = TaskVerb("restart-services")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let restartServices = TaskDefinition(
    .restartServices, words: "restart the services of", impact: .servicesRestart, timeLimitSeconds: 480,
    simulation: Simulation((3, 2)),
    plan: Plan(title: { "restart the services of \($0.here)" }, steps: { $0.restartServices() }))
}
