internal import EaselModel

/// A place where Cluster API creates machines. Each is one file in `Environments` and a line in `all`; nothing else knows one by name.
package struct Environment: Sendable {
  /// Short, for `--environment`.
  package let name: String
  /// What clusterctl calls the infrastructure provider.
  package var providerName: String { provider.clusterctlName ?? name }
  package let title: String
  package let provider: Provider
  /// What a management cluster must have, in the order in which it is installed.
  package var releases: [ProviderRelease] { ProviderRelease.all(for: self) }
  /// What an account is, beside its credentials.
  package let accountFields: [Field]
  /// The kind of infrastructure clusters, which the provider serves.
  package var infrastructureKind: (apiVersion: String, name: String) {
    (provider.apiVersion, "\(provider.prefix)Cluster")
  }
  /// What a cluster needs to be told.
  package let fields: [Field]
  /// Nil where accounts have none.
  package let credentials: Credentials?
  /// What must run in the cluster to give its nodes their provider IDs and addresses; nil where nothing must.
  package let cloudProvider: String?
  /// What to know before the objects are applied by hand.
  package let notes: [String]
  let infrastructure: @Sendable (Blueprint) -> Infrastructure

  init(
    _ name: String, _ title: String, provider: Provider, accountFields: [Field] = [], fields: [Field],
    credentials: Credentials? = nil, cloudProvider: String? = nil, notes: [String] = [],
    infrastructure: @escaping @Sendable (Blueprint) -> Infrastructure
  ) {
    (self.name, self.title, self.provider, self.fields) = (name, title, provider, fields + Field.everywhere)
    (self.accountFields, self.credentials, self.cloudProvider) = (accountFields, credentials, cloudProvider)
    (self.notes, self.infrastructure) = (notes, infrastructure)
  }

  /// The infrastructure provider, whose kinds are `<prefix>Cluster` and `<prefix>MachineTemplate`.
  package struct Provider: Sendable {
    /// The release that the objects are written for.
    package let release: String
    let version: String
    let prefix: String
    /// Where it is published: the owner and name on GitHub.
    let repository: String
    var file = "infrastructure-components.yaml"
    /// Its name for clusterctl, if that is not the environment's.
    var clusterctlName: String?
    /// Values for variables in the file. They leave out credentials for all clusters, as the provider's documentation allows.
    var variables: [String: String] = [:]
    /// What it needs beside cert-manager and Cluster API.
    var needs: [ProviderRelease] = []
    /// By key of its own Secret, the value that means "no credentials", where that is not the empty string.
    var emptyCredentials: [String: String] = [:]
    /// The keys of its own Secrets that hold settings instead of credentials.
    var secretSettings: Set<String> = []

    static let group = "infrastructure.cluster.x-k8s.io"
    var apiVersion: String { "\(Self.group)/\(version)" }
  }

  /// They are never among a cluster's objects, but in a Secret beside them.
  package struct Credentials: Sendable {
    /// Nil for the namespace of the cluster's objects.
    var namespace: String?
    /// Variables of the provider's file that are values or credentials of an account. Such a provider has one account for all clusters, which
    /// get no Secret.
    var providerVariables: [String: String] = [:]
    package let keys: [String]
    /// Where people have them.
    package let file: CredentialsFile
    /// Asks the environment whether they are right.
    let check: @Sendable (Inquiry) throws -> Permissions
  }

  /// What only this environment can say of a cluster.
  struct Infrastructure {
    /// The spec of the infrastructure cluster.
    var cluster: JSON
    var clusterAnnotations: JSON = .null
    /// The specs of the machines.
    var controlPlane: JSON
    var workers: JSON
    /// Further objects, such as identities.
    var others: [JSON] = []
    var node = Node()
  }

  /// How kubeadm makes nodes of the machines.
  struct Node {
    /// A template that cloud-init fills in on the machine: the name that the cloud provider expects.
    var name: JSON = .null
    var kubeletArguments: [String: String] = ["cloud-provider": "external"]
    /// What is written on a machine before kubeadm runs, given the name of its machine template.
    var files: (Machine.Role, _ template: String) -> [JSON] = { _, _ in [] }
    /// Only for control planes.
    var preKubeadmCommands: [String] = []
    var postKubeadmCommands: [String] = []
    /// Seconds after which a machine that has not become a node is replaced.
    var startupSeconds = 1200
  }
}

extension Environment {
  /// Values for variables of the provider's file, as an account has them.
  package func providerVariables(_ values: [String: String], _ secrets: [String: String]) -> [String: String] {
    (credentials?.providerVariables ?? [:]).compactMapValues { values[$0] ?? secrets[$0] }
  }

  package static let all: [Environment] = [
    .aws,
    .azure,
    .gcp,
    .vsphere,
    .nutanix,
    .openstack,
    .maas,
    .development,
  ]

  /// - Throws: `UnknownEnvironment`, with the names that there are.
  package static func named(_ name: String) throws -> Environment {
    if let environment = all.first(where: { $0.name == name }) { return environment }
    throw EaselError(
      .refused, "UnknownEnvironment", "there is no environment \"\(name)\"",
      advice: "one of: \(all.map(\.name).joined(separator: ", "))", field: "spec.infrastructure.environment")
  }
}
