internal import EaselModel

/// The rules for intents that differ between platforms. None has a default, so that a new platform cannot omit one unnoticed.
protocol PlatformAdmission: Sendable {
  /// Completes a definition before it is validated. `cluster` is nil for a new one.
  func applyDefaults(to spec: inout Cluster.Spec, name: String, replacing cluster: Cluster?, _ rules: IntentRules)
    throws
  /// Refuses a valid definition that the cluster cannot change to.
  func checkChange(to spec: Cluster.Spec, of cluster: Cluster, _ rules: IntentRules) throws
  /// Refuses a definition whose machines cannot be provided.
  func requireMachines(for spec: Cluster.Spec, of cluster: Cluster?, _ rules: IntentRules) throws
  /// The content that the site must download first; nil for none.
  func fetches(
    for spec: Cluster.Spec, insteadOf old: Cluster.Spec?, _ cluster: Cluster?, _ profile: Profile?, _ rules: IntentRules
  ) throws -> [String]?
  /// Refuses a workflow that takes no definition, or returns the cluster as that workflow needs it.
  func prepare(_ verb: Operation.Verb, on cluster: Cluster, about machine: Machine?, _ rules: IntentRules) throws
    -> Cluster
  /// Advice for a workflow that the platform does not have.
  var fallbackAdvice: Advice { get }
}

extension IntentRules {
  /// Refuses new operations that the platform of their cluster has no workflow for.
  func requireWorkflows(_ admitted: Admitted) throws {
    for operation in admitted.writes.of(Operation.self) where site.operations.first(operation.uid) == nil {
      guard let cluster = site.clusters.first(operation.spec.target.uid),
        !WorkflowIndex.has(operation.spec.verb, for: cluster)
      else { continue }
      try cluster.requireManaged(to: operation.spec.verb.words)
      let kind = cluster.spec.origin == nil ? "a cluster in \(cluster.spec.mode.words) mode" : "an adopted cluster"
      throw EaselError(
        .refused, .notYet, "\(kind) cannot do this: \(operation.spec.verb.words)",
        advice: Platforms.of(cluster).admission.fallbackAdvice)
    }
  }
}
