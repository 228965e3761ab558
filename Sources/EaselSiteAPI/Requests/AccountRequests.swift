package import EaselClusterAPI
package import EaselModel

/// Asks an environment for the choices of a field. The values can name the server that gets an account's credentials.
package struct ListChoices: SiteRequest {
  package static let kind = RequestKind<[Choices.Item]>.read(.administrator)
  package var question: ChoicesQuestion
  package init(_ question: ChoicesQuestion) { self.question = question }
}

/// What an environment is asked for the choices of a field.
package struct ChoicesQuestion: Codable, Sendable, Hashable {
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

/// Asks an environment whether it accepts credentials; nil checks the stored ones.
package struct CheckAccount: SiteRequest {
  package static let kind = RequestKind<AccountAnswer>.read(.administrator)
  package var account: Account
  package var credentials: [String: SentSecret]?
  package init(_ account: Account, credentials: [String: SentSecret]? = nil) {
    (self.account, self.credentials) = (account, credentials)
  }
}

/// Checks the fields of a new cluster, and asks its environment for what the machines need.
package struct CheckEnvironment: SiteRequest {
  package static let kind = RequestKind<Done>.read(.administrator)
  package var name: String
  package var spec: Cluster.Spec
  package init(name: String, spec: Cluster.Spec) { (self.name, self.spec) = (name, spec) }
}

/// Installs cert-manager, Cluster API and an environment's provider in a cluster that lacks them, and verifies the result.
/// If `isConfirmed` is false and something is missing, nothing changes, and the reply is the plan.
package struct PrepareManagement: SiteRequest {
  package static let kind = RequestKind<String?>.read(.administrator)
  package var name: String
  package var kubeconfig: SentSecret
  package var environment: String?
  package var ipam: Bool
  /// The kubeconfig of a management cluster to copy from, instead of the content.
  package var source: SentSecret?
  package var account: String?
  package var imageRegistry: String?
  package var isDryRun = false
  package var isConfirmed = false
  package init(name: String, kubeconfig: SentSecret, environment: String?, ipam: Bool) {
    (self.name, self.kubeconfig, self.environment, self.ipam) = (name, kubeconfig, environment, ipam)
  }
}

/// The images of an environment's providers that the site's content has.
package struct ListProviderImages: SiteRequest {
  package static let kind = RequestKind<[String]>.read(.viewer)
  package var environment: String
  package var ipam: Bool
  package init(environment: String, ipam: Bool) { (self.environment, self.ipam) = (environment, ipam) }
}
