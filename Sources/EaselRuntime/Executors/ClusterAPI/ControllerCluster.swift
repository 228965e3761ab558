import EaselClusterAPI
import EaselEngine
import EaselKube
import EaselManagement
import EaselModel
import EaselPlans
import EaselProcess
import FoundationEssentials

/// A cluster in controller mode with everything that the site knows of the way to it. Read anew for each task, because any of it may have
/// changed since the last one.
package struct ControllerCluster: Sendable {
  let cluster: Cluster
  let account: Account?
  let managementName: String
  let managementKubeconfig: Secret?
  /// The stored one; or a new one, if that is about to expire.
  let siteKubeconfig: SiteKubeconfig?
  var ownKubeconfig: Secret? { siteKubeconfig?.secret }
  /// Whether it is new, and not stored yet.
  let isKubeconfigRenewed: Bool
  /// The certificate and the key of its CA.
  let authority: Secret?
  /// The values of the profile's masked variables.
  let maskedValues: [String: String]
  /// The account's credentials, by the keys of the Secret that the provider reads.
  let credentials: [String: Secret]

  /// The logins for registries and the key for Secrets, by their names in the store.
  let settingsSecrets: [String: Secret]

  static let kubeconfig = "kubeconfig"

  /// - Throws: `UnknownCluster` when the site no longer has it.
  package init(_ uid: UID, in store: any SiteStore) throws {
    self = try store.read { reader in
      guard let cluster = try reader.record(.cluster, uid: uid)?.as(Cluster.self) else {
        throw EaselError(.notFound, .unknownCluster, "the site no longer has the task's cluster")
      }
      return try ControllerCluster(cluster, in: reader)
    }
  }

  /// A cluster as it is, or as it may become.
  init(_ cluster: Cluster, in reader: any StoreReader) throws {
    let infrastructure = cluster.spec.infrastructure
    let account = try infrastructure.flatMap { try reader.record(.account, name: $0.account)?.as(Account.self) }
    let management = try infrastructure?.management.flatMap {
      try reader.record(.management, name: $0)?.as(Management.self)
    }
    self.init(
      cluster, account, management: infrastructure?.management ?? "",
      managementSecrets: try management.map { try reader.secrets(of: ObjectReference($0)) } ?? [:],
      own: try reader.secrets(of: ObjectReference(cluster)),
      credentials: try account.map { try reader.secrets(of: ObjectReference($0)) } ?? [:])
  }

  /// Asks the environment, and the API server that has the cluster's objects with its webhooks, about the definition; nothing changes.
  ///
  /// - Parameter cluster: need not exist yet.
  /// - Returns: the objects as they would be.
  /// - Throws: everything that was refused.
  package static func check(_ cluster: Cluster, in store: any SiteStore, log: (String) -> Void) async throws
    -> [KubeObject]
  {
    let planned = try store.read { try ControllerCluster(cluster, in: $0) }
    let old = try store.read { try $0.record(.cluster, uid: cluster.uid)?.as(Cluster.self)?.spec }
    do { try await planned.preflight(replacing: old, log: log) } catch let error as EaselError where error.isPassing {
      log("not checked: \(error.message)")
    }
    return try await planned.objects().check(try planned.blueprint().objects.map { KubeObject($0) })
  }

  private init(
    _ cluster: Cluster, _ account: Account?, management: String, managementSecrets: [String: Secret],
    own: [String: Secret], credentials: [String: Secret]
  ) {
    (self.cluster, self.account, managementName, self.credentials) = (cluster, account, management, credentials)
    let (stored, authority) = (own[Self.kubeconfig].map(SiteKubeconfig.init), own[SiteCertificate.authority.rawValue])
    // If that fails, the stored one may still work; a poll reports its expiry.
    let current = (try? stored?.renewed(by: authority, for: cluster.name, at: .wallClock())) ?? stored
    (managementKubeconfig, siteKubeconfig, self.authority) = (managementSecrets[Self.kubeconfig], current, authority)
    isKubeconfigRenewed = current?.expiresAt != stored?.expiresAt
    settingsSecrets = own.filter {
      $0.key == SecretName.encryption || $0.key.hasSuffix(Cluster.Settings.Registry.loginSuffix)
    }
    let masked = own.filter { $0.key.hasPrefix(Cluster.variableSecret) }.map { name, value in
      (
        String(name.dropFirst(Cluster.variableSecret.count)),
        String(decoding: Data(base64Encoded: value.text) ?? Data(), as: UTF8.self)
      )
    }
    maskedValues = Dictionary(uniqueKeysWithValues: masked)
  }

  // MARK: The two API servers

  /// - Throws: `UnknownManagement` when the site does not have it.
  func management() throws -> Access {
    try access(managementKubeconfig, "management cluster \(managementName)") {
      EaselError(
        .notFound, .unknownManagement, "the site has no management cluster \"\(managementName)\"",
        advice: "add it with: \(easel: "management init \(managementName) --kubeconfig FILE")")
    }
  }

  /// The cluster's own.
  ///
  /// - Throws: `NoKubeconfig` before its first control plane runs.
  func own() throws -> Access {
    try access(ownKubeconfig, "cluster \(cluster.name)") {
      EaselError(.notFound, .noKubeconfig, "cluster \(cluster.name) has no kubeconfig yet")
    }
  }

  private func access(_ kubeconfig: Secret?, _ name: String, orThrow error: () -> EaselError) throws -> Access {
    guard let text = kubeconfig?.text else { throw error() }
    return try Access(kubeconfig: text, name: "the kubeconfig of \(name)")
  }

  /// Where its Cluster API objects are.
  var namespace: String { cluster.status.adopted?.namespace ?? Blueprint.namespace }

  /// The Cluster API objects, where they are now.
  package func objects(retry: RetryPolicy = RetryPolicy()) throws -> ManagedCluster {
    try objects(cluster.status.pivotedAt == nil ? management() : own(), retry)
  }

  private func objects(_ access: Access, _ retry: RetryPolicy) throws -> ManagedCluster {
    ManagedCluster(cluster.name, in: namespace, on: try KubeClient(access, retry: retry))
  }

  /// The Cluster; nil if it was not created yet.
  func requireObject(_ objects: ManagedCluster) async throws -> KubeObject? {
    let object = try await objects.object()
    // Applying it would create all machines again.
    guard object != nil || cluster.status.initializedAt == nil else {
      throw DurableTask.Failure(
        code: "ClusterMissing", message: "the Cluster \(cluster.name) is not where the site has seen it last",
        retryable: true)
    }
    return object
  }

  // MARK: The definition

  func blueprint() throws -> Blueprint {
    guard let account else {
      throw EaselError(.notFound, .unknownAccount, "the cluster's account does not exist any more")
    }
    return try Blueprint(name: cluster.name, spec: cluster.spec, account: account.spec)
  }

  func profile(in store: any SiteStore) throws -> Profile.Spec? {
    try store.read { Objects(try $0.objects(Profile.self)).composed(for: cluster.spec)?.spec }
  }

  /// What these layers get from the account.
  func configuration(of layers: [Profile.Layer], _ blueprint: Blueprint) throws -> [JSON] {
    try blueprint.addOnConfiguration(for: layers.map(\.name), credentials: credentials.mapValues(\.text))
  }

  /// The Secrets that the cluster's objects name. One whose content the site lacks is left out, so it stays as it is in the cluster.
  func secrets(_ blueprint: Blueprint) throws -> [KubeObject] {
    var logins = settingsSecrets.mapValues(\.text)
    let encryption = logins.removeValue(forKey: SecretName.encryption).map(blueprint.encryptionSecret)
    let settings = [encryption, logins.isEmpty ? nil : blueprint.loginSecret(logins)].compactMap {
      $0.map { KubeObject($0) }
    }
    return [try credentialsSecret(blueprint)].compactMap(\.self) + settings
  }

  /// Stores a key for Secrets, if the cluster is new and needs one.
  func withEncryptionKey(in store: any SiteStore) throws -> ControllerCluster {
    guard cluster.spec.settings.encryptSecrets == true, cluster.status.initializedAt == nil,
      settingsSecrets[SecretName.encryption] == nil
    else { return self }
    let key = Secret(Blueprint.newEncryptionConfiguration())
    try store.write(epoch: nil) {
      try $0.setSecret(ObjectReference(cluster).secret(SecretName.encryption), key, expiresAt: nil)
    }
    return try ControllerCluster(cluster.uid, in: store)
  }

  /// The Secret with the credentials; nil where the environment needs none.
  func credentialsSecret(_ blueprint: Blueprint) throws -> KubeObject? {
    guard !credentials.isEmpty else { return nil }
    return blueprint.credentials(credentials.mapValues(\.text)).map { KubeObject($0) }
  }
}
