import EaselClusterAPI
import EaselContent
import EaselKube
import EaselManagement
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSiteAPI

/// Installs cert-manager, Cluster API and an environment's provider in a cluster that lacks them, from the site's content.
package struct ProviderInstallation {
  /// The releases that the cluster lacks.
  package let missing: [ProviderRelease]
  /// Fetches those that the site's content lacks too. The caller runs it into `folder` before `install`.
  package private(set) var download: Pull?

  private let environment: Environment
  private let setup: ProviderSetup
  private let consumers: CredentialConsumers
  private let directory: StateDirectory
  private let site: Site
  /// The provider's variables, as an account has them.
  private var accountVariables: [String: String] = [:]

  /// Plans the installation and changes nothing. Blocks.
  package init(
    _ environment: Environment, releases: [ProviderRelease], account name: String?, on target: ManagementTarget,
    from client: LocalSite,
    log: @escaping @Sendable (String) -> Void
  ) throws {
    let snapshot = try client.snapshot()
    let setup = ProviderSetup(try KubeClient(target.access), report: log)
    (self.environment, self.setup, directory, site) = (environment, setup, client.directory, snapshot.site)
    missing = try blocking { try await setup.missing(of: releases) }
    consumers = CredentialConsumers(in: try KubeClient(target.access), report: log)
    let named = name.flatMap { snapshot.accounts.first(named: $0) }
    if let name, named?.spec.environment != environment.name {
      throw EaselError(
        .notFound, .unknownAccount, "there is no account \"\(name)\" in \(environment.title)",
        advice: "see: \(easel: "get accounts")")
    }
    if let account = named ?? (try? ClusterDefaults.account(in: environment.name, of: snapshot)) {
      let secrets = try client.store.read { try $0.secrets(of: ObjectReference(account)) }
      accountVariables = environment.providerVariables(account.spec.values, secrets.mapValues(\.text))
    }
    if missing.contains(where: { $0 == environment.releases.last }),
      let variable = environment.accountVariables.first(where: { value($0) == nil })
    {
      throw EaselError(
        .usage, .missingVariables,
        "the provider for \(environment.title) has one account for all clusters, and needs \(variable)",
        advice:
          "first: \(easel: "account add NAME --environment \(environment.name)"); with several accounts, add --account NAME here"
      )
    }
    download = try directory.download(of: missing, for: site, environment: environment.name)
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

  /// Gives the account to a provider that has one for all clusters. Blocks.
  package func updateAccount() throws {
    try blocking { [consumers, accountVariables, environment] in
      try await consumers.setProviderVariables(accountVariables, of: environment)
    }
  }

  /// clusterctl takes variables from the environment, too.
  private func value(_ name: String) -> String? { ProcessEnvironment.current()[name] ?? accountVariables[name] }
}
