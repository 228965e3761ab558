package import EaselModel

extension TaskVerb {
  /// Restart CoreDNS. Runs on a control-plane host.
  package static let restartDNS = TaskVerb("restart-dns")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let restartDNS = TaskDefinition(
    .restartDNS, words: "restart CoreDNS in", impact: .none, timeLimitSeconds: 540, simulation: Simulation((8, 4)),
    plan: Plan(title: { "restart CoreDNS in \($0.clusterName)" }, steps: { $0.restartDNS() }))
}
