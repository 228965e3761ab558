internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// What the approval of a scheduled operation means.
enum OperationApproval {
  static func lines(_ operation: Operation, _ site: SiteView?) -> [[Span]] {
    let start =
      operation.activity == .awaitsTurn
      ? tr("It runs to its end as soon as it is its turn: \(operation.title).")
      : tr("It continues now, to its end: \(operation.title).")
    guard let site, let cluster = site.cluster(operation.spec.target.name) else { return [[Span(start)], []] }
    let warnings = window(of: cluster, at: site.now) + disruptions(by: operation, of: cluster)
    let permanent = WorkflowIndex.permanent(operation, cluster, in: site.snapshot).map { tr("Permanent: \($0).") }
    return [[Span(start)], []] + (warnings + permanent).map { [Span($0, .warning)] } + [[]]
  }

  private static func window(of cluster: Cluster, at now: Timestamp) -> [String] {
    let maintenance = cluster.spec.maintenance
    guard let start = maintenance.nextStart(from: now, lasting: 1) else { return [] }
    if start == now { return [tr("It no longer pauses when the window closes.")] }
    return [tr("This is outside the window, which opens on \(maintenance.localText(of: start)).")]
  }

  /// From the stages that are still to come.
  private static func disruptions(by operation: Operation, of cluster: Cluster) -> [String] {
    guard cluster.spec.has(.hosts) else { return [tr("Machines may be replaced, and their pods move.")] }
    let steps = operation.status.steps.filter { !$0.state.isOver }.map(\.name)
    let isSingle = cluster.spec.controlPlane.replicas == 1
    var sentences: [String] = []
    if steps.contains("upgrade-control-planes") || steps.contains("renew-certificates") {
      sentences.append(
        isSingle
          ? tr("The API pauses while the only control plane restarts.")
          : tr("The control planes restart one by one, and the API may pause briefly."))
    }
    if steps.contains("patch-machines") {
      sentences.append(
        isSingle ? tr("Hosts may reboot, and the API pauses if the control plane does.") : tr("Hosts may reboot."))
    }
    if steps.contains(where: { WorkflowIndex.stages(of: $0).contains("drain") }) {
      sentences.append(tr("Nodes may be drained, and their pods move."))
    }
    return sentences.isEmpty ? [tr("Services or add-ons may restart.")] : sentences
  }
}
