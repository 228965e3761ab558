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

  /// Installed in the place of releases that cannot be copied.
  package var substitutes: [ProviderComponents] = []

  /// Of what providers need, that which something else than Easel or clusterctl has installed: its objects cannot be told from others.
  ///
  /// - Throws: `ProviderMissing` for a provider that is not there.
  package static func uncopyable(_ releases: [ProviderRelease], on source: KubeClient) async throws -> [ProviderRelease]
  {
    var found: [ProviderRelease] = []
    for release in releases where try await source.list(.deployment, labels: release.selector).objects.isEmpty {
      guard release.provider == nil else { throw missing(release) }
      found.append(release)
    }
    return found
  }

  private static func missing(_ release: ProviderRelease) -> EaselError {
    EaselError(
      .notFound, .providerMissing, "the management cluster has no provider \(release.name)",
      advice:
        "install it there: \(easel: "management init NAME --kubeconfig FILE --environment ENVIRONMENT")\(release == .ipam ? " --ipam" : "")"
    )
  }

  package init(from source: KubeClient, to target: KubeClient) {
    (self.source, installation) = (source, ComponentInstallation(target: target))
  }

  /// Installs Cluster API with the environment's provider, and waits until all of it works.
  ///
  /// - Parameter accountVariables: `Environment.providerVariables` of the target's account; nil if the target is another management
  ///   cluster.
  /// - Throws: `ProviderMissing` when the source does not have it.
  package func install(
    for environment: Environment, releases: [ProviderRelease]? = nil, accountVariables: [String: String]? = nil
  ) async throws {
    let releases = releases ?? environment.releases
    let found = try await objects(
      "\(Self.provider) in (\(releases.filter { $0.provider != nil }.map(\.name).joined(separator: ",")))")
    let uncopyable = try await Self.uncopyable(releases, on: source)
    for release in releases where release.provider == nil {
      try await install(release, isCopied: !uncopyable.contains(release))
    }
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
  private func install(_ release: ProviderRelease, isCopied: Bool) async throws {
    let known = try await installation.target.find(.customResourceDefinition, release.definition ?? "")
    if let known, let label = release.labels.last, known.metadata.labels[label.name] != .string(label.value) { return }
    if isCopied { return try await installation.install(release.name, objects(release.selector)) }
    if let substitute = substitutes.first(where: { $0.release == release }) {
      return try await installation.install(release.title, substitute.objects.map { KubeObject($0) })
    }
    guard known == nil else { return }
    throw EaselError(
      .failed, release.name == "cert-manager" ? .noCertManager : .providerMissing,
      "the cluster needs \(release.name), and the management cluster's own cannot be copied",
      advice: "install it there first, or leave out --from")
  }

  private func objects(_ labels: String) async throws -> [KubeObject] {
    try await inParallel(Self.kinds) { kind in
      do { return try await source.list(kind, labels: labels).objects } catch let error as EaselError
        where error.is(.unknownKind)
      { return [] }
    }.flatMap { $0 }.filter { !$0.isBeingDeleted }
  }
}

extension KubeObject {
  var provider: String? { json.metadata.labels["cluster.x-k8s.io/provider"].string }
}
