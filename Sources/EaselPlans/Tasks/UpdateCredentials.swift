package import EaselModel

extension TaskVerb {
  /// Give the account's credentials and certificate to everything in a cluster that uses them, and wait until it has them.
  package static let updateCredentials = TaskVerb("update-credentials")
}

package struct CredentialsResult: TaskData {
  /// The machines that keep the old ones until they are replaced, separated by commas; nil for none.
  package var outdated: String?

  package init(outdated: [String]) { self.outdated = outdated.isEmpty ? nil : outdated.joined(separator: ",") }
}

extension TaskDefinition<NoInput, CredentialsResult> {
  package static let updateCredentials = TaskDefinition(
    .updateCredentials, words: "update the credentials of", impact: .none, timeLimitSeconds: 120)
}
