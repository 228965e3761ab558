import EaselKube
import EaselManagement
import EaselModel
import EaselPlans

/// What an operator does to one node of a cluster in controller mode.
extension SiteTask {
  static let cordon = setSchedulable(.cordon, false)
  static let uncordon = setSchedulable(.uncordon, true)
  static let drain = controller(.drain) { cluster, run, input in
    let nodes = NodeActions(in: try KubeClient(cluster.own()))
    let limit = Double(run.task.spec.timeLimitSeconds)
    let left = try await nodes.drain(input.subject.nodeName, seconds: limit) { run.show($0) }
    guard let left else { return }
    throw DurableTask.Failure(code: "DrainBlocked", message: left, retryable: true)
  }

  private static func setSchedulable(_ task: TaskDefinition<NodeInput, CordonResult>, _ isOn: Bool) -> SiteTask {
    finding(task) { cluster, _, input in
      try await NodeActions(in: try KubeClient(cluster.own())).setSchedulable(isOn, input.subject.nodeName)
      return CordonResult(cordonedByEasel: nil)
    }
  }
}
