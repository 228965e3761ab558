import EaselKube
import EaselModel

extension KubeClient {
  /// The providers and the agent that the cluster has, by name.
  package func controllers(expectsAgent: Bool = false) async throws -> [ClusterObservation.Controller] {
    typealias Controller = ClusterObservation.Controller
    var deployments = try await list(.deployment, labels: "cluster.x-k8s.io/provider").objects
    deployments += try await list(
      .deployment, in: ClusterResource.namespace, fields: "metadata.name=\(Controller.agent)"
    ).objects
    var found: [String: Controller] = [:]
    let deleted = "its Deployment was deleted"
    if expectsAgent {
      found[Controller.agent] = Controller(
        name: Controller.agent, namespace: ClusterResource.namespace, version: nil, problem: deleted)
    }
    for entry in deployments.isEmpty ? [] : (try? await list(ProviderSetup.inventory).objects) ?? [] {
      found[entry.name] = Controller(
        name: entry.name, namespace: entry.namespace ?? "", version: entry.json.version.string,
        problem: deleted)
    }
    for (name, own) in Dictionary(grouping: deployments, by: { $0.provider ?? $0.name }) {
      let problem = own.first(where: \.isDown).map {
        "\($0) \($0.spec.replicas == 0 ? "is scaled to 0" : "has no available pod")"
      }
      found[name] = Controller(
        name: name, namespace: own[0].namespace ?? "", version: found[name]?.version, problem: problem)
    }
    return found.values.sorted { $0.name < $1.name }
  }
}

extension KubeObject {
  /// Of a Deployment.
  var isDown: Bool {
    json.spec.replicas == 0 || json.status.observedGeneration != .null && json.status.availableReplicas.int ?? 0 == 0
  }
}
