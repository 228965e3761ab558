package import EaselModel

extension TaskVerb {
  /// Ask the environment whether it accepts the account, and has what the cluster's machines need.
  package static let checkAccount = TaskVerb("check-account")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let checkAccount = TaskDefinition(
    .checkAccount, words: "check the account of", impact: .none, isReadOnly: true, timeLimitSeconds: 60)
}
