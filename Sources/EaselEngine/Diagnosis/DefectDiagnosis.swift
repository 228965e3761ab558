internal import EaselModel
internal import EaselPlans

/// The findings from a poll's defects and from the check. What is missing comes before the failures that it causes.
struct DefectDiagnosis {
  let cluster: Cluster
  let members: [Machine]
  let site: SiteSnapshot
  let observed: ClusterObservation

  /// Nil where nothing current is known.
  init?(cluster: Cluster, machines: [Machine], site: SiteSnapshot) {
    guard cluster.spec.has(.hosts), cluster.status.conditions[Host.owned]?.status != .no,
      site.hasCurrentObservation(of: cluster),
      let observed = cluster.status.observed
    else { return nil }
    (self.cluster, self.site, self.observed) = (cluster, site, observed)
    members = machines.filter { $0.status.joinedAt != nil && $0.status.phase != .deleting }
      .sorted { NaturalOrder.precedes($0.name, $1.name) }
  }

  /// - Parameter others: the findings of the other rules.
  func completing(_ others: [Finding]) -> [Finding] {
    var others = others
    var found = members.flatMap { findings(of: $0, explaining: &others) }
    found += [revision, objects(explaining: &others)].compactMap(\.self) + observed.defects(.deadWebhook).map(webhook)
    found += observed.defects(.unusable).filter { $0.node == nil }.map(unusableObject)
    found += keyFindings + others + observed.defects(.oldCertificate).map(oldCertificate)
    found += [deadEndpoint].compactMap(\.self)
    for symptom in symptoms {
      let index = found.firstIndex { explains($0, symptom) }
      guard let index else {
        found.append(symptom)
        continue
      }
      found[index].evidence += symptom.evidence.prefix(2)
      if symptom.cause != .checkFailed { found[index].severity = min(found[index].severity, symptom.severity) }
    }
    if let error = observed.inspectionError, !found.contains(where: \.explainsSymptoms) {
      found.append(
        Finding(
          cause: .notObserved, summary: "its objects, pods and leases were not observed", evidence: [error],
          remedies: [Remedy(diagnose: cluster.name, "check again in a minute")]))
    }
    return found + notices
  }

  private func explains(_ finding: Finding, _ symptom: Finding) -> Bool {
    guard finding.explainsSymptoms else { return false }
    guard symptom.hosts.isEmpty else { return finding.hosts == symptom.hosts }
    guard symptom.cause == .checkFailed, cluster.status.check?.failures.first?.part == .pods else { return true }
    // A test pod depends on its own node, and on the control planes.
    let failed = membersNamedByCheck
    let relevant = (failed + members.filter(\.isControlPlane)).compactMap(\.host?.name)
    return failed.isEmpty || finding.hosts.isEmpty || finding.hosts.contains(where: relevant.contains)
  }

  private var membersNamedByCheck: [Machine] {
    let words = (cluster.status.check?.failures ?? []).flatMap { $0.message.split(whereSeparator: " :".contains) }
    return members.filter { words.contains($0.spec.nodeName[...]) }
  }

  func machine(with defect: ClusterObservation.Defect) -> Machine? { members.first { $0.spec.nodeName == defect.node } }

  // MARK: Causes

  private func findings(of machine: Machine, explaining others: inout [Finding]) -> [Finding] {
    let host = machine.host?.name ?? machine.name
    func defects(_ kinds: Defect.Kind...) -> [Defect] {
      observed.defects?.filter { $0.node == machine.spec.nodeName && kinds.contains($0.kind) } ?? []
    }
    func finding(
      _ cause: Finding.Cause, _ summary: String, _ defects: [Defect], _ remedy: Remedy,
      _ fix: Operation.Repair.Fix? = nil
    )
      -> Finding?
    {
      guard !defects.isEmpty else { return nil }
      var finding = Finding(
        cause: cause, summary: summary, evidence: defects.evidence, hosts: [host], remedies: [remedy])
      if defects.first?.kind == .lost {
        finding.remedies.append(.addHost("adds a host, so that this machine can be replaced", cost: .change))
      }
      if let fix { (finding.fixes, finding.defects) = ([(fix, [machine.name])], defects) }
      return finding
    }
    let drift = defects(.missing, .changed, .duplicateManifest, .networkSetting)
    var restore = Finding(drift: drift, on: machine, of: cluster)
    var unusable = defects(.unusable)
    if var explaining = restore {
      let cause = explaining.cause
      // One changed file, such as an authority, can make several others unusable.
      let explainsAll = drift.contains { $0.isCredential || $0.isDamaged == true || $0.isHostsBlock }
      let explained = unusable.filter { explainsAll || drift.contains(where: $0.isAbout) }
      explaining.evidence += explained.map(\.text)
      if cause == .changed, !explained.isEmpty { explaining.cause = .damaged }
      unusable.removeAll(where: explained.contains)
      let affectsEtcd =
        drift.contains { $0.subject.contains("etcd") }
        || observed.probe(of: machine.spec.nodeName)?.isIncomplete == true
      let effects: [Finding.Cause] =
        cause == .routesMissing || cause == .strayManifest
        ? [.routesMissing]
        : [.kubeletStopped, .runtimeStopped, .apiServerDown, .nodeNotReady, .routesMissing, .hostStarting]
          + (affectsEtcd ? [.memberDamaged] : [])
      Self.fold(&others, into: &explaining) { $0.hosts == [host] && effects.contains($0.cause) }
      // The quorum may return with the files, so nothing is given up before that was tried.
      if machine.isControlPlane, !observed.apiHealthy, [.missing, .changed, .mismatch].contains(cause) {
        explaining.severity = .critical
      }
      restore = explaining
    }
    if let index = others.firstIndex(where: {
      $0.hosts == [host] && [.kubeletStopped, .runtimeStopped].contains($0.cause)
    }) {
      others[index].evidence += unusable.map(\.text)
      unusable = []
    }
    let replace = Remedy(
      .replaceMachine, on: cluster.name, machine: machine.name, "a new machine takes the place of \(machine.name)")
    let isDamaged = others.contains { $0.cause == .memberDamaged && $0.hosts == [host] }
    // A whole repair would also undo the edits of other findings.
    let marks = observed.defects(.changed).isEmpty ? [] : defects(.nodeMark).map(\.item)
    let rejoin = observed.etcd.count { $0.voting && $0.healthy } >= 3
    var found = [
      finding(
        .readOnlyFilesystem, "a file system of \(host) is read-only", defects(.readOnly),
        Remedy(
          easel: "host reboot \(host)",
          "mounts it again; the kernel does this after disk errors, so first read: \(easel: "logs \(host)/kubelet"), and dmesg on the host",
          intent: .host(.reboot, names: [host]))),
      restore,
      finding(
        .wouldNotStart, unusable.summary(on: host), unusable,
        Remedy(diagnose: cluster.name, "correct that on \(host) before anything restarts there, then check again")),
      isDamaged
        ? nil : finding(.memberDamaged, "\(host) has lost files that cannot be restored", defects(.lost), replace),
      isDamaged
        ? nil
        : finding(
          .memberDamaged, "the data of etcd was deleted on \(host)", defects(.etcdDataMissing),
          rejoin
            ? repair("replaces the member's data from the others")
            : Remedy(
              .backupCluster, on: cluster.name,
              "saves what etcd still holds; then restore that backup: \(easel: "restore cluster \(cluster.name)")"),
          rejoin ? .rejoinEtcd : nil),
      finding(
        .addressesExhausted, "\(host) has no address for new pods", defects(.addressesExhausted),
        repair("releases the addresses of pods that are gone"), .restoreHost),
      finding(
        .nodeMarks, "node \(machine.spec.nodeName) lacks its role, labels or taints", defects(.nodeMark),
        Remedy(
          .repairCluster, on: cluster.name, choosing: ItemChoice(names: marks),
          "sets them again; to do without them, change the cluster's definition"), .markNode),
    ].compactMap(\.self)
    if found.first?.cause == .readOnlyFilesystem {
      Self.fold(&others, into: &found[0]) {
        $0.hosts == [host] && [.kubeletStopped, .runtimeStopped, .nodeNotReady].contains($0.cause)
      }
    }
    return found
  }

  private var revision: Finding? {
    Finding(drift: observed.mismatches.filter { $0.subject == Defect.revisionSubject }, on: nil, of: cluster)
  }

  private func objects(explaining others: inout [Finding]) -> Finding? {
    let defects = observed.defects(.missing, .changed).filter { $0.node == nil && $0.isInBaseline }
    guard var finding = Finding(drift: defects, on: nil, of: cluster) else { return nil }
    if defects.contains(where: { $0.subject.contains("dns") }), others.contains(where: { $0.cause == .dnsDown }) {
      Self.fold(&others, into: &finding) { $0.cause == .dnsDown }
      (finding.cause, finding.summary) = (.dnsDown, "cluster DNS is down: \(finding.summary)")
    }
    return finding
  }

  private func unusableObject(_ defect: Defect) -> Finding {
    let advice: Advice =
      defect == observed.unreadableSecret
      ? "no API server starts until you put its key back into the encryption configuration, or delete its record with etcdctl; then check again"
      : "correct it before its pods restart, then check again"
    return Finding(
      cause: .wouldNotStart, summary: [defect].summary(on: nil), evidence: [defect.text],
      remedies: [Remedy(diagnose: cluster.name, advice)])
  }

  private func webhook(_ defect: Defect) -> Finding {
    let words = defect.subject.split(separator: " ")
    return Finding(
      cause: .deadWebhook, summary: "webhook \(words.last ?? "") has no server", evidence: [defect.text],
      remedies: [
        Remedy(
          kubectl: "describe \((words.first ?? "").lowercased().shellWord) \(String(words.last ?? "").shellWord)",
          "shows which requests it refuses; start its server again, or, if that is gone for good, delete this object with kubectl"
        )
      ])
  }

  // MARK: Symptoms

  /// Each is a finding of its own only if no other explains it.
  private var symptoms: [Finding] {
    var found: [Finding] = []
    if let defect = observed.defects(.writeRefused).first, SlowResponses(cluster, observed).write == nil {
      found.append(
        Finding(
          cause: .writesFail, severity: .critical, summary: "the API refuses writes", evidence: [defect.text],
          remedies: [
            Remedy(
              kubectl: "get validatingwebhookconfigurations,mutatingwebhookconfigurations",
              "lists the webhooks, which are the usual cause")
          ]))
    }
    let stalled = observed.defects(.leaseStalled)
    if let first = stalled.first {
      let planes = members.filter { $0.isControlPlane && isReady($0) }
      found.append(
        Finding(
          cause: .componentDown, severity: .critical, summary: "no \(first.subject) is working",
          evidence: stalled.map(\.text),
          remedies: [
            repair("restarts it; if it fails again, its log says why: \(easel: "logs HOST/\(first.subject)")")
          ],
          fixes: [(.restoreHost, planes.map(\.name))],
          defects: planes.flatMap { plane in stalled.map { Defect($0.kind, $0.subject, on: plane.spec.nodeName) } }
            + stalled))
    }
    for defect in observed.defects(.componentDown, .sandboxFails) where observed.apiHealthy {
      guard let machine = members.first(where: { $0.spec.nodeName == defect.node }), let host = machine.host?.name
      else { continue }
      let isPod = defect.kind == .sandboxFails
      // Under a refusing API the components restart all the time.
      guard isPod || found.isEmpty || found.contains(where: { !$0.hosts.isEmpty }) else { continue }
      found.append(
        Finding(
          cause: isPod ? .podsDoNotStart : .componentDown,
          summary: isPod ? "pods do not start on \(host)" : "\(defect.subject) does not run on \(host)",
          evidence: [defect.text], hosts: [host],
          remedies: [
            repair(
              "restarts it; if that does not help, see: \(easel: "logs \(host)/\(isPod ? "kubelet" : defect.subject)")")
          ],
          fixes: [(.restoreHost, [machine.name])], defects: [defect]))
    }
    return found + [failedCheck, slowAPIServer].compactMap(\.self)
  }

  private var slowAPIServer: Finding? {
    let working = cluster.status.conditions[ClusterHealth.working]
    let slow = SlowResponses(cluster, observed)
    let check = working?.reason == ClusterHealth.slow ? slow.check : nil
    let evidence = [slow.write?.text, check, slow.inspection].compactMap(\.self)
    guard !evidence.isEmpty else { return nil }
    let host = members.first { $0.isControlPlane && isReady($0) }?.host?.name ?? "HOST"
    return Finding(
      cause: .apiServerSlow, summary: "the API server responds slowly",
      evidence: evidence + ["it is unknown whether new pods start"],
      remedies: [
        Remedy(
          easel: "logs \(host)/etcd",
          "\"took too long\" there means that the disk or the processors of a control plane are overloaded: move workloads away from it. Otherwise look for a slow webhook in: \(easel: "logs \(host)/kube-apiserver")"
        )
      ])
  }

  private var failedCheck: Finding? {
    guard cluster.status.conditions[ClusterHealth.working]?.reason == "CheckFailed", let check = cluster.status.check,
      let part = check.failures.first?.part
    else { return nil }
    let named = membersNamedByCheck.filter(isReady)
    var finding = Finding(
      cause: .checkFailed, summary: "", evidence: check.failures.map(\.message), since: check.checkedAt, remedies: [])
    switch part {
    case .pods:
      (finding.summary, finding.fixes) = (
        "test pods do not run", named.isEmpty ? [] : [(.restoreHost, named.map(\.name))]
      )
      finding.remedies = [
        repair("restarts the services of these nodes"),
        Remedy(check: cluster.name, "run it again when the cause above is corrected"),
      ]
    case .network:
      (finding.summary, finding.fixes) = ("pods cannot reach pods on other nodes", [(.restoreHost, named.map(\.name))])
      finding.remedies = [
        repair(
          "applies the network settings again; if that does not help, a firewall drops packets with the pods' addresses, or VXLAN on UDP port 4789"
        )
      ]
    case .largePackets:
      finding.summary = "full-size packets are lost between nodes"
      finding.remedies = [
        Remedy(
          check: cluster.name,
          "run it again when the MTU of the hosts' interfaces is no larger than that of the network between them"
        )
      ]
    case .service:
      (finding.summary, finding.fixes) = ("pods cannot reach a new Service", [(.restoreObjects, [cluster.name])])
      finding.defects = [Defect(.componentDown, "kube-proxy")]
      finding.remedies = [repair("restarts kube-proxy")]
    case .dns:
      (finding.summary, finding.fixes) = ("pods cannot resolve names", [(.restartDNS, [cluster.name])])
      finding.remedies = [repair("restarts the kubelets and CoreDNS, or shows CoreDNS's log if it still fails")]
    }
    return finding
  }

  // MARK: Words

  private func isReady(_ machine: Machine) -> Bool {
    machine.host.flatMap { site.hosts.first($0.uid) }?.status.phase == .ready
  }

  func repair(_ advice: Advice) -> Remedy { Remedy(.repairCluster, on: cluster.name, advice) }

  private static func fold(_ others: inout [Finding], into cause: inout Finding, where isEffect: (Finding) -> Bool) {
    for effect in others where isEffect(effect) {
      cause.evidence += [effect.summary] + effect.evidence.prefix(2).map { "  \($0)" }
      cause.effects.append(effect)
      cause.severity = min(cause.severity, effect.severity)
      if cause.cause == .changed { cause.cause = .damaged }
    }
    others.removeAll(where: isEffect)
  }
}
