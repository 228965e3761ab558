package import EaselModel

extension TaskVerb {
  /// Turn off the health check of a cluster's control planes and the renewal of their certificates, both of which delete machines.
  package static let protectControlPlane = TaskVerb("protect-control-plane")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let protectControlPlane = TaskDefinition(
    .protectControlPlane, words: "protect the control plane of", impact: .none, timeLimitSeconds: 120)
}
