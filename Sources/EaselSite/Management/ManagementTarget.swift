import EaselClusterAPI
import EaselKube
import EaselManagement
import EaselModel
import EaselProcess
import EaselRuntime

/// A cluster that is to become a management cluster of the site. Its methods block.
package struct ManagementTarget: Sendable {
  /// A kubeconfig that refers to no other files.
  package let kubeconfig: Secret
  let access: Access

  /// - Parameter file: nil for kubectl's kubeconfig.
  package init(kubeconfig file: String?, context: String?) throws {
    let config = try file.map { try Kubeconfig(files: [$0]) } ?? Kubeconfig()
    try self.init(kubeconfig: Secret(config.standalone(context: context)))
  }

  package init(kubeconfig: Secret) throws {
    self.kubeconfig = kubeconfig
    access = try Access(kubeconfig: kubeconfig.text, name: "the kubeconfig")
  }

  package var server: String { access.server }

  /// Installs the providers of another management cluster, with the same versions and settings.
  package func copyProviders(
    for environment: Environment, releases: [ProviderRelease], from source: Access,
    log: @escaping @Sendable (String) -> Void
  ) throws {
    try blocking {
      var copy = try ProviderCopy(from: KubeClient(source), to: KubeClient(access))
      copy.report = log
      try await copy.install(for: environment, releases: releases)
    }
  }

  /// Throws unless the cluster has Cluster API and the environment's provider.
  package func verify(name: String, for environment: Environment?) throws {
    try blocking {
      let management = try await ManagementCluster(access, name: name)
      if let environment { try management.requireProvider(of: environment) }
    }
  }
}
