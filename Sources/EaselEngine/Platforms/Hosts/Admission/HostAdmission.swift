internal import EaselModel

struct HostAdmission: PlatformAdmission {
  func applyDefaults(to spec: inout Cluster.Spec, name: String, replacing cluster: Cluster?, _ rules: IntentRules)
    throws
  {
    if cluster == nil, spec.controlPlane.endpoint == nil {
      spec.controlPlane.endpoint = "api.\(name).easel.internal:6443"
    }
    if cluster == nil, spec.controlPlane.schedulable == nil, spec.pools.allSatisfy({ $0.replicas == 0 }) {
      spec.controlPlane.schedulable = true
    }
  }

  func checkChange(to spec: Cluster.Spec, of cluster: Cluster, _ rules: IntentRules) throws {}

  func requireMachines(for spec: Cluster.Spec, of cluster: Cluster?, _ rules: IntentRules) throws {
    try rules.requireFreeVirtualIP(spec, of: cluster)
    try rules.requireHosts(spec, for: cluster)
  }

  func fetches(
    for spec: Cluster.Spec, insteadOf old: Cluster.Spec?, _ cluster: Cluster?, _ profile: Profile?, _ rules: IntentRules
  ) throws -> [String]? {
    let items = try rules.fetches(for: spec, insteadOf: old, cluster, profile)
    return try rules.imageFetch(for: spec, insteadOf: old, cluster).map { (items ?? []) + [$0] } ?? items
  }

  func prepare(_ verb: Operation.Verb, on cluster: Cluster, about machine: Machine?, _ rules: IntentRules) throws
    -> Cluster
  {
    cluster
  }

  var fallbackAdvice: String { "use kubectl" }
}
