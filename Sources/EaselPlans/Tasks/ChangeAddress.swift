package import EaselModel

extension TaskVerb {
  /// Configure a member for its host's new address. A control plane stays stopped.
  package static let changeAddress = TaskVerb("change-address")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let changeAddress = TaskDefinition(
    .changeAddress, words: "configure the new address of", impact: .servicesRestart, timeLimitSeconds: 600,
    simulation: Simulation((6, 3)),
    plan: Plan(title: { "configure \($0.here) for the address \($0.member.address)" }, steps: { $0.changeAddress() }),
    succeeded: { _, site in site.updateMachine { $0.status.hasStaleAddress = nil } })
}
