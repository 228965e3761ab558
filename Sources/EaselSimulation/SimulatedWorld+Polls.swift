internal import EaselEngine
internal import EaselModel
internal import EaselPlans

/// What simulated members report. The rules that make an observation of it are those of real clusters.
extension SimulatedWorld {
  static let revision: Int64 = 1000

  func poll(_ request: PollRequest) -> ClusterObservation {
    let cluster = clusters[request.context.clusterUID]
    let poll = ClusterPoll(request.targets.map { report(of: $0, in: cluster) })
    guard let cluster else { return poll.observation(api: nil, members: nil) }
    let members = cluster.members.map { member in
      ClusterObservation.EtcdMember(
        name: member.node, id: String(id(of: member, in: cluster), radix: 16), voting: member.votesFrom <= now,
        healthy: isHealthy(member, of: cluster))
    }
    let observed = poll.observation(
      api: poll.apiSource.map { _ in describe(cluster, request) }, members: poll.etcdSource.map { _ in members })
    return inspectingEtcd(observed, request)
  }

  /// A real site polls all the time. A simulated one is told of a change that no host's absence shows, after the same delay.
  mutating func pollSoon(_ cluster: UID?) {
    if let cluster { queue.add(.poll(cluster), at: now.adding(seconds: 15)) }
  }

  private func id(of member: SimulatedCluster.Member, in cluster: SimulatedCluster) -> UInt64 {
    UInt64(0xa000 + (cluster.members.firstIndex(of: member) ?? 0))
  }

  private func report(of target: PollRequest.Target, in cluster: SimulatedCluster?) -> MemberReport {
    guard target.failure == nil, let host = hosts[target.host], host.answers else {
      return MemberReport(target.member, error: target.failure ?? "\(target.member.nodeName) does not respond")
    }
    var report = MemberReport(target.member)
    let node = target.member.nodeName
    let isMember = cluster != nil && host.owner == cluster?.uid
    if !isMember || !host.defects.isDisjoint(with: [.kubeletStopped, .kubeletCertificateExpired]) {
      report.probe.kubelet = "inactive"
    }
    if host.defects.contains(.runtimeStopped) { report.probe.runtime = "inactive" }
    if host.defects.contains(.routesMissing) { report.probe.missingRoutes = ["the pods of the other members"] }
    if host.defects.contains(.fileMissing) {
      let isPlane = target.member.role == .controlPlane
      report.defects = [
        .init(
          .missing, isPlane ? "/etc/kubernetes/manifests/kube-scheduler.yaml" : "/etc/cni/net.d/00-easel.conflist",
          on: node)
      ]
    }
    host.reportHandWork(in: &report)
    if host.diskFull { report.probe.fullFilesystems = [.init(path: "/", totalBytes: 100 << 30, freeBytes: 0)] }
    if host.defects.contains(.kubeletCertificateExpired) {
      report.certificates.append(.init(node: node, name: "kubelet-client", expiresAt: .zero))
    }
    guard target.member.role == .controlPlane else { return report }
    (report.probe.etcd, report.probe.apiReady) = (.notRunning, false)
    guard let cluster, isMember else {
      report.probe.isIncomplete = true
      return report
    }
    report.certificates.append(.init(node: node, name: "apiserver", expiresAt: cluster.certificatesEnd))
    if host.defects.contains(.etcdDamaged) { report.probe.logs = ["etcd": "failed to open database (simulated)"] }
    guard let member = cluster.members.first(where: { $0.host == host.uid }),
      isHealthy(member, of: cluster) || host.defects == [.etcdIsolated]
    else { return report }
    report.probe.etcd = .notResponding
    guard cluster.certificatesEnd > now else { return report }
    let leader =
      hasQuorum(cluster) && isHealthy(member, of: cluster)
      ? cluster.members.first { isHealthy($0, of: cluster) }.map { id(of: $0, in: cluster) } : nil
    report.status = MemberReport.EtcdStatus(
      clusterID: 1, memberID: id(of: member, in: cluster), leader: leader ?? 0,
      revision: (cluster.revision ?? Self.revision) - (member.lag ?? 0),
      databaseBytes: 20 << 20, alarms: cluster.alarm.map { [leader ?? 0: [$0]] } ?? [:])
    report.probe.apiReady = leader != nil && !host.defects.contains(.apiServerHung)
    return report
  }

  private func describe(_ cluster: SimulatedCluster, _ request: PollRequest) -> ClusterObservation {
    let nodes = cluster.nodes.sorted { $0.key < $1.key }.map { name, node in
      var observed = ClusterObservation.Node(
        name: name, ready: isReady(node, of: cluster), cordoned: node.cordoned,
        kubeletVersion: node.kubelet.description,
        bootID: hosts[node.host]?.bootID)
      if hosts[node.host]?.diskFull == true { observed.diskPressure = true }
      return observed
    }
    var observed = ClusterObservation(
      apiHealthy: true, nodes: nodes, addOns: cluster.agent?.report(at: now, defects: cluster.defects ?? [:]))
    observed.definition = cluster.agent?.definition
    observed.volumes = cluster.volumes ?? []
    guard request.includesPods else { return observed }
    (observed.defects, observed.isInspected) = (cluster.objectDefects, true)
    observed.dns = ClusterObservation.DNS(ready: cluster.dnsProblem == nil ? 2 : 0, problem: cluster.dnsProblem)
    observed.failedPulls = cluster.missingImage.map {
      [.init(image: $0, pod: "default/web", node: nodes.last?.name ?? "", message: "not found (simulated)")]
    }
    return observed
  }
}
