import EaselKube
import EaselManagement
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSimulation

extension LocalSite {
  package func objects(ofCluster name: String) throws -> [ManagedObject] {
    let site = try snapshot()
    guard let cluster = site.clusters.first(named: name) else {
      throw EaselError(.notFound, .unknownCluster, "there is no cluster \"\(name)\"")
    }
    guard cluster.spec.has(.clusterAPI) else {
      throw EaselError(.refused, .notApplicable, "cluster \(name) is in agent mode: it has no Cluster API objects")
    }
    if site.site.spec.simulation != nil { return ManagedObject.simulated(of: cluster, in: site) }
    var backoff = Backoff()
    backoff.attempts = 1
    let objects = try ControllerCluster(cluster.uid, in: store).objects(backoff)
    return try blocking { try await objects.tree() }
  }
}
