internal import EaselModel

/// The findings that the failures of several members have in common.
extension ClusterDiagnosis {
  /// Control planes that are lost become one finding if the others cannot have a quorum, even when they are repaired.
  func merge(
    _ found: [(MemberDiagnosis, Finding)], of members: [MemberDiagnosis], _ observed: ClusterObservation
  ) -> [Finding] {
    if observed.hasQuorum != true, let silence = outOfReach(found, of: members) { return [silence] }
    let planes = members.filter(\.machine.isControlPlane)
    if let loss = dataLost(planes, observed) { return [loss] + found.map(\.1).filter { $0.cause == .hostDown } }
    guard observed.hasQuorum != true else { return found.map(\.1) }
    let failed = found.filter(\.0.machine.isControlPlane).map(\.1)
    let lost = failed.filter { [.hostDown, .hostReinstalled, .memberDamaged].contains($0.cause) }
    let isBeyondRepair = planes.count - lost.count <= planes.count / 2
    let isUnexplained =
      observed.hasQuorum == false && failed.count == lost.count && !planes.contains(where: \.hasExpiredCertificate)
    guard isBeyondRepair || isUnexplained else {
      return found.map { member, finding in
        var finding = finding
        if member.machine.isControlPlane, finding.severity == .warning { finding.severity = .critical }
        return finding
      }
    }
    let hosts = Set(lost.flatMap(\.hosts))
    return [quorumLost(lost, planes, isBeyondRepair: isBeyondRepair)]
      + found.map(\.1).filter { hosts.isDisjoint(with: $0.hosts) }
  }

  private func quorumLost(_ lost: [Finding], _ planes: [MemberDiagnosis], isBeyondRepair: Bool) -> Finding {
    let names = lost.flatMap(\.hosts)
    let list = names.joined(separator: ", ")
    let down = lost.filter { $0.cause == .hostDown }.flatMap(\.hosts)
    let leaderless = planes.filter { $0.probe?.etcd == .noLeader }.map(\.own.host.name)
    let hasData = lost.count < planes.count || planes.contains { $0.machine.status.hasStaleEtcd == true }
    var finding = Finding(
      cause: .quorumLost, severity: .critical,
      summary: names.isEmpty ? "quorum is lost: etcd has no leader" : "quorum is lost without \(list)",
      evidence: lost.flatMap { finding in [finding.summary] + finding.evidence.prefix(2).map { "  \($0)" } }
        + leaderless.map { "etcd runs on \($0), but has no leader" }, hosts: planes.map(\.own.host.name),
      since: lost.compactMap(\.since).max(),
      remedies: [])
    guard isBeyondRepair || planes.count == 1 else {
      // Enough members are intact: they only have to reach one another.
      let partition = planes.flatMap(\.partitionEvidence)
      finding.evidence = partition + finding.evidence
      if !partition.isEmpty { finding.summary = "quorum is lost: the network is split" }
      let advice: Advice =
        "shows why; enough members are intact, so check the network between them, port 2380. Only if that cannot help: \(easel: "recover cluster \(name)")"
      let first = leaderless.first ?? planes.map(\.host.name).first { !names.contains($0) } ?? ""
      finding.remedies = down.prefix(1).map(Remedy.powerOn) + [Remedy(easel: "logs \(first)/etcd", advice)]
      return finding
    }
    if hasData {
      finding.remedies.append(
        Remedy(.recoverCluster, on: name, "starts etcd over from the survivor with the newest data").givingUp(down))
    }
    finding.remedies += restoration(givingUp: down, lost: list)
    // Without a survivor nobody can tell whether there is a quorum.
    if planes.count == 1, let only = lost.first {
      (finding.cause, finding.summary, finding.evidence) = (
        only.cause, only.summary, only.evidence + ["it is the only control plane"]
      )
    } else if down.count == planes.count {
      (finding.cause, finding.summary) = (.hostDown, "no control plane responds")
    }
    return finding
  }

  private func restoration(givingUp down: [String], lost: String) -> [Remedy] {
    let hasBackup = site.objects[Backup.self].contains {
      $0.belongs(to: cluster) && $0.status.damage == nil && (try? $0.requireSuitable(for: cluster, in: site)) != nil
    }
    let last =
      hasBackup
      ? Remedy.addHost("adds a host, on which the cluster can then be restored", cost: .dataLoss).givingUp(
        down)
      : Remedy(
        diagnose: name,
        "the site has no backup to restore: bring \(lost) back with the data, then check again")
    return [Remedy(.restoreCluster, on: name, "restores the newest good backup").givingUp(down)]
      + down.prefix(1).map(Remedy.powerOn) + [last]
  }

  /// No control plane has the cluster's data. That includes the survivor of an earlier release's recovery that has lost its own,
  /// and has copied the old data from a member that was given up.
  private func dataLost(_ planes: [MemberDiagnosis], _ observed: ClusterObservation) -> Finding? {
    let voters = observed.etcd.filter(\.voting).map(\.name)
    let former = voters.filter { voter in
      !machines.contains { $0.spec.nodeName == voter }
        && site.hosts.first(named: voter)?.status.fence?.cluster.uid == cluster.uid
    }
    var evidence: [String]
    if observed.hasLostData, planes.allSatisfy({ $0.probe?.etcd != nil }) {
      evidence = planes.map { plane in
        let isForeign = plane.probe?.inspection?.dataLoss == .foreign
        return
          "etcd on \(plane.host.name) has \(isForeign ? "the data of another cluster" : "none of the cluster's objects")"
      }
    } else if cluster.status.operation == nil, former.count * 2 > voters.count {
      evidence = [
        "etcd has the data from before \(former.joined(separator: ", ")) left the cluster: it lists them as members"
      ]
    } else {
      return nil
    }
    evidence.append("if /var/lib/etcd/member was only moved, or its disk is not mounted, stop etcd and put it back")
    let hosts = planes.map(\.host.name)
    return Finding(
      cause: .dataLost, severity: .critical, summary: "the data of etcd is gone", evidence: evidence, hosts: hosts,
      remedies: restoration(givingUp: [], lost: hosts.joined(separator: ", ")))
  }
}

extension [Finding] {
  /// Marks the findings about failed etcd members if the cluster can spare no further one.
  func notingQuorumRisk(in cluster: Cluster, machines: [Machine]) -> [Finding] {
    guard !isEmpty, let observed = cluster.status.observed, observed.hasQuorum == true else { return self }
    let voters = observed.etcd.filter(\.voting)
    let failedNodes = voters.filter { !$0.healthy }.map(\.name)
    guard voters.count - failedNodes.count == voters.count / 2 + 1 else { return self }
    let failedHosts = machines.filter { failedNodes.contains($0.spec.nodeName) }.compactMap(\.host?.name)
    return map { finding in
      let isLasting = finding.cause == .hostShutDown || finding.explainsSymptoms && finding.cause != .hostStarting
      guard isLasting, finding.severity != .critical, finding.hosts.contains(where: failedHosts.contains) else {
        return finding
      }
      var risk = finding
      risk.risksQuorum = true
      risk.evidence.insert("one more failure loses the quorum", at: 0)
      // A host that is off on request raises no alert.
      if finding.severity == .warning { risk.severity = .critical }
      return risk
    }
  }

  /// The most severe first, and otherwise in the same order.
  var bySeverity: [Finding] { sorted { $0.severity < $1.severity } }
}
