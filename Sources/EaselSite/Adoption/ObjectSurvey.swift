import EaselClusterAPI
import EaselKube
import EaselManagement
import EaselModel
import EaselProcess
import EaselSiteAPI

extension SurveyObjects: HandledRequest {
  /// - Throws: `NoKubeconfig` or `NotItsOwnManager` (refused), or the errors of the API server.
  func handle(_ call: Call) throws -> ObjectSurvey {
    let (name, sourceName, isClusterItself) = (cluster, file ?? management ?? "", kubeconfig != nil)
    let source = try kubeconfig?.secret ?? storedKubeconfig(of: sourceName, call)
    let (cluster, own) = try blocking {
      let management = try await ManagementCluster(
        Access(kubeconfig: source.text, name: sourceName), name: sourceName)
      let found = try await management.objects(of: name, in: namespace)
      let cluster = try ExistingCluster(name, in: found.namespace, among: found.all.map(\.json))
      guard let own = try await management.cluster(name, in: found.namespace).kubeconfig() else {
        throw EaselError(
          .refused, .noKubeconfig, "the Secret \(found.namespace)/\(name)-kubeconfig does not exist on \(sourceName)",
          advice: "wait until Cluster API has created it")
      }
      let managesItself = try await management.isItself(own)
      guard managesItself || !isClusterItself else {
        throw EaselError(
          .refused, .notItsOwnManager,
          "cluster \(name) does not manage itself: \(sourceName) is for its management cluster",
          advice:
            "use: \(easel: "management init NAME --kubeconfig FILE"), then \(easel: "adopt cluster \(name) --management NAME")"
        )
      }
      return (cluster, managesItself ? own : nil)
    }
    var adoption = ObjectAdoption(name: name, spec: cluster.spec, objects: cluster.objects, managesItself: own != nil)
    // A cluster cannot delete its own machines: that is left to another one.
    if own == nil || isClusterItself { adoption.spec.infrastructure?.management = management }
    return ObjectSurvey(cluster: cluster, adoption: adoption, kubeconfig: own.map { SentSecret(Secret($0)) })
  }

  private func storedKubeconfig(of name: String, _ call: Call) throws -> Secret {
    let management = ObjectReference(try call.snapshot.require(Management.self, name))
    if let secret = try call.store.read({ try $0.secret(management.secret("kubeconfig")) }) { return secret }
    throw EaselError(
      .notFound, .noKubeconfig, "the site has no kubeconfig of \(name)",
      advice: "give it again: \(easel: "management init \(name) --kubeconfig FILE")")
  }
}
