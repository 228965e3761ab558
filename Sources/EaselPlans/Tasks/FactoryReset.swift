package import EaselModel

extension TaskVerb {
  /// Erase the data of a box. It reboots, and no longer knows the site.
  package static let factoryReset = TaskVerb("factory-reset")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let factoryReset = TaskDefinition(
    .factoryReset, words: "erase all data of", impact: TaskDefinition<NoInput, ResetResult>.reset.type.impact,
    timeLimitSeconds: 120, plan: Plan(title: { "erase all data of \($0.here)" }, steps: { $0.factoryReset() }))
}
