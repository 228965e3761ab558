import EaselClusterAPI
import EaselKube
import EaselModel

extension ManagedCluster {
  /// In a cluster that manages itself: runs the autoscaler while a pool has a range, unless the cluster has one of its own.
  package func applyAutoscaler(of blueprint: Blueprint) async throws {
    let objects = blueprint.autoscaler.map { KubeObject($0) }
    func isAnother(_ deployment: KubeObject) -> Bool {
      deployment.name != objects.last?.name
        && deployment.spec.template.spec.containers.text.contains("--cloud-provider=clusterapi")
    }
    guard blueprint.needsAutoscaler, try await !client.list(.deployment).objects.contains(where: isAnother) else {
      return try await deleteOthers(objects)
    }
    try await update(objects)
  }
}
