package import EaselModel

extension TaskVerb {
  /// Create, scale or restart CoreDNS when none of its pods is ready. Runs on a control-plane host.
  package static let repairDNS = TaskVerb("repair-dns")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let repairDNS = TaskDefinition(
    .repairDNS, words: "repair CoreDNS in", impact: .none, timeLimitSeconds: 780, simulation: Simulation((8, 4)),
    plan: Plan(title: { "repair CoreDNS in \($0.clusterName)" }, steps: { $0.repairDNS() }))
}
