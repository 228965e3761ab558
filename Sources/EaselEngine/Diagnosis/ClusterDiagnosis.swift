internal import EaselModel
internal import EaselPlans

/// The findings about a cluster: those of its members, merged where they have one cause, and those of the whole.
struct ClusterDiagnosis {
  let cluster: Cluster
  let machines: [Machine]
  let site: SiteSnapshot

  var name: String { cluster.name }

  var findings: [Finding] {
    guard cluster.status.initializedAt != nil else {
      return (cluster.spec.has(.hosts) ? [] : cluster.status.observed.map(managedFindings) ?? []) + conditions
    }
    let time = site.observedAt(cluster)
    guard let observed = cluster.status.observed, site.hasCurrentObservation(of: cluster) else {
      return [
        Finding(
          cause: .notObserved, summary: "its current state is unknown",
          evidence: [time.map { "it was last observed at \($0)" } ?? "it was never observed"],
          since: time, remedies: [.startEngine("observes it")])
      ]
    }
    guard cluster.spec.has(.hosts) else {
      return managedFindings(observed) + conditions + [failedBackup].compactMap(\.self)
    }
    guard cluster.status.conditions[Host.owned]?.status != .no else { return conditions }
    let members = members(observed)
    var found = merge(members.compactMap { member in member.primary.map { (member, $0) } }, of: members, observed)
    let expired = CertificateDiagnosis(cluster: cluster, now: site.now).expired(hosts: hosts(of:))
    found += [expired, alarm(members, observed)].compactMap(\.self) + clocks(members) + members.compactMap(\.routes)
    // Pods fail for any of the causes above.
    if !found.contains(where: \.explainsSymptoms), let dns = dns(observed) { found.append(dns) }
    found += (observed.failedPulls ?? []).filter { !$0.isOfAgent }.map(pull) + [agentDown].compactMap(\.self)
    found += unknownNodes
    if !cluster.isWatched {
      if !found.contains(where: \.explainsSymptoms) { found += unknownMembers(members, observed) }
      found += members.compactMap { wrongPeerURL(of: $0, observed) }
    }
    let newest = members.compactMap { $0.own.host.appliance?.running }.max {
      $0.reference.version < $1.reference.version
    }
    found += members.compactMap { $0.image(newestRunning: newest) }
    let since = cluster.status.conditions["Ready"].flatMap { $0.status == .yes ? nil : $0.since }
    for index in found.indices where found[index].since == nil { found[index].since = since }
    found += [failedBackup].compactMap(\.self)
    return found.contains(where: \.explainsSymptoms)
      ? found + conditions.filter { $0.summary.hasPrefix("AddOns") } : found + conditions
  }

  /// The members that have a failure of their own.
  var failedMachines: [Machine] {
    (cluster.status.observed.map(members) ?? []).filter { $0.hasExpiredCertificate || $0.primary != nil }.map(\.machine)
  }

  private func members(_ observed: ClusterObservation) -> [MemberDiagnosis] {
    let nodes = Dictionary(observed.nodes.map { ($0.name, $0) }) { first, _ in first }
    let probes = Dictionary((observed.probes ?? []).map { ($0.node, $0) }) { first, _ in first }
    let expired = observed.nodesWithExpiredCertificates(at: site.now)
    return machines.filter { $0.status.joinedAt != nil && $0.status.phase != .deleting }
      .sorted { NaturalOrder.precedes($0.name, $1.name) }.compactMap { machine in
        guard let host = machine.host.flatMap({ site.hosts.first($0.uid) }) else { return nil }
        let node = machine.spec.nodeName
        return MemberDiagnosis(
          machine: machine, own: HostDiagnosis(host: host, now: site.now, knownHosts: site.knownHosts),
          cluster: cluster, observed: observed,
          node: nodes[node],
          probe: probes[node], hasExpiredCertificate: expired.contains(node),
          isSimulated: site.site.spec.simulation != nil)
      }
  }

  // MARK: The whole cluster

  private func alarm(_ members: [MemberDiagnosis], _ observed: ClusterObservation) -> Finding? {
    guard let alarm = observed.alarms.first else { return nil }
    let raised = observed.etcd.filter { $0.alarms?.contains(alarm) == true }
    let isFull = alarm == "NOSPACE"
    let machines = members.filter {
      isFull ? $0.probe?.etcd == .serving : raised.map(\.name).contains($0.machine.spec.nodeName)
    }.map(\.machine.name)
    let canRepair = isFull || raised.count <= (observed.etcd.count - 1) / 2
    let advice: Advice =
      isFull ? "compacts and defragments etcd, then clears the alarm" : "replaces the member's data from the others"
    return Finding(
      cause: isFull ? .etcdNoSpace : .etcdCorrupt, severity: .critical,
      summary: isFull ? "etcd is full (NOSPACE) and refuses writes" : "etcd reports corrupt data (\(alarm))",
      evidence: raised.map { "\($0.name) has the alarm \(alarm); its database has \($0.databaseBytes >> 10) KiB" },
      hosts: hosts(of: Set(raised.map(\.name))),
      remedies: [
        canRepair
          ? Remedy(.repairCluster, on: name, advice) : Remedy(.restoreCluster, on: name, "restores the newest backup")
      ],
      fixes: canRepair ? [(isFull ? .defragment : .rejoinEtcd, machines)] : [])
  }

  /// If all members agree with one another, it is this machine's clock that is wrong.
  private func clocks(_ members: [MemberDiagnosis]) -> [Finding] {
    let skews = members.compactMap(\.own.skew)
    guard skews.count == members.count, skews.count > 1, let least = skews.min(), let most = skews.max(),
      most - least < 5
    else {
      return members.compactMap(\.own.clock)
    }
    let seconds = Int(least.rounded())
    return [
      Finding(
        cause: .clockSkew,
        summary: "this machine's clock is \(abs(least).asDuration) \(least > 0 ? "behind" : "ahead")",
        evidence: ["the clocks of all \(members.count) members agree with one another"],
        hosts: members.map(\.own.host.name),
        remedies: [
          Remedy(
            shell: "sudo date -s '\(seconds > 0 ? "+" : "")\(seconds) seconds'",
            "sets it to theirs; then turn on time synchronisation here")
        ])
    ]
  }

  private func dns(_ observed: ClusterObservation) -> Finding? {
    guard let problem = observed.dns?.problem else { return nil }
    return Finding(
      cause: .dnsDown, summary: "cluster DNS is down", evidence: ["no pod of CoreDNS is ready", problem],
      since: cluster.status.conditions["DNSReady"]?.since,
      remedies: [
        Remedy(.repairCluster, on: name, "restarts the kubelets and CoreDNS, or shows CoreDNS's log if it still fails")
      ],
      fixes: [(.restartDNS, [name])])
  }

  private var failedBackup: Finding? {
    guard let condition = cluster.status.conditions["BackedUp"], condition.status == .no,
      condition.reason != "NotSupported"
    else { return nil }
    let summary =
      condition.reason == "BackupDamaged" ? "the newest backup is damaged" : "the scheduled backup has failed"
    return Finding(
      cause: .condition, severity: .notice, summary: summary, evidence: [condition.message],
      since: condition.since, remedies: [Remedy(.backupCluster, on: name, "tries again; remove the cause first")])
  }

  private func pull(_ pull: ClusterObservation.FailedPull) -> Finding {
    Finding(
      cause: .imagePull, summary: "cannot pull \(pull.image.split(separator: "/").last ?? "")",
      evidence: ["pod \(pull.pod) on \(pull.node) is waiting for \(pull.image)", pull.message],
      hosts: hosts(of: [pull.node]),
      remedies: [
        Remedy(
          easel: "content pull --image \(pull.image.shellWord)",
          "if the name is right: fetches it. The nodes get an add-on's image with: \(easel: "upgrade agent \(name)"), and another one once it is listed in spec.settings.images"
        )
      ])
  }

  /// The conditions that become findings: what each is about, and what it means if it is false.
  private static let shownConditions: [(type: String, subject: String, failure: String)] = [
    ("APIServing", "the API", "the API is not serving"),
    ("EtcdQuorum", "etcd's quorum", "etcd has no quorum"),
    ("MembersConsistent", "etcd's members", "etcd's members are not as expected"),
    ("ControlPlaneReady", "the control planes", "control plane not ready"),
    ("WorkersReady", "the workers", "worker not ready"),
    ("AddOnsReady", "the add-ons", "add-on not healthy"),
    (Host.owned, "its ownership", "another site has adopted it"),
  ]

  /// What no rule above explains, and all that is known of a cluster without hosts.
  private var conditions: [Finding] {
    let objects = cluster.spec.has(.clusterAPI) ? " --objects" : ""
    return Self.shownConditions.compactMap { type, subject, failure in
      guard let condition = cluster.status.conditions[type], condition.reason != Condition.awayOnRequest,
        condition.status == .no || condition.reason == "NotObserved"
      else { return nil }
      return Finding(
        cause: .condition, summary: condition.status == .no ? failure : "the state of \(subject) is unknown",
        evidence: [condition.message.isEmpty ? condition.reason : condition.message], since: condition.since,
        remedies: [Remedy(easel: "describe cluster \(name)\(objects)", "shows the details")])
    }
  }

  private func hosts(of nodes: Set<String>) -> [String] {
    machines.filter { nodes.contains($0.spec.nodeName) }.compactMap(\.host?.name).sorted(by: NaturalOrder.precedes)
  }
}
