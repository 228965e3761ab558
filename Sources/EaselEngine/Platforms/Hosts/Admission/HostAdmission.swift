internal import EaselModel

struct HostAdmission: PlatformAdmission {
  func applyDefaults(to spec: inout Cluster.Spec, name: String, replacing cluster: Cluster?, _ rules: IntentRules)
    throws
  {
    if cluster == nil, spec.controlPlane.endpoint == nil {
      spec.controlPlane.endpoint = "api.\(name).easel.internal:6443"
    }
  }

  func checkChange(to spec: Cluster.Spec, of cluster: Cluster, _ rules: IntentRules) throws {}

  func requireMachines(for spec: Cluster.Spec, of cluster: Cluster?, _ rules: IntentRules) throws {
    try rules.requireHosts(spec, for: cluster)
  }

  func fetches(
    for spec: Cluster.Spec, insteadOf old: Cluster.Spec?, _ cluster: Cluster?, _ profile: Profile?, _ rules: IntentRules
  ) throws -> [String]? {
    try rules.fetches(for: spec, insteadOf: old, cluster, profile)
  }

  func prepare(_ verb: Operation.Verb, on cluster: Cluster, about machine: Machine?, _ rules: IntentRules) throws
    -> Cluster
  {
    cluster
  }

  var fallbackAdvice: String { "use kubectl" }
}
