package import EaselModel

extension TaskVerb {
  /// Press the power button of a simulated host that is off. Done by the transport, without a plan.
  package static let powerOn = TaskVerb("power-on")
}

extension TaskDefinition<PowerInput, NoResult> {
  package static let powerOn = TaskDefinition(
    .powerOn, words: "power on", impact: .starts, timeLimitSeconds: 600,
    simulation: Simulation((3, 2)))
}
