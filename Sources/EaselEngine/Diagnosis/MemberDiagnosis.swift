internal import EaselModel

/// The findings about one member. Of its problems that cause one another, only the first in the chain is reported.
struct MemberDiagnosis {
  /// How long the services of a host that has come back may take to start.
  private static let startSeconds = 60.0
  /// More than Kubernetes' `node-monitor-grace-period` and a poll.
  private static let nodeGraceSeconds = 90.0

  let machine: Machine
  let own: HostDiagnosis
  let cluster: Cluster
  let observed: ClusterObservation
  let node: ClusterObservation.Node?
  let probe: ClusterObservation.Probe?
  let hasExpiredCertificate: Bool
  let isSimulated: Bool

  var host: Host { own.host }
  var member: ClusterObservation.EtcdMember? { observed.etcd.first { $0.name == machine.spec.nodeName } }

  var primary: Finding? {
    if let away = own.away { return away }
    if let moved = own.changedAddress(from: machine.address, isPending: machine.status.hasStaleAddress == true) {
      return moved
    }
    if host.status.phase == .notReady { return silence }
    if let owned = machine.status.conditions["HostOwned"], owned.status == .no {
      return finding(
        .hostReinstalled, "\(host.name) was reinstalled", ["it no longer has the files of \(machine.name)"],
        replacements)
    }
    if let error = probe?.error {
      return finding(.notObserved, "\(host.name) could not be probed", [error], [again])
    }
    if hasExpiredCertificate { return nil }
    if let disk { return disk }
    guard let failure = stoppedService ?? controlPlane ?? unreadyNode ?? silentService else { return nil }
    guard !isSimulated, !(failure.cause == .memberDamaged && isProvenDamaged),
      let since = host.status.conditions["Reachable"]?.since,
      own.now.seconds(since: since) < Self.startSeconds,
      // The first response of a watched host is no return.
      !cluster.isWatched || since.seconds(since: host.metadata.createdAt) > 60
    else {
      return failure
    }
    var starting = finding(
      .hostStarting, "\(host.name) is starting", ["it responds again since \(since)", failure.summary], [again])
    starting.fixes = failure.fixes
    return starting
  }

  var routes: Finding? {
    guard host.status.phase == .ready, cluster.status.operation == nil || probe?.missingRoutes != nil,
      cluster.spec.origin == nil || !cluster.isWatched && cluster.spec.origin?.endpointFollowsMembers == true
    else { return nil }
    let missing = probe?.missingRoutes.map { "it has no route to \($0.joined(separator: ", "))" }
    let outdated = machine.status.connectedDigest == nil ? "it did not respond when the members changed" : nil
    guard let evidence = missing ?? outdated else { return nil }
    return repairable(
      .routesMissing, "pod routes are missing on \(host.name)", [evidence], [.routes], "applies the routes again")
  }

  /// A box that has fallen back outside a rollout, or that an aborted rollout has left behind.
  func image(newestRunning newest: OSImage?) -> Finding? {
    guard cluster.status.operation == nil, let box = host.appliance, let desired = cluster.spec.image else {
      return nil
    }
    let target =
      newest.flatMap { $0.reference.version > desired.version ? $0 : nil }
      ?? OSImage(desired, kubernetesVersion: cluster.spec.kubernetesVersion)
    guard box.image != target.reference else { return nil }
    var spec = cluster.spec
    spec.use(target)
    let hasFailed = box.failedVersions.contains(target.reference.version)
    return finding(
      .otherImage, "\(host.name) runs \(box.image), not \(target.reference)",
      [hasFailed ? "it has fallen back from \(target.reference)" : "a rollout has ended without it"],
      [
        Remedy(
          easel: "upgrade cluster \(cluster.name) --image \(target.reference)",
          hasFailed ? "writes and tries that image again; if it fails again, build a higher version" : "updates it",
          intent: .changeCluster(name: cluster.name, spec: spec, expecting: nil))
      ])
  }

  var again: Remedy { Remedy(diagnose: cluster.name, "check again in a minute") }

  var replacements: [Remedy] {
    [
      Remedy(
        .replaceMachine, on: cluster.name, machine: machine.name, "a new machine takes the place of \(machine.name)"),
      Remedy(
        easel: "remove machine \(machine.name)", "the cluster continues without this machine",
        intent: .removeMachine(cluster: cluster.name, machine: machine.name)),
    ]
  }

  private var silence: Finding {
    let remedies = observed.apiHealthy ? replacements.map { $0.unlessAlive([host.name]) } : []
    let wait = Remedy.switchOn([host.name], thenDiagnose: cluster.name)
    var finding = own.silence(remedies: remedies + [.powerOn(host.name), wait])
    if finding.cause == .hostDown, isKnownToRun {
      finding.summary = "\(host.name) runs, but the site cannot reach it"
      finding.remedies = [
        Remedy(
          diagnose: cluster.name,
          "its cluster still reaches it: check the network from this machine to it, and its sshd")
      ]
    } else if finding.cause == .hostDown {
      finding.summary += " (\(machine.isControlPlane ? "control plane" : "worker"))"
    }
    finding.evidence += symptoms
    return finding
  }

  /// The node of a dead host stays Ready for a while.
  private var isKnownToRun: Bool {
    if machine.isControlPlane { return observed.hasQuorum == true && member?.healthy == true }
    let since = host.status.conditions["Reachable"]?.since ?? own.now
    return node?.ready == true && (isSimulated || own.now.seconds(since: since) > Self.nodeGraceSeconds)
  }

  /// What the rest of the cluster says of the machine.
  var symptoms: [String] {
    var words: [String] = []
    if let node, node.observedAt == nil { words.append("its node is \(node.ready ? "still Ready" : "not Ready")") }
    if machine.isControlPlane, observed.hasQuorum == true {
      let voters = observed.etcd.filter(\.voting)
      let state = member.map { $0.healthy ? "still healthy" : "down" } ?? "missing"
      words.append(
        "the etcd member of \(machine.name) is \(state); \(voters.count(where: \.healthy)) of \(voters.count) are healthy"
      )
    }
    return words
  }

  private var disk: Finding? {
    guard probe?.fullFilesystems != nil || node?.diskPressure == true && node?.observedAt == nil else { return nil }
    var finding = own.fullDisk(
      probe?.fullFilesystems ?? [],
      remedy: Remedy(
        .repairCluster, on: cluster.name, "deletes old logs and copies of etcd, or names what else fills the disk"))
    if node?.diskPressure == true { finding.evidence.append("its kubelet reports DiskPressure and evicts pods") }
    finding.fixes =
      [(.freeDisk, [machine.name])] + (machine.status.hasStaleEtcd == true ? [] : [(.restartServices, [machine.name])])
    return finding
  }

  private var stoppedService: Finding? {
    guard machine.status.hasStaleEtcd != true, let probe, let state = probe.runtime ?? probe.kubelet else { return nil }
    let unit = probe.stoppedUnit
    return repairable(
      probe.runtime == nil ? .kubeletStopped : .runtimeStopped, "\(unit) does not run on \(host.name)",
      // A unit that was stopped has not failed: its last error is an old one.
      ["\(unit).service is \(state)"] + (state == "inactive" ? [] : log(of: unit)) + symptoms.prefix(1),
      [.restartServices],
      "starts containerd and the kubelet")
  }

  private var controlPlane: Finding? {
    guard machine.isControlPlane, let probe else { return nil }
    if machine.status.hasStaleEtcd == true {
      return repairable(
        .memberDamaged, "\(host.name) has not joined etcd again", ["a repair has stopped it and did not finish"],
        [.rejoinEtcd], "joins it to etcd again")
    }
    if probe.isIncomplete == true {
      return finding(
        .memberDamaged, "the control plane on \(host.name) is damaged",
        ["manifests or keys are missing in /etc/kubernetes"], replacements)
    }
    if let failure = etcdFailure { return failure }
    // An API server fails with its etcd.
    guard probe.apiReady == false, probe.etcd == .serving, observed.alarms.isEmpty else { return nil }
    var finding = repairable(
      .apiServerDown, "the API server on \(host.name) is down",
      ["it is not ready, although its etcd is"] + log(of: "kube-apiserver"),
      [.restartServices],
      "restarts it; if it fails again, its log says why: \(easel: "logs \(host.name)/kube-apiserver")")
    if !observed.apiHealthy { finding.severity = .critical }
    return finding
  }

  private var unreadyNode: Finding? {
    // While etcd refuses writes, no kubelet can report.
    guard observed.alarms.isEmpty else { return nil }
    guard observed.apiHealthy, observed.nodes.first?.observedAt == nil, !observed.nodes.isEmpty, node?.ready != true
    else { return nil }
    return repairable(
      .nodeNotReady, "node \(machine.spec.nodeName) is \(node == nil ? "missing" : "not Ready")",
      [probe?.silentService.map { "\($0) runs, but does not respond" } ?? "its kubelet and containerd run"],
      [.restartServices],
      "restarts the kubelet, and a containerd that hangs; if that does not help, its log says why: \(easel: "logs \(host.name)/kubelet")"
    )
  }

  /// A slow host looks the same, so it is no failure until the node is not Ready.
  private var silentService: Finding? {
    probe?.silentService.map {
      finding(
        .notObserved, "\($0) does not respond on \(host.name)",
        ["it runs, but hangs or is overloaded; it is unknown whether pods start there"], [again])
    }
  }

  func log(of name: String) -> [String] { probe?.logs?[name].map { ["its log: \($0)"] } ?? [] }

  func finding(_ cause: Finding.Cause, _ summary: String, _ evidence: [String], _ remedies: [Remedy]) -> Finding {
    Finding(cause: cause, summary: summary, evidence: evidence, hosts: [host.name], remedies: remedies)
  }

  private func repairable(
    _ cause: Finding.Cause, _ summary: String, _ evidence: [String], _ fixes: [Operation.Repair.Fix], _ advice: Advice
  ) -> Finding {
    var finding = finding(cause, summary, evidence, [Remedy(.repairCluster, on: cluster.name, advice)])
    finding.fixes = fixes.map { ($0, [machine.name]) }
    return finding
  }
}
