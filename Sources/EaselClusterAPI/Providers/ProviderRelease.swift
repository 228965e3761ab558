internal import EaselModel

/// A release of a Cluster API provider, or of something that providers need, as its project publishes it on GitHub.
package struct ProviderRelease: Sendable, Hashable {
  /// clusterctl's name for it in labels: `infrastructure-aws`.
  package let name: String
  /// `kubernetes-sigs/cluster-api-provider-aws`.
  package let repository: String
  /// The file with its objects.
  package let file: String
  /// For what is not a provider: a CustomResourceDefinition that exists wherever it is installed.
  package var definition: String?
  /// Values for variables in its file, before those of the process. Providers that ask for credentials for all clusters get none:
  /// each cluster has its own account.
  var variables: [String: String] = [:]

  /// The version table has that of each provider that Easel installs.
  var givenVersion: String?

  package var version: String { givenVersion ?? Self.pin(of: repository) }

  static func pin(of repository: String) -> String {
    guard let version = VersionTable.current.pin(of: repository) else {
      preconditionFailure("assets/kubernetes-versions.json lacks the provider \(repository)")
    }
    return version
  }

  /// The type and name in clusterctl's inventory; nil for what is not a provider.
  package var provider: (type: String, name: String)? {
    if name == "cluster-api" { return ("CoreProvider", name) }
    let types = [
      "bootstrap-": "BootstrapProvider", "control-plane-": "ControlPlaneProvider",
      "infrastructure-": "InfrastructureProvider", "ipam-": "IPAMProvider",
    ]
    return types.first { name.hasPrefix($0.key) }.map { ($0.value, String(name.dropFirst($0.key.count))) }
  }

  /// All its files. clusterctl's metadata say which contract a provider follows.
  package var files: [String] { provider == nil ? [file] : [file, "metadata.yaml"] }
  package var title: String { "\(name) \(version)" }
}

/// The releases that all environments need. Each environment's own provider is in its file in `Environments`.
extension ProviderRelease {
  static var clusterAPIVersion: String { clusterAPI[0].version }

  private static let certManager = ProviderRelease(
    name: "cert-manager", repository: "cert-manager/cert-manager", file: "cert-manager.yaml",
    definition: "certificates.cert-manager.io")
  private static let clusterAPI = [
    ("cluster-api", "core-components.yaml"), ("bootstrap-kubeadm", "bootstrap-components.yaml"),
    ("control-plane-kubeadm", "control-plane-components.yaml"),
  ].map {
    ProviderRelease(name: $0, repository: "kubernetes-sigs/cluster-api", file: $1)
  }

  /// Gives machines static addresses.
  package static let ipam = ProviderRelease(
    name: "ipam-in-cluster", repository: "kubernetes-sigs/cluster-api-ipam-provider-in-cluster",
    file: "ipam-components.yaml")

  /// In the order in which they are installed, with an environment's own last.
  static func all(for environment: Environment) -> [ProviderRelease] {
    let provider = environment.provider
    let own = ProviderRelease(
      name: "infrastructure-\(environment.providerName)", repository: provider.repository,
      file: provider.file, variables: provider.variables)
    return [certManager] + provider.needs + clusterAPI + [own]
  }
}
