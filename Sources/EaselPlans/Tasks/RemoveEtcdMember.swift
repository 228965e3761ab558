package import EaselModel

extension TaskVerb {
  /// Remove the subject's etcd member. Runs on another control-plane host.
  package static let removeEtcdMember = TaskVerb("remove-etcd-member")
}

extension TaskDefinition<NodeInput, NoResult> {
  package static let removeEtcdMember = TaskDefinition(
    .removeEtcdMember, words: "remove the etcd member of", impact: .leavesEtcd, timeLimitSeconds: 120,
    simulation: Simulation((3, 2)),
    plan: Plan(
      title: { "remove \($1.subject.nodeName) from the etcd of \($0.clusterName)" }, steps: { $0.removeEtcdMember($1) }),
    risk: { _, planes in
      // etcd needs more than half of its members.
      (planes - 1) / 2 == 0
        ? (planes == 1 ? "the remaining one may not fail" : "none of the remaining \(planes) may fail")
        : "\((planes - 1) / 2) of the remaining \(planes) may fail"
    },
    pause: { _, planes in
      planes == 2 ? (5, "etcd pauses for about 5 s while it goes from two members to one") : nil
    },
    succeeded: { _, site in site.updateMachine { $0.status.leftEtcd = true } })
}
