package import EaselModel

/// Defaults for new clusters, beyond those of `Cluster.Spec` itself.
package enum ClusterDefaults {
  package static let poolName = "workers"

  /// The number of workers that a form starts with: up to two, leaving one free host for the control plane.
  package static func suggestedWorkers(freeHosts: Int) -> Int { min(2, max(0, freeHosts - 1)) }

  /// The site's only account in an environment.
  ///
  /// - Throws: `NoAccount` (usage) if it has none or several.
  package static func account(in environment: String, of site: SiteSnapshot) throws -> Account {
    let accounts = site.accounts.filter { $0.spec.environment == environment }
    if accounts.count == 1 { return accounts[0] }
    let names = accounts.map(\.name).sorted().joined(separator: ", ")
    throw EaselError(
      .usage, .noAccount, "--environment \(environment) needs --account NAME",
      advice: accounts.isEmpty
        ? "add one with: \(easel: "account add NAME --environment \(environment)")" : "there are: \(names)")
  }
}
