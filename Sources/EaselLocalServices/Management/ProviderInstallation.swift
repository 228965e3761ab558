import EaselClusterAPI
import EaselContent
import EaselKube
import EaselManagement
import EaselModel
import EaselProcess
import EaselRuntime
import EaselServices

/// Installs cert-manager, Cluster API and an environment's provider in a cluster that lacks them, from the site's content.
package struct ProviderInstallation {
  /// The releases that the cluster lacks.
  package let missing: [ProviderRelease]
  /// Fetches those that the site's content lacks too. The caller runs it into `folder` before `install`.
  package private(set) var download: Pull?

  private let environment: Environment
  private let setup: ProviderSetup
  private let directory: StateDirectory
  private let site: Site
  /// The provider's variables, as an account has them.
  private var accountVariables: [String: String] = [:]

  /// Plans the installation and changes nothing. Blocks.
  package init(
    _ environment: Environment, on target: ManagementTarget, from client: LocalSiteAccess,
    log: @escaping @Sendable (String) -> Void
  ) throws {
    let snapshot = try client.snapshot()
    let setup = ProviderSetup(try KubeClient(target.access), report: log)
    (self.environment, self.setup, directory, site) = (environment, setup, client.directory, snapshot.site)
    missing = try blocking { try await setup.missing(of: environment.releases) }
    if let account = try? ClusterDefaults.account(in: environment.name, of: snapshot) {
      let secrets = try client.store.read { try $0.secrets(of: ObjectReference(account)) }
      accountVariables = environment.providerVariables(account.spec.values, secrets.mapValues(\.text))
    }
    let content = try? ContentDirectory(path: folder)
    let absent = missing.filter { content?.has($0) != true }
    if !absent.isEmpty { download = try pull(absent) }
  }

  package var folder: String { directory.contentFolder(of: site) }

  /// Installs the missing releases. Blocks.
  ///
  /// - Parameter imageRegistry: replaces the registry of their images.
  package func install(imageRegistry: String?) throws {
    let content = try ContentDirectory(path: folder)
    let components = try missing.map { release in
      var components = try content.components(of: release, value: value)
      if let imageRegistry { components.useImages(from: imageRegistry) }
      return components
    }
    try blocking { [setup] in try await setup.install(components) }
  }

  /// - Throws: `ContentMissing` (refused) where nothing may be downloaded.
  private func pull(_ releases: [ProviderRelease]) throws -> Pull {
    guard site.spec.downloads != .forbid else {
      throw EaselError(
        .refused, "ContentMissing",
        "the site's content lacks \(list(releases)), and downloads are forbidden",
        advice: ContentAdvice.carry("--provider \(environment.name)"))
    }
    let variables = ProcessEnvironment.current()
    var pull = Pull(
      versions: [], architectures: [], sources: try Sources(file: nil, environment: variables), environment: variables)
    // The cluster's nodes fetch the images themselves.
    pull.providers = releases
    try TrustList(state: directory.path).check(hosts: pull.hosts)
    return pull
  }

  private func list(_ releases: [ProviderRelease]) -> String { releases.map(\.title).joined(separator: ", ") }

  /// clusterctl takes variables from the environment, too.
  private func value(_ name: String) -> String? { ProcessEnvironment.current()[name] ?? accountVariables[name] }
}
