package import EaselModel

extension TaskVerb {
  /// Mint what joining needs: token, CA hash, certificate key. Runs on a healthy control-plane host.
  package static let mintJoinSecrets = TaskVerb("mint-join-secrets")
}

package struct JoinSecretsResult: TaskData {
  package var caCertHash: String

  package init(caCertHash: String) { self.caCertHash = caCertHash }
}

extension TaskDefinition<NoInput, JoinSecretsResult> {
  package static let mintJoinSecrets = TaskDefinition(
    .mintJoinSecrets, words: "create join secrets for", impact: .none, timeLimitSeconds: 120,
    simulation: Simulation((2, 1)),
    plan: Plan(title: { "create join secrets for \($0.clusterName) on \($0.here)" }, steps: { $0.mintJoinSecrets() }),
    read: { try $0.keepJoinSecrets() })
}
