internal import EaselModel

/// Tells a damaged etcd member from one that is cut off. Replacing a member's data is advised only on evidence of damage.
extension MemberDiagnosis {
  var isProvenDamaged: Bool { probe?.inspection?.dataLoss != nil || probe?.inspection?.crash != nil }

  /// The peers that it cannot connect to, although their etcd runs.
  var unreachablePeers: [String] {
    (probe?.inspection?.unreachablePeers ?? []).filter { peer in
      observed.probe(of: peer)?.etcd.map { $0 != .notRunning } == true
        && observed.probe(of: peer)?.inspection?.crash == nil
    }
  }

  var partitionEvidence: [String] {
    unreachablePeers.isEmpty
      ? [] : ["\(host.name) cannot connect to port 2380 of \(unreachablePeers.joined(separator: ", "))"]
  }

  var etcdFailure: Finding? {
    guard let probe, let state = probe.etcd, member?.healthy != true else { return nil }
    switch probe.inspection?.dataLoss {
    case .empty: return damaged("its data is gone: /var/lib/etcd/member has none of the cluster's objects")
    case .foreign: return damaged("its data is gone: it has that of another cluster")
    case nil: break
    }
    // An etcd that keeps crashing listens for a moment each time.
    let hasCrashed = probe.inspection?.crash != nil && state != .noLeader
    switch state {
    case .serving: return nil
    case .diverged: return damaged("it runs with other data than the other members")
    case _ where hasCrashed: return damaged("etcd keeps crashing")
    case .notRunning where cluster.isWatched:
      // It may be outside the cluster.
      return finding(
        .memberDamaged, "the etcd that \(host.name) uses does not run", log(of: "etcd") + symptoms.suffix(1), [again])
    case .notRunning where unreachablePeers.isEmpty: return damaged("etcd does not run, although the kubelet does")
    case .notRunning: return isolated("etcd does not run")
    case .noLeader: return observed.hasQuorum == true ? isolated("it runs, but has no leader") : nil
    case .notResponding: return observed.hasQuorum == true ? isolated("it runs, but does not respond") : nil
    }
  }

  private func damaged(_ why: String) -> Finding {
    let lines = probe?.inspection?.crash.map { ["its log: \($0)"] } ?? log(of: "etcd")
    var finding = finding(
      .memberDamaged, "the etcd member on \(host.name) is damaged", [why] + lines + symptoms.suffix(1), replacements)
    finding.fixes = [(.rejoinEtcd, [machine.name])]
    return finding
  }

  private func isolated(_ symptom: String) -> Finding {
    let evidence = partitionEvidence + [symptom, "nothing shows that its data is damaged"] + symptoms.suffix(1)
    guard let peer = unreachablePeers.first else {
      let advice: Advice =
        "shows why; check the network between the members, port 2380. Only if the log shows damage: \(easel: "replace machine \(machine.name)")"
      return finding(
        .memberIsolated, "etcd on \(host.name) is out of the quorum", evidence,
        [Remedy(easel: "logs \(host.name)/etcd", advice)])
    }
    let advice: Advice =
      "repair the network or firewall between \(host.name) and \(unreachablePeers.joined(separator: ", ")), then check again; the member catches up automatically"
    return finding(
      .memberIsolated, "etcd on \(host.name) cannot reach \(peer)", evidence, [Remedy(diagnose: cluster.name, advice)])
  }
}
