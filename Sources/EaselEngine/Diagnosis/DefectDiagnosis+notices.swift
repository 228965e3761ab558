internal import EaselModel
internal import EaselPlans

/// What a person should know, although nothing has failed.
extension DefectDiagnosis {
  var notices: [Finding] { [refusedCheck, dnsOnOneNode].compactMap(\.self) + untriedFiles + unjudged + otherNotices }

  private var unjudged: [Finding] {
    members.compactMap { machine in
      guard let gap = observed.probe(of: machine.spec.nodeName)?.gapInRestart, let host = machine.host?.name else {
        return nil
      }
      return Finding(
        cause: .notObserved, severity: .notice, summary: "it is unknown whether \(host) would start again",
        evidence: [gap], hosts: [host],
        remedies: [Remedy(diagnose: cluster.name, "tries again; check the host's load and its name servers")])
    }
  }

  /// A file that still differs from the baseline has a finding already.
  private var untriedFiles: [Finding] {
    observed.untriedFiles.filter { !observed.defects(.changed, .unusable).contains(where: $0.isAbout) }.map { defect in
      let host = machine(with: defect)?.host?.name ?? ""
      return Finding(
        cause: .untried, severity: .notice, summary: "\(defect.shortSubject) is not in effect yet on \(host)",
        evidence: [defect.text, "it is unknown whether that service would start again"], hosts: [host],
        remedies: [
          Remedy(
            diagnose: cluster.name, "restart that service on \(host) while you can watch it, then check again"
          )
        ])
    }
  }

  private var refusedCheck: Finding? {
    guard let working = cluster.status.conditions[ClusterHealth.working], working.reason == "CheckRefused" else {
      return nil
    }
    return Finding(
      cause: .checkRefused, severity: .notice, summary: "a policy refuses the test pods",
      evidence: [working.message, "it is unknown whether pods, Services and DNS work"], since: working.since,
      remedies: [
        Remedy(
          check: cluster.name,
          "run it again when the policy exempts the pods in kube-system that have the label easel.internal/check")
      ])
  }

  private var dnsOnOneNode: Finding? {
    guard let defect = observed.defects(.onOneNode).first, let node = defect.node else { return nil }
    return Finding(
      cause: .dnsOnOneNode, severity: .notice, summary: "all DNS pods run on \(node)",
      evidence: [defect.text, "if \(node) fails, the pods on the other nodes cannot resolve names"],
      remedies: [repair("deletes one of these pods, whose successor starts on another node")],
      fixes: [(.spreadDNS, [cluster.name])])
  }

  private var otherNotices: [Finding] {
    var found = observed.defects(.foreignManifest, .restored, .deadExtension).map { defect in
      let machine = machine(with: defect)
      var finding = Finding(
        cause: .deadExtension, severity: .notice, summary: [defect].summary(on: machine?.host?.name),
        evidence: [defect.text],
        hosts: [machine?.host?.name].compactMap(\.self),
        remedies: [
          Remedy(
            kubectl: "get apiservices,validatingwebhookconfigurations,mutatingwebhookconfigurations",
            "start its server again, or delete it")
        ])
      if defect.kind == .foreignManifest {
        (finding.cause, finding.remedies) = (
          .strayManifest,
          [
            Remedy(
              .acceptChanges, on: cluster.name, choosing: ItemChoice(names: [defect.item]),
              "keeps it; if it is not yours, delete the file")
          ]
        )
      } else if defect.kind == .restored, let machine {
        (finding.cause, finding.fixes, finding.defects) = (.restored, [(.routes, [machine.name])], [defect])
        finding.remedies = [
          repair("only clears this notice; look for what reloads the firewall or the kernel parameters on the host")
        ]
      }
      return finding
    }
    let old = members.compactMap { $0.host.flatMap { site.hosts.first($0.uid) } }.filter { host in
      host.status.phase == .ready && host.spec.transport != .simulated && !host.comparesItems(in: site.site)
    }
    guard let first = old.first else { return found }
    found.append(
      Finding(
        cause: .agentOutdated, severity: .notice,
        summary: "older agents cannot check \(old.count == 1 ? first.name : "\(old.count) hosts")",
        evidence: [
          old.allSatisfy { $0.canInspect(in: site.site) }
            ? "they cannot tell what a repair would destroy, so nothing is repaired automatically there"
            : "their files are not compared, and no test pod runs on them"
        ], hosts: old.map(\.name),
        remedies: [
          first.appliance == nil
            ? Remedy(easel: "host upgrade --all", "upgrades the agents; nothing else restarts")
            : Remedy(
              easel: "upgrade cluster \(cluster.name) --image IMAGE",
              "an image that this Easel has built contains the newer agent")
        ]))
    return found
  }
}
