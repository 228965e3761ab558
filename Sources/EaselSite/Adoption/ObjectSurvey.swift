import EaselClusterAPI
import EaselKube
import EaselManagement
import EaselModel
import EaselProcess
import EaselRuntime

/// Reads the Cluster API objects of a cluster that Easel did not create, and prepares its adoption.
package struct ObjectSurvey {
  /// The API server that has the objects.
  package struct Source: Sendable {
    let name: String
    let kubeconfig: String
    let management: String?
    let isClusterItself: Bool

    /// A cluster that manages itself.
    ///
    /// - Parameter management: the management cluster that will delete its machines.
    package init(kubeconfig file: String, context: String?, management: String?) throws {
      kubeconfig = try Kubeconfig(files: [file]).standalone(context: context)
      (name, self.management, isClusterItself) = (file, management, true)
    }

    /// A management cluster of the site.
    package init(_ management: Management, in site: LocalSite) throws {
      let name = management.name
      guard let secret = try site.store.read({ try $0.secrets(of: ObjectReference(management)) })["kubeconfig"] else {
        throw EaselError(
          .notFound, .noKubeconfig, "the site has no kubeconfig of \(name)",
          advice: "give it again: \(easel: "management init \(name) --kubeconfig FILE")")
      }
      (self.name, kubeconfig, self.management, isClusterItself) = (name, secret.text, name, false)
    }
  }

  package let sourceName: String
  package let cluster: ExistingCluster
  package private(set) var adoption: ObjectAdoption
  /// The secrets to submit with the adoption, by object and key.
  package private(set) var secrets: [String: [String: Secret]] = [:]

  /// Blocks.
  ///
  /// - Throws: `NoKubeconfig` or `NotItsOwnManager` (refused), or the errors of the API server.
  package init(cluster name: String, namespace: String?, source: Source) throws {
    let (cluster, own) = try blocking {
      let management = try await ManagementCluster(
        Access(kubeconfig: source.kubeconfig, name: source.name), name: source.name)
      let found = try await management.objects(of: name, in: namespace)
      let cluster = try ExistingCluster(name, in: found.namespace, among: found.all.map(\.json))
      guard let own = try await management.cluster(name, in: found.namespace).kubeconfig() else {
        throw EaselError(
          .refused, .noKubeconfig, "the Secret \(found.namespace)/\(name)-kubeconfig does not exist on \(source.name)",
          advice: "wait until Cluster API has created it")
      }
      let managesItself = try await management.isItself(own)
      guard managesItself || !source.isClusterItself else {
        throw EaselError(
          .refused, .notItsOwnManager,
          "cluster \(name) does not manage itself: \(source.name) is for its management cluster",
          advice:
            "use: \(easel: "management init NAME --kubeconfig FILE"), then \(easel: "adopt cluster \(name) --management NAME")"
        )
      }
      return (cluster, managesItself ? own : nil)
    }
    (sourceName, self.cluster) = (source.name, cluster)
    adoption = ObjectAdoption(name: name, spec: cluster.spec, objects: cluster.objects, managesItself: own != nil)
    // A cluster cannot delete its own machines: that is left to another one.
    if own == nil || source.isClusterItself { adoption.spec.infrastructure?.management = source.management }
    if let own { secrets = [name: ["kubeconfig": Secret(own)]] }
  }
}
