package import EaselModel

extension TaskVerb {
  /// Delete the load balancers and volumes that a cluster's pods have asked the environment for.
  package static let releaseResources = TaskVerb("release-resources")
}

package struct ReleaseResult: TaskData {
  /// The volumes with the policy Retain, separated by commas; nil for none.
  package var kept: String?

  package init(kept: String?) { self.kept = kept }
}

extension TaskDefinition<NoInput, ReleaseResult> {
  package static let releaseResources = TaskDefinition(
    .releaseResources, words: "delete the load balancers and volumes of", impact: .dataLost, isCancellable: true,
    timeLimitSeconds: 900,
    simulation: Simulation((20, 10)),
    succeeded: { task, site in
      guard let kept = task.result?.kept else { return }
      site.event("VolumesKept", "these volumes are to be retained, and stay in the environment: \(kept)")
    })
}
