import EaselClusterAPI
import EaselClusterAgent
import EaselKube
import EaselModel

/// Makes a cluster a management cluster: installs what projects publish of Cluster API and its providers, and enters it in clusterctl's
/// inventory, so that clusterctl works there too.
package struct ProviderSetup: Sendable {
  static let inventory = KubeKind(ProviderRelease.inventoryKind.apiVersion, ProviderRelease.inventoryKind.name)

  private let client: KubeClient
  private var installation: ComponentInstallation

  package init(_ client: KubeClient, report: @escaping @Sendable (String) -> Void) {
    self.client = client
    installation = ComponentInstallation(target: client)
    installation.report = report
  }

  // MARK: What is missing

  /// Those of the releases that the cluster lacks, in their order; none if it has all providers, in whatever version.
  ///
  /// - Throws: `ContractMismatch` (refused) if its Cluster API is too old for the others.
  package func missing(of releases: [ProviderRelease]) async throws -> [ProviderRelease] {
    let isThere = try await inParallel(releases) { release in
      release.definition == nil ? try await hasProvider(release) : try await works(release)
    }
    let missing = zip(releases, isThere).filter { !$1 }.map(\.0)
    guard missing.contains(where: { $0.provider != nil }) else { return [] }
    let core = try await client.find(.customResourceDefinition, "clusters.cluster.x-k8s.io")
    let versions = core?.spec.versions.array?.compactMap(\.name.string) ?? []
    guard core == nil || versions.contains("v1beta2") || missing.contains(where: { $0.name == "cluster-api" }) else {
      throw EaselError(
        .refused, .contractMismatch,
        "the cluster has an old Cluster API with \(versions.joined(separator: ", ")), and Easel needs v1beta2",
        advice: "upgrade it first: clusterctl upgrade apply --contract v1beta2")
    }
    return missing
  }

  /// Whether a provider runs that is in the inventory, or that something else than clusterctl has installed. An interrupted installation
  /// is not in the inventory yet.
  private func hasProvider(_ release: ProviderRelease) async throws -> Bool {
    let deployments = try await deployments(of: release)
    if deployments.contains(where: { !ProviderRelease.hasInstalled($0.json) }) { return true }
    do {
      let entries = try await client.list(Self.inventory).objects
      return !deployments.isEmpty && entries.contains { $0.name == release.name }
    } catch let error as EaselError where error.is(.unknownKind) { return false }
  }

  /// Whether something that providers need is there. An installation of the same release can be incomplete; any other is left alone.
  private func works(_ release: ProviderRelease) async throws -> Bool {
    let name = release.definition ?? ""
    guard let definition = try await client.find(.customResourceDefinition, name) else { return false }
    guard release.hasInstalled(definition.json) else { return true }
    let deployments = try await deployments(of: release)
    return !deployments.isEmpty && deployments.allSatisfy { $0.waitingReason == nil }
  }

  private func deployments(of release: ProviderRelease) async throws -> [KubeObject] {
    try await client.list(.deployment, labels: release.selector).objects
  }

  // MARK: Installation

  /// Installs releases over earlier ones, from the registry that those came from. The inventory is written last, so it can be repeated.
  package func upgrade(_ components: [ProviderComponents]) async throws {
    var components = components
    for index in components.indices {
      let containers = try await deployments(of: components[index].release).flatMap {
        $0.spec.template.spec.containers.array ?? []
      }
      components[index].useRegistry(of: containers.compactMap(\.image.string))
    }
    try await install(components)
  }

  /// Installs the releases in their order. It can be interrupted and repeated.
  ///
  /// - Throws: `ProvidersNotReady` when one does not work after ten minutes.
  package func install(_ components: [ProviderComponents]) async throws {
    func objects(_ components: ProviderComponents) -> [KubeObject] { components.objects.map { KubeObject($0) } }
    for needed in components where needed.release.provider == nil {
      try await installation.install(needed.release.title, objects(needed))
    }
    // They start side by side.
    let providers = components.filter { $0.release.provider != nil }
    for provider in providers { try await installation.apply(provider.release.title, objects(provider)) }
    for provider in providers { try await installation.wait(for: provider.release.title, objects(provider)) }
    let entries = providers.compactMap { $0.release.inventory(in: $0.namespace ?? "default") }
    try await Applying(client).apply(([ProviderRelease.inventoryDefinition] + entries).map { KubeObject($0) })
  }
}
