package import EaselModel

/// What keeps the cluster's agent from working, in any mode.
extension ClusterDiagnosis {
  var agentDown: Finding? {
    guard let problem = cluster.agentProblem else { return nil }
    return Finding(
      cause: .agentDown, summary: "the cluster's agent is down",
      evidence: [problem, "nothing repairs add-ons or applies changes of the EaselCluster"],
      remedies: [
        Remedy(.upgradeAgent, on: name, "installs it again"),
        readPods(in: ClusterResource.namespace, "shows why its pod does not run"),
      ])
  }
}

extension Cluster {
  /// Nil during an operation, which may be installing or stopping the agent.
  package var agentProblem: String? {
    guard status.operation == nil, let observed = status.observed, observed.apiHealthy,
      status.observedAt ?? .zero > status.agent?.installedAt ?? .zero
    else { return nil }
    let isComplete = spec.has(.hosts) ? observed.isInspected == true : observed.message.isEmpty
    if status.agent != nil, isComplete, observed.definition == nil { return "the EaselCluster \(name) was deleted" }
    return observed.controllers?.first(where: \.isAgent)?.problem
      ?? observed.failedPulls?.first(where: \.isOfAgent).map { "\($0.node) lacks its image \($0.image)" }
  }
}

extension ClusterObservation.Controller {
  var isAgent: Bool { name == Self.agent }
}

extension ClusterObservation.FailedPull {
  var isOfAgent: Bool { pod.hasPrefix("\(ClusterResource.namespace)/\(ClusterObservation.Controller.agent)-") }
}
