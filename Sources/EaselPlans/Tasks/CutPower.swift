package import EaselModel

extension TaskVerb {
  /// Cut the power of a simulated host. Done by the transport, without a plan.
  package static let cutPower = TaskVerb("cut-power")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let cutPower = TaskDefinition(
    .cutPower, words: "cut the power of", impact: .shutsDown, timeLimitSeconds: 60,
    risk: { _, _ in "nothing is drained or checked first" })
}
