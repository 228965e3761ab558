package import EaselModel

extension TaskVerb {
  /// Read the administrator's credentials from a control-plane host. Changes nothing.
  package static let readCredentials = TaskVerb("read-credentials")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let readCredentials = TaskDefinition(
    .readCredentials, words: "read the administrator's credentials of", impact: .none, isReadOnly: true,
    timeLimitSeconds: 60,
    plan: Plan(title: { "read the administrator's credentials on \($0.here)" }, steps: { $0.readCredentials() }),
    read: { try $0.keepKubeconfig() })
}
