package import EaselModel

/// What one member says of itself.
package struct MemberReport: Sendable {
  /// The status of the member's own etcd.
  package struct EtcdStatus: Sendable {
    package var clusterID: UInt64
    package var memberID: UInt64
    /// 0 for none.
    package var leader: UInt64
    package var revision: Int64
    package var databaseBytes: Int64
    /// Of all members, by member ID.
    package var alarms: [UInt64: [String]]
    /// The names of all members by ID, if they all vote and this one has just served a linearizable read.
    package var members: [UInt64: String] = [:]

    package init(
      clusterID: UInt64, memberID: UInt64, leader: UInt64, revision: Int64, databaseBytes: Int64,
      alarms: [UInt64: [String]] = [:]
    ) {
      (self.clusterID, self.memberID, self.leader) = (clusterID, memberID, leader)
      (self.revision, self.databaseBytes, self.alarms) = (revision, databaseBytes, alarms)
    }
  }

  package var role: Machine.Role
  /// Its `etcd` says only why there is no status.
  package var probe: ClusterObservation.Probe
  package var status: EtcdStatus?
  package var certificates: [ClusterObservation.Certificate] = []
  package var defects: [ClusterObservation.Defect] = []
  /// A digest of the keys in each file that all control planes must have alike.
  package var sharedKeys: [String: String] = [:]
  /// Whether its agent has said that its inspection was complete.
  package var isInspected = false

  package init(_ member: TaskContext.Member, error: String? = nil) {
    (role, probe) = (member.role, ClusterObservation.Probe(node: member.nodeName, error: error))
  }
}

/// The rules that turn the reports of all members into one observation. Real and simulated clusters share them.
///
/// A poll has two rounds. Every member reports on itself; then one healthy etcd and one healthy API server describe the cluster.
package struct ClusterPoll: Sendable {
  private var reports: [MemberReport]
  /// The indices of the reports whose hosts are asked in the second round; nil if there is no healthy one.
  package let etcdSource: Int?
  package let apiSource: Int?
  /// What each node should have, by its name.
  package var marks: [String: NodeMarks] = [:]

  package init(_ given: [MemberReport]) {
    var reports = given
    let led = reports.indices.filter { reports[$0].status.map { $0.leader != 0 } ?? false }
    // A member that was restored by hand leads an etcd of its own, which can have any revision.
    let ranks = reports.map { report in
      let followers = given.count {
        $0.status?.clusterID == report.status?.clusterID && $0.status?.leader == report.status?.leader
      }
      return (followers, report.status?.revision ?? 0)
    }
    let newest = led.max { ranks[$0] < ranks[$1] }
    let reference = newest.flatMap { reports[$0].status }
    for index in reports.indices {
      guard let status = reports[index].status else { continue }
      reports[index].probe.etcd = Self.state(of: status, beside: reference)
    }
    let ready = reports.indices.filter { reports[$0].probe.apiReady == true && reports[$0].probe.etcd != .diverged }
    etcdSource = newest
    apiSource = ready.first { reports[$0].probe.etcd == .serving } ?? ready.first
    self.reports = reports
  }

  /// The members of etcd if each has shown its health in the first round, so that no etcd needs to be asked in the second.
  package var healthyMembers: [ClusterObservation.EtcdMember]? {
    guard let members = etcdSource.flatMap({ reports[$0].status?.members }), !members.isEmpty else { return nil }
    let healthy = reports.filter { $0.probe.etcd == .serving && $0.status?.members == members }
    guard Set(healthy.compactMap(\.status?.memberID)) == Set(members.keys) else { return nil }
    return members.map { .init(name: $1, id: String($0, radix: 16), voting: true, healthy: true) }
  }

  /// A first member that has lost its data starts an empty etcd with the same cluster ID, and leads it alone.
  private static func state(
    of status: MemberReport.EtcdStatus, beside reference: MemberReport.EtcdStatus?
  ) -> ClusterObservation.Probe.Etcd {
    guard let reference else { return .noLeader }
    guard status.leader != 0 else { return status.clusterID == reference.clusterID ? .noLeader : .diverged }
    let hasLeft = !status.members.isEmpty && status.members[reference.memberID] == nil
    let isAlone = status.leader != reference.leader && (hasLeft || status.revision < reference.revision / 2)
    return status.clusterID != reference.clusterID || isAlone ? .diverged : .serving
  }

  /// - Parameters:
  ///   - api: what the API server of `apiSource` has described; nil if it has not responded.
  ///   - members: as the etcd of `etcdSource` lists them, with their health; nil if it has not responded.
  package func observation(api: ClusterObservation?, members: [ClusterObservation.EtcdMember]?) -> ClusterObservation {
    var observed = api ?? ClusterObservation(apiHealthy: false, message: apiFailure)
    observed.certificates = reports.flatMap(\.certificates)
    let defects = reports.flatMap(\.defects) + differingKeys + (observed.defects ?? [])
    observed.defects = defects.isEmpty ? nil : defects
    observed.probes = reports.compactMap { report in
      report.role == .controlPlane || report.probe != ClusterObservation.Probe(node: report.probe.node)
        ? report.probe : nil
    }
    if let members {
      observed.etcd = members.map(completed)
      let voters = observed.etcd.filter(\.voting)
      observed.hasQuorum = voters.count(where: \.healthy) > voters.count / 2
    } else {
      let failed = controlPlanes.filter { [.noLeader, .notRunning].contains($0.probe.etcd) }
      observed.etcd = failed.map { report in
        completed(
          .init(
            name: report.probe.node, id: report.status.map { String($0.memberID, radix: 16) } ?? "", voting: true,
            healthy: false))
      }
      let isLeaderless = etcdSource == nil && failed.contains { $0.probe.etcd == .noLeader }
      if isLeaderless || !failed.isEmpty && controlPlanes.count - failed.count <= controlPlanes.count / 2 {
        observed.hasQuorum = false
      }
    }
    observed.etcd.sort { $0.name < $1.name }
    return observed
  }

  private var differingKeys: [ClusterObservation.Defect] {
    Set(controlPlanes.flatMap(\.sharedKeys.keys)).sorted().compactMap { file in
      let groups = Dictionary(grouping: controlPlanes.filter { $0.sharedKeys[file] != nil }) { $0.sharedKeys[file] }
      let nodes = groups.values.map { $0.map(\.probe.node).joined(separator: ", ") }.sorted()
      return nodes.count > 1 ? .init(.keysDiffer, file, detail: nodes.joined(separator: " against ")) : nil
    }
  }

  private var controlPlanes: [MemberReport] { reports.filter { $0.role == .controlPlane } }

  private func completed(_ listed: ClusterObservation.EtcdMember) -> ClusterObservation.EtcdMember {
    var member = listed
    let own = reports.first { $0.probe.node == member.name }
    let reference = etcdSource.flatMap { reports[$0].status }
    if own?.probe.etcd == .diverged { member.healthy = false }
    (member.databaseBytes, member.revision) = (own?.status?.databaseBytes ?? 0, own?.status?.revision)
    guard let id = UInt64(member.id, radix: 16) else { return member }
    member.leader = member.healthy && reference?.leader == id
    member.alarms = (reference ?? own?.status)?.alarms[id]
    return member
  }

  private var apiFailure: String {
    let asked = controlPlanes.filter { $0.probe.error == nil }.map(\.probe.node)
    guard asked.isEmpty else { return "no API server is ready on \(asked.joined(separator: ", "))" }
    let errors = controlPlanes.compactMap(\.probe.error)
    return (["no control-plane host responds"] + errors).joined(separator: "; ")
  }
}
