package import EaselModel

extension TaskVerb {
  /// Set a control plane's etcd data aside, and join it to etcd as a new member.
  package static let rejoinEtcd = TaskVerb("rejoin-etcd")
}

package struct RejoinInput: TaskInput {
  package var etcd: EtcdInput
  /// Of a healthy member.
  package var peerAddress: String
  /// The members that are removed first: this one, and others that wait to join again.
  package var staleMembers: [String]

  package init(etcd: EtcdInput, peerAddress: String, staleMembers: [String]) {
    (self.etcd, self.peerAddress, self.staleMembers) = (etcd, peerAddress, staleMembers)
  }

  package func validate() throws {
    try etcd.validate()
    try ContextCheck.check(Argument.isIPv4(peerAddress), peerAddress, "an IPv4 address", "peerAddress")
    try ContextCheck.check(nodes: staleMembers, "staleMembers")
  }
}

extension TaskDefinition<RejoinInput, NoResult> {
  package static let rejoinEtcd = TaskDefinition(
    .rejoinEtcd, words: "join a new etcd member on", impact: .servicesRestart, timeLimitSeconds: 2400,
    simulation: Simulation((15, 5), parts: ["keep the old data", "add a learner", "promote it"]),
    plan: Plan(title: { context, _ in "join \(context.here) to etcd again" }, steps: { $0.rejoinEtcd($1) }),
    risk: { _, _ in "the old data stays in /var/lib/etcd" },
    succeeded: { _, site in site.updateMachine { $0.status.hasStaleEtcd = nil } })
}
