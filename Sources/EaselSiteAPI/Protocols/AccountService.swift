import EaselClusterAPI
import EaselModel

/// Finds credentials, and sends requests with them to environments such as AWS.
package protocol AccountService: Sendable {
  /// Asks an environment for the choices of a field. Blocks.
  func choices(for question: ChoicesQuestion) throws -> [Choices.Item]
  /// Asks an environment whether it accepts credentials; nil checks the stored ones. Blocks.
  func check(_ account: Account, credentials: [String: Secret]?) throws -> AccountAnswer
  /// The file that the environment's own tools use; nil if it does not exist.
  func defaultPath(of file: CredentialsFile) -> String?
  /// The text of a credentials file; nil unless it is a readable regular file of at most 1 MiB.
  func readCredentials(at path: String) -> String?
  /// Reads a kubeconfig file, and checks that it reaches this cluster in controller mode. Blocks.
  func kubeconfig(at path: String, context: String?, for cluster: Cluster) throws -> Secret
}

/// What an environment is asked for the choices of a field.
package struct ChoicesQuestion: Sendable, Hashable {
  package var environment: String
  /// The name of the choices.
  package var choices: String
  /// An account of the site; nil for one that is only typed yet.
  package var account: String?
  /// The typed account's fields, and those of the cluster on which the choices depend.
  package var values: [String: String]
  /// The typed account's.
  package var credentials: [String: String] = [:]

  package init(environment: String, choices: String, account: String? = nil, values: [String: String]) {
    (self.environment, self.choices, self.account, self.values) = (environment, choices, account, values)
  }
}
