package import EaselModel

/// A place where Cluster API creates machines. Each is one file in `Environments` and a line in `all`; nothing else knows one by name.
package struct Environment: Sendable {
  /// Short, for `--environment`.
  package let name: String
  /// What clusterctl calls the infrastructure provider.
  package var providerName: String { provider.clusterctlName ?? name }
  /// Selects the objects and the pods of the infrastructure provider.
  package var providerSelector: String { "cluster.x-k8s.io/provider=infrastructure-\(providerName)" }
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
  /// What must exist in the environment, in sentences.
  package let notes: [String]
  /// The packs of its built-in profile.
  let addOns: [CloudAddOn]
  /// Which values do not fit each other.
  let rules: @Sendable (Blueprint) -> [EaselError]
  /// Whether the provider deletes the API servers' address together with the control plane that has it.
  let endpointDiesWithMachine: @Sendable (Blueprint) -> Bool
  let preflight: @Sendable (inout Preflight) throws -> Void
  /// The versions for which the provider has an image in the cluster's region; nil where it publishes none.
  let publishedImages: (@Sendable (Inquiry) throws -> [KubernetesVersion])?
  package let leftovers: Leftovers?
  package let machineQueries: MachineQueries
  let infrastructure: @Sendable (Blueprint) -> Infrastructure

  init(
    _ name: String, _ title: String, provider: Provider, accountFields: [Field] = [], fields: [Field],
    credentials: Credentials? = nil, cloudProvider: String? = nil, notes: [String] = [], addOns: [CloudAddOn] = [],
    rules: (@Sendable (Blueprint) -> [EaselError])? = nil,
    endpointDiesWithMachine: (@Sendable (Blueprint) -> Bool)? = nil,
    preflight: (@Sendable (inout Preflight) throws -> Void)? = nil,
    publishedImages: (@Sendable (Inquiry) throws -> [KubernetesVersion])? = nil,
    leftovers: Leftovers? = nil, machineQueries: MachineQueries = MachineQueries(),
    infrastructure: @escaping @Sendable (Blueprint) -> Infrastructure
  ) {
    (self.name, self.title, self.provider, self.fields) = (name, title, provider, fields + Field.everywhere)
    (self.accountFields, self.credentials, self.cloudProvider) = (accountFields, credentials, cloudProvider)
    (self.notes, self.infrastructure) = (notes, infrastructure)
    (self.addOns, self.leftovers, self.machineQueries) = (addOns, leftovers, machineQueries)
    self.publishedImages = publishedImages
    self.rules = rules ?? { @Sendable _ in [] }
    self.endpointDiesWithMachine = endpointDiesWithMachine ?? { @Sendable _ in false }
    self.preflight = preflight ?? { @Sendable _ in }
  }

  /// The infrastructure provider, whose kinds are `<prefix>Cluster` and `<prefix>MachineTemplate`.
  package struct Provider: Sendable {
    /// The release that the objects are written for.
    package var release: String { ProviderRelease.pin(of: repository) }
    let version: String
    let prefix: String
    let namespace: String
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
    /// Whether it writes `status.capacity` into its machine templates.
    var reportsCapacity = true
    /// Nil where it is taken from the objects' conditions.
    package var moves: MoveBehavior?

    static let group = "infrastructure.cluster.x-k8s.io"
    var apiVersion: String { "\(Self.group)/\(version)" }
  }

  /// What a provider's controllers do while a cluster is moved, by their source at the pinned release.
  package struct MoveBehavior: Sendable {
    /// The kinds on which they write the condition `Paused` for as long as the object exists.
    package var acknowledgingKinds: Set<String> = []
    /// The kinds that they reconcile although the cluster is paused.
    package var pauseIgnoringKinds: Set<String> = []
    /// Selects further definitions whose objects must travel, and which lack clusterctl's label.
    package var definitionSelector: String?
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
    /// If they expire: what they are, and what to use instead.
    var expiry: @Sendable (Inquiry) throws -> (kind: String, alternative: String)? = { _ in nil }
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
    /// What the cluster needs beside the environment's own releases.
    var releases: [ProviderRelease] = []
    /// Whether machines get the account's credentials once, when they are created.
    var machinesKeepCredentials = false
    /// What the provider does not delete with the cluster.
    var kept: [String] = []
    var needsSpareMachine = false
    /// The machines' networks where no field names them.
    var defaultNetworks: [String] = []
  }

  /// How kubeadm makes nodes of the machines.
  struct Node {
    /// A template that cloud-init fills in on the machine: the name that the cloud provider expects.
    var name: JSON = .null
    var kubeletArguments: [String: String] = ["cloud-provider": "external"]
    /// What is written on a machine before kubeadm runs, given the name of its machine template.
    var files: (Machine.Role, _ template: String) -> [JSON] = { _, _ in [] }
    /// For all machines, before the others.
    var setupCommands: [String] = []
    var controllerManagerArguments: [String: String] = [:]
    /// How long kubeadm waits for a control plane; nil for its default.
    var controlPlaneTimeoutSeconds: Int?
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

  /// The names of those variables.
  package var accountVariables: [String] { (credentials?.providerVariables ?? [:]).keys.sorted() }

  /// The reverse of `providerVariables`.
  package func account(ofProviderVariables variables: [String: String]) -> CredentialsFile.Contents {
    var account = CredentialsFile.Contents(credentials: [:])
    for (variable, name) in credentials?.providerVariables ?? [:] {
      if credentials?.keys.contains(name) == true {
        account.credentials[name] = variables[variable]
      } else {
        account.values[name] = variables[variable]
      }
    }
    return account
  }

  /// Whether a provider's addresses are those of an account, but for slashes at their ends.
  package func isSameServer(_ values: [String: String], as account: [String: String]) -> Bool {
    values.allSatisfy { $1.split(separator: "/") == account[$0]?.split(separator: "/") }
  }

  /// Why credentials cannot be used inside a cluster; nil if they can. Blocks.
  package func expiry(_ api: Inquiry) throws -> EaselError? {
    try credentials?.expiry(api).map {
      EaselError(
        .refused, .credentialsExpire,
        "the credentials are \($0.kind): once they expire, a cluster cannot replace its machines",
        advice: Advice($0.alternative))
    }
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
      .refused, .unknownEnvironment, "there is no environment \"\(name)\"",
      advice: "one of: \(all.map(\.name).joined(separator: ", "))", field: "spec.infrastructure.environment")
  }
}
