internal import EaselModel
internal import EaselSiteAPI

/// Reads the workloads of a cluster again when the site's watch has reported a change.
struct WorkloadPoller {
  private(set) var workloads: Workloads?
  /// Why what is shown may be old.
  private(set) var problem: String?
  private var polling = Polling()

  mutating func requests(for cluster: String, _ surroundings: Surroundings) -> [Request] {
    let monitoring = surroundings.site?.details.monitoring
    let isCurrent =
      workloads != nil && problem == nil && monitoring?.pods[cluster]?.version == workloads?.version
      && monitoring?.problems[cluster] == nil
    return !isCurrent && polling.isDue() ? [.send(ListWorkloads(cluster: cluster), then: Reply.workloads)] : []
  }

  mutating func take(_ result: Result<Workloads, EaselError>) {
    switch result {
    case .success(let new):
      polling.end(pause: new.version == workloads?.version ? 6 : 1)
      (workloads, problem) = (new, nil)
    case .failure(let error):
      polling.end(pause: 6)
      problem = error.message
    }
  }
}
