internal import EaselModel
internal import EaselPlans

/// What keeps the automation away from the members that an operation would touch.
struct AutomationHold {
  let cluster: Cluster
  let members: [(machine: Machine, host: Host?)]
  let site: Site
  let now: Timestamp

  /// As a clause that follows "while"; nil if nothing does.
  func reason(against verb: Operation.Verb) -> String? {
    guard let observed = cluster.status.observed else { return "the cluster is not observed" }
    if let fall = observed.mismatches.first(where: { $0.subject == Defect.revisionSubject }) {
      return fall.mismatch?.message
    }
    if let split = observed.probes?.first(where: \.hasOtherData) { return "etcd on \(split.node) has other data" }
    if members.contains(where: \.machine.isControlPlane), let keys = observed.defects(.keysDiffer).first {
      return keys.text
    }
    // Whether older data is better than waiting for the host is for a person to decide.
    let silent = members.filter { $0.host?.status.phase != .ready }.map(\.machine.spec.nodeName)
    if verb == .replaceMachine,
      let volume = cluster.volumes.first(where: { $0.claim != nil && silent.contains($0.node ?? "") })
    {
      return "volume \(volume.title) is on \(volume.node ?? ""), and would lose what was written since its backup"
    }
    if observed.hasLostData { return "etcd lacks the cluster's data" }
    return members.lazy.compactMap { reason(against: verb, on: $0.machine, $0.host, observed) }.first
  }

  /// A restart would put an edit into effect that may be unfinished.
  var editOfMember: String? {
    let nodes = members.map(\.machine.spec.nodeName)
    let unread = nodes.lazy.compactMap { node in
      cluster.status.observed?.probe(of: node)?.unreadFile.map { "a restart on \(node) would put \($0) into effect" }
    }
    let secret = members.contains(where: \.machine.isControlPlane) ? cluster.status.observed?.unreadableSecret : nil
    let unusable = cluster.status.observed?.defects(.unusable).first { nodes.contains($0.node ?? "") } ?? secret
    let gap = nodes.lazy.compactMap { cluster.status.observed?.probe(of: $0)?.gapInRestart }
    return edit { nodes.contains($0.node ?? "") } ?? unusable?.sentence ?? unread.first ?? gap.first
  }

  /// The same clause for the first matching change that no person has decided about.
  func edit(where matches: (Defect) -> Bool) -> String? {
    let edits = cluster.status.observed?.defects(.changed, .duplicateManifest) ?? []
    return edits.first { matches($0) && !$0.isEnforced(by: site.spec.automation) }
      .map { "the change of \($0.item) is neither restored nor accepted" }
  }

  private func reason(against verb: Operation.Verb, on machine: Machine, _ host: Host?, _ observed: ClusterObservation)
    -> String?
  {
    let node = machine.spec.nodeName
    let probe = observed.probe(of: node)
    if let defect = observed.mismatches.first(where: { $0.node == node }) {
      return "\(defect.shortSubject) on \(node) is a mismatch"
    }
    let missing = observed.defects(.missing).filter { $0.node == node }.map(\.shortSubject)
    if ["ca.crt", "kubelet.conf", "config.yaml"].allSatisfy(missing.contains) {
      return "\(node) looks as after kubeadm reset; to let it go: easel remove machine \(machine.name)"
    }
    if verb == .renewCertificates {
      // A forgotten shell or edit must not let the certificates expire.
      let isUrgent = cluster.renewableUntil?.seconds(since: now) ?? 0 <= Cluster.renewalSeconds.urgent
      let reason = isUrgent ? edit { $0.node == node && $0.isCredential } : editOfMember
      if isUrgent || reason != nil { return reason }
    }
    if verb == .changeAddresses {
      if let directory = probe?.dataDirectory { return "etcd on \(node) has its data in \(directory)" }
      if let reason = edit(where: { $0.node == node && $0.isCredential }) { return reason }
    }
    if let login = probe?.login { return "someone is logged in on \(node) (\(login))" }
    if host?.spec.maintenance == true { return "\(node) is in maintenance" }
    guard verb == .repairCluster, let host, host.status.phase == .ready else { return nil }
    if probe?.error != nil { return "\(node) is not observed" }
    return host.comparesItems(in: site) ? nil : "the agent on \(node) is of an earlier release"
  }
}

extension AutomationHold {
  init(_ cluster: Cluster, machines: [Machine], in site: SiteSnapshot) {
    let members = machines.map { (machine: $0, host: $0.host.flatMap { site.hosts.first($0.uid) }) }
    self.init(cluster: cluster, members: members, site: site.site, now: site.now)
  }
}
