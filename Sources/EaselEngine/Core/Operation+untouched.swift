package import EaselModel

extension Operation {
  /// Whether it is an upgrade or a change of profiles that waits or has stopped before its first disruptive step. An abort then leaves
  /// the cluster as it was.
  package func isUntouched(on cluster: Cluster) -> Bool {
    guard [.blocked, .stopped].contains(status.phase), abortedAt == nil, spec.verb.isSchedulable,
      let before = spec.before, cluster.spec.canWait(replacing: before),
      let workflow = Platforms.of(cluster).workflow(spec.verb)?.scheduled(on: cluster)
    else { return false }
    let names = workflow.steps.filter { $0.estimatedSeconds != nil && $0.name != WorkflowStep.backupEtcd.name }.map(
      \.name)
    let disruptive = status.steps.filter { names.contains($0.name) }
    return disruptive.contains { !$0.state.isOver }
      && disruptive.flatMap(\.items).allSatisfy { item in
        item.task == nil && item.state == .waiting || !item.state.isOver && item.stage.flatMap(Gate.init) != nil
      }
  }
}
