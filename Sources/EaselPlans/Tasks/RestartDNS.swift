package import EaselModel

extension TaskVerb {
  /// Replace the pods of CoreDNS after their upstream name servers have changed. Runs on a control-plane host.
  package static let restartDNS = TaskVerb("restart-dns")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let restartDNS = TaskDefinition(
    .restartDNS, words: "restart CoreDNS in", impact: .none, timeLimitSeconds: 400, simulation: Simulation((10, 5)),
    plan: Plan(title: { "restart CoreDNS in \($0.clusterName)" }, steps: { $0.restartDNS() }))
}
