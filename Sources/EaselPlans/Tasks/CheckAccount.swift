package import EaselModel

extension TaskVerb {
  /// Ask the environment for what costs nothing, with the account's credentials.
  package static let checkAccount = TaskVerb("check-account")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let checkAccount = TaskDefinition(
    .checkAccount, words: "check the account of", impact: .none, isReadOnly: true, timeLimitSeconds: 60)
}
