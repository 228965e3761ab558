import EaselClusterAPI
import EaselKube
import EaselModel

/// Installs in a cluster the providers that its management cluster has: the same versions with the same settings, from the same
/// registry. They need nothing else than what the management cluster has, so this works without a network to the outside.
/// The credentials with which the providers were installed are not copied.
package struct ProviderCopy: Sendable {
  private static let provider = "cluster.x-k8s.io/provider"
  private static let core = "clusterctl.cluster.x-k8s.io/core"
  /// All kinds of the providers' published components, and the inventory that clusterctl keeps.
  private static let kinds: [KubeKind] =
    [.namespace, .customResourceDefinition, .configMap, .secret, .deployment, .daemonSet]
    + ["ServiceAccount", "Service"].map { KubeKind("v1", $0) }
    + ["Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding"].map { KubeKind("rbac.authorization.k8s.io/v1", $0) }
    + ["MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"].map {
      KubeKind("admissionregistration.k8s.io/v1", $0)
    } + ["Issuer", "Certificate"].map { KubeKind("cert-manager.io/v1", $0) } + [ProviderSetup.inventory]

  private let source: KubeClient
  private var installation: ComponentInstallation
  /// Is told each step as it begins.
  package var report: @Sendable (String) -> Void {
    get { installation.report }
    set { installation.report = newValue }
  }

  package init(from source: KubeClient, to target: KubeClient) {
    (self.source, installation) = (source, ComponentInstallation(target: target))
  }

  /// Installs Cluster API with the environment's provider, and waits until all of it works.
  ///
  /// - Parameter accountVariables: `Environment.providerVariables` of the target's account; nil if the target is another management
  ///   cluster.
  /// - Throws: `ProviderMissing` when the source does not have it.
  package func install(for environment: Environment, accountVariables: [String: String]? = nil) async throws {
    let releases = environment.releases
    let found = try await objects("\(Self.provider) in (\(releases.map(\.name).joined(separator: ",")))")
    for release in releases where release.provider != nil {
      if found.contains(where: { $0.kind == .deployment && $0.provider == release.name }) { continue }
      throw EaselError(
        .notFound, "ProviderMissing", "the management cluster has no provider \(release.name)",
        advice: "install it there: easel management init NAME --kubeconfig FILE --environment ENVIRONMENT")
    }
    try await installCertManager()
    let inventory = try await objects("\(Self.core)=inventory").filter { $0.kind == .customResourceDefinition }
    var components = inventory
    for object in found {
      guard object.kind == .secret, (object.json.type.string ?? "Opaque") == "Opaque" else {
        components.append(object)
        continue
      }
      // Credentials that the target got from elsewhere stay.
      let existing = try await installation.target.find(.secret, object.name, in: object.namespace)
      if accountVariables == nil, let existing, existing.data != object.data { continue }
      components.append(
        KubeObject(environment.redacting(providerSecret: object.json, accountVariables: accountVariables)))
    }
    try await installation.install("Cluster API", components)
  }

  /// Another installation of it would fight with this one over its webhooks. One that clusterctl could have made may be incomplete.
  private func installCertManager() async throws {
    let known = try await installation.target.find(.customResourceDefinition, "certificates.cert-manager.io")
    if let known, known.metadata.labels[Self.core] != "cert-manager" { return }
    let objects = try await objects("\(Self.core)=cert-manager")
    if !objects.isEmpty { return try await installation.install("cert-manager", objects) }
    guard known == nil else { return }
    throw EaselError(
      .failed, "NoCertManager", "the cluster needs cert-manager, and the management cluster's own cannot be copied",
      advice: "install cert-manager in the new cluster, then retry; a layer of the kind network can contain it")
  }

  private func objects(_ labels: String) async throws -> [KubeObject] {
    try await inParallel(Self.kinds) { kind in
      do { return try await source.list(kind, labels: labels).objects } catch let error as EaselError
        where error.code == "UnknownKind"
      { return [] }
    }.flatMap { $0 }.filter { !$0.isBeingDeleted }
  }
}

extension KubeObject {
  var provider: String? { json.metadata.labels["cluster.x-k8s.io/provider"].string }
}
