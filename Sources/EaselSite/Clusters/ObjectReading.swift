import EaselKube
import EaselManagement
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSimulation
import EaselSiteAPI

extension ListClusterObjects: HandledRequest {
  func handle(_ call: Call) throws -> [ManagedObject] {
    let (site, name) = (try call.snapshot, cluster)
    let cluster = try site.require(Cluster.self, name)
    guard cluster.spec.has(.clusterAPI) else {
      throw EaselError(.refused, .notApplicable, "cluster \(name) is in agent mode: it has no Cluster API objects")
    }
    if site.site.spec.simulation != nil { return ManagedObject.simulated(of: cluster, in: site) }
    let objects = try ControllerCluster(cluster.uid, in: call.store).objects(retry: .never)
    return try blocking { try await objects.tree() }
  }
}
