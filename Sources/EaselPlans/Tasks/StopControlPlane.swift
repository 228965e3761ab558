package import EaselModel

extension TaskVerb {
  /// Stop the kubelet and the static pods of a control plane until etcd has started over.
  package static let stopControlPlane = TaskVerb("stop-control-plane")
}

package struct RevisionResult: TaskData {
  /// Of the member's database; nil if it was not read, or is damaged.
  package var revision: Quoted<Int64>?

  package init(revision: Quoted<Int64>?) { self.revision = revision }
}

extension TaskDefinition<EtcdInput, RevisionResult> {
  package static let stopControlPlane = TaskDefinition(
    .stopControlPlane, words: "stop the control plane of", impact: .servicesRestart, timeLimitSeconds: 900,
    simulation: Simulation((3, 2)),
    plan: Plan(title: { context, _ in "stop the control plane of \(context.here)" }, steps: { $0.stopForRebuild($1) }),
    read: {
      RevisionResult(revision: $0.outputs["revision"].flatMap { Int64(Substring($0).trimmed()) }.map(Quoted.init))
    })
}
