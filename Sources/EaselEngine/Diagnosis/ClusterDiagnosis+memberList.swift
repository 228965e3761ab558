internal import EaselModel
internal import EaselPlans

/// Compares etcd's list of members with the cluster's machines.
extension ClusterDiagnosis {
  func unknownMembers(_ members: [MemberDiagnosis], _ observed: ClusterObservation) -> [Finding] {
    guard cluster.status.operation == nil, let host = members.first(where: { $0.probe?.etcd == .serving })?.host else {
      return []
    }
    // A control plane that was joined by hand is no stray member.
    let known = machines.map(\.spec.nodeName) + cluster.unknownNodes(among: machines).map(\.name)
    return observed.etcd.filter { !known.contains($0.name) }.map { member in
      Finding(
        cause: .unknownMember, summary: "etcd has the unknown member \(member.name)",
        evidence: [
          "member \(member.id) is \(member.voting ? "a voter" : "a learner"), and no machine of \(cluster.name) has its name"
        ],
        remedies: [
          Remedy(
            shell: EtcdInspector.memberCommand(["remove", member.id], on: host.status.inventory),
            "removes it; run this on \(host.name), unless someone is adding that member on purpose")
        ])
    }
  }

  /// The member keeps working over the connections that it makes itself, so nothing else shows it.
  func wrongPeerURL(of member: MemberDiagnosis, _ observed: ClusterObservation) -> Finding? {
    let node = member.machine.spec.nodeName
    let expected = etcdPeerURL(at: member.machine.address)
    guard cluster.status.operation == nil, member.machine.status.hasStaleAddress != true, observed.etcd.count > 1,
      let listed = member.probe?.peerURLs, !listed.split(separator: ",").contains(expected[...]),
      let id = member.member?.id
    else { return nil }
    return Finding(
      cause: .wrongPeerURL, summary: "etcd lists \(node) with another address",
      evidence: ["the other members connect to \(listed), but it listens on \(expected)"], hosts: [member.host.name],
      remedies: [
        Remedy(
          shell: EtcdInspector.memberCommand(
            ["update", id, "--peer-urls=\(expected)"], on: member.host.status.inventory),
          "corrects it; run this on \(member.host.name)")
      ])
  }
}
