package import EaselModel

extension TaskVerb {
  /// Let a host answer the probes of new members.
  package static let expectProbes = TaskVerb("expect-probes")
  /// Find out whether a new member's pods can be reached by routes, and with which MTU.
  package static let probeNetwork = TaskVerb("probe-network")
}

package struct ProbeInput: TaskInput {
  /// The other side.
  package var peers: [TaskContext.Member]
  /// Whether it is already known that routes will not do.
  package var needsTunnel: Bool

  package init(peers: [TaskContext.Member], needsTunnel: Bool = false) {
    (self.peers, self.needsTunnel) = (peers, needsTunnel)
  }

  package func validate() throws { for peer in peers { try ContextCheck.check(peer, "peers") } }
}

package struct ProbeResult: TaskData {
  package var link: Machine.Link

  init(_ output: TaskOutput) {
    let words = (output.outputs["link"] ?? "").split(whereSeparator: \.isWhitespace)
    let mtu = words.last.flatMap { Int($0) }
    link = Machine.Link(tunnel: words.first != "routes", mtu: mtu.flatMap { (576...65_535).contains($0) ? $0 : nil })
  }
}

extension TaskDefinition<ProbeInput, ProbeResult> {
  package static let expectProbes = TaskDefinition(
    .expectProbes, words: "expect network probes on", impact: .none, timeLimitSeconds: 120,
    plan: Plan(title: { context, _ in "expect network probes on \(context.here)" }, steps: { $0.expectProbes($1) }),
    read: { ProbeResult($0) },
    succeeded: { task, site in
      site.updateMachine {
        guard $0.status.link == nil, $0.status.preparedVersion == nil, $0.status.joinedAt == nil else { return }
        $0.status.link = Machine.Link(tunnel: false, mtu: task.result?.link.mtu)
      }
    })

  package static let probeNetwork = TaskDefinition(
    .probeNetwork, words: "probe the network of", impact: .none, timeLimitSeconds: 120,
    plan: Plan(title: { context, _ in "probe the network of \(context.here)" }, steps: { $0.probeNetwork($1) }),
    read: { ProbeResult($0) },
    succeeded: { task, site in
      // A simulated host measures nothing.
      let link = task.result?.link ?? Machine.Link(tunnel: task.input?.needsTunnel ?? false)
      site.updateMachine { $0.status.link = link }
      guard link.tunnel, let machine = site.machine else { return }
      site.event(
        "Tunneled", "the pods of \(machine.name) are connected by VXLAN, on UDP port \(KubeadmPlan.tunnelPort)")
    })
}
