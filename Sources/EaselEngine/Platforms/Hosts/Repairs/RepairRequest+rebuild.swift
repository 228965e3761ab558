package import EaselModel
internal import EaselPlans

/// The admission of repairs after which etcd starts over.
extension RepairRequest {
  mutating func admitRestore() throws {
    let backup = try admitBackup()
    try admitRebuild()
    admitVolumes(of: backup, keepsExisting: flags.contains(WorkflowCommand.keepVolumes.name))
    expireSettings(changedSince: backup.spec.takenAt)
  }

  @discardableResult
  mutating func admitBackup() throws -> Backup {
    let backup = try chooseBackup()
    arguments["from"] = ObjectReference(backup)
    let age = rules.now.seconds(since: backup.spec.takenAt).asDuration
    repair.consequences.append(
      "\(age) of changes are lost: everything written to the cluster since \(backup.spec.takenAt)")
    if backup.lacksQuorum {
      repair.consequences.append("\(backup.name) was taken without a quorum, so earlier changes may be lost too")
    }
    return backup
  }

  /// The backup has the taints and the kubeadm configuration of its time.
  private mutating func expireSettings(changedSince time: Timestamp) {
    let current = NodeSettings(cluster.spec)
    let earlier = rules.site.operations.filter {
      $0.spec.target.uid == cluster.uid && $0.status.finishedAt ?? .never > time
    }
    guard earlier.contains(where: { $0.spec.before.map(NodeSettings.init) ?? current != current }) else { return }
    for var machine in controlPlanes where !isGone(machine) {
      var settings = machine.status.settings ?? [:]
      for part in [NodeSettings.Part.apiServer, .certificate, .scheduling] { settings[part.rawValue] = "unknown" }
      machine.status.settings = settings
      writes.append(Record(machine))
    }
  }

  mutating func admitRecovery() throws {
    let observed = try observation()
    if observed.hasQuorum == true {
      throw EaselError(
        .refused, .hasQuorum, "etcd of cluster \(name) has its quorum, so there is nothing to recover",
        advice: "find the cause and its repair: \(easel: "diagnose \(name)")")
    }
    guard controlPlanes.contains(where: { !isGone($0) }), !observed.hasLostData else {
      let hasBackup = (try? chooseBackup()) != nil
      throw EaselError(
        .refused, .noSurvivor, "no control plane of cluster \(name) is left with data to recover from",
        advice: hasBackup
          ? "restore a backup: \(easel: "restore cluster \(name)")"
          : "bring one of its hosts back: the site has no backup to restore")
    }
    repair.consequences.append("changes that only the lost members have received are lost")
    try admitRebuild()
  }

  private func isGone(_ machine: Machine) -> Bool { isLost(machine) || machine.status.phase == .deleting }

  /// A control plane keeps running without its images, but would not start again.
  private mutating func restoreMissingImages(_ observed: ClusterObservation) {
    let nodes = controlPlanes.filter { !isGone($0) }.map(\.spec.nodeName)
    let missing = observed.defects(.missing).filter {
      nodes.contains($0.node ?? "") && $0.isImage
    }
    guard !missing.isEmpty else { return }
    note(missing)
    repair[.restoreHost] = Set(missing.map(place)).sorted(by: NaturalOrder.precedes)
    repair.keptRunning = repair[.restoreHost]
  }

  /// Lost control planes leave the cluster. Other hosts take their places if there are enough for all of them.
  mutating func admitRebuild() throws {
    restoreMissingImages(try observation())
    repair.rebuildsEtcd = true
    markRepaired(controlPlanes.map(\.name))
    let lost = controlPlanes.filter(isGone)
    try requireNoSecondCluster()
    try requireKnownVersionAndKeys()
    try requireUsualDataDirectory(on: controlPlanes.filter { !isGone($0) })
    warnOfSecondCluster(lost)
    warnOfReset(lost)
    for machine in lost {
      retire(machine)
      cluster.spec.forgetHost(of: machine)
    }
    let staying = machines.count { $0.isControlPlane } - lost.count
    let missing = max(0, max(1, cluster.spec.controlPlane.replicas) - staying)
    let hosts = lost.compactMap(host(of:)).filter(\.takesChanges) + freeHosts
    var count = hosts.count >= missing ? missing : 0
    if staying == 0, count == 0 { count = hosts.count.isMultiple(of: 2) ? max(0, hosts.count - 1) : hosts.count }
    guard staying + count > 0 else {
      throw EaselError(
        .refused, .noHost, "no control plane of cluster \(name) responds, and no host is free to take their place",
        advice: "add a host first: \(easel: "host add NAME")")
    }
    repair.hosts = hosts.prefix(count).map(\.name)
    cluster.spec.controlPlane.replicas = staying + count
    if !lost.isEmpty {
      repair.consequences.append("\(rules.list(lost.map(\.name))) \(lost.count == 1 ? "leaves" : "leave") the cluster")
    }
    if count < missing {
      let desired = staying + missing
      repair.consequences.append(
        "the control plane shrinks from \(desired) to \(staying + count); with free hosts: easel scale cluster \(name) --control-plane \(desired)"
      )
    }
    if staying == 0,
      !cluster.endpointIsMembersOwn || cluster.spec.origin.map({ $0.endpointFollowsMembers != true }) == true
    {
      repair.consequences.append("the endpoint \(cluster.endpointOrDefault) must lead to \(repair.hosts[0])")
    }
    // An operation that is closed for this one may have waited for hosts.
    for index in cluster.spec.pools.indices {
      let pool = cluster.spec.pools[index].name
      cluster.spec.pools[index].replicas = machines.count { $0.spec.pool == pool && $0.status.phase != .deleting }
    }
  }

  /// A control plane that lacks only some files can still have its database.
  private mutating func warnOfReset(_ lost: [Machine]) {
    for machine in lost where cluster.status.observed?.probe(of: machine.spec.nodeName)?.isIncomplete == true {
      guard let host = host(of: machine), host.takesChanges, machine.status.conditions["HostOwned"]?.status != .no
      else { continue }
      repair.consequences.append(
        "\(host.name) is reset, as it lacks files of a control plane; any etcd data on it is deleted, so copy /var/lib/etcd if you need it"
      )
    }
  }

  /// A host that does not respond may only be cut off from the site.
  private mutating func warnOfSecondCluster(_ lost: [Machine]) {
    let silent = lost.compactMap(host(of:)).filter { $0.status.phase != .ready && $0.status.absence?.isOff != true }
    guard !silent.isEmpty else { return }
    let hosts = rules.list(silent.map(\.name))
    guard silent.count * 2 > controlPlanes.count else {
      return repair.consequences.append("\(hosts) may still be running, but not as a quorum: Easel cannot tell")
    }
    repair.consequences += [
      "Easel cannot tell whether \(hosts) \(silent.count == 1 ? "is" : "are") off or only cut off, and may still be running the cluster",
      "if so, this makes a second cluster, which lacks all that is written there; one of the two must be given up later, "
        + "with all its changes. Easel stops a quorum that has kept running only on request",
    ]
  }

  /// A member that runs out of the site's reach cannot be stopped, and would continue with the old data.
  private func requireNoSecondCluster() throws {
    for machine in controlPlanes {
      guard let host = host(of: machine) else { continue }
      try rules.requireOwned(host)
      guard host.status.phase != .ready, !host.isDown || isHealthyMember(machine) else { continue }
      throw EaselError(
        .refused, .hostUnreachable, "\(host.silence); but its control plane may still run",
        advice: "restore the connection to it, or switch it off")
    }
  }

  private func chooseBackup() throws -> Backup {
    let backups = rules.site.objects[Backup.self]
    if let named = arguments["from"].flatMap({ backups.first($0.uid) }) {
      try named.requireSuitable(for: cluster, in: rules.site)
      return named
    }
    guard let newest = backups.filter({ $0.belongs(to: cluster) }).min(by: Backup.isPreferred) else {
      throw EaselError(
        .refused, .noBackup, "the site has no backup of cluster \(name)",
        advice: "see what else can be done: \(easel: "diagnose \(name)")")
    }
    try newest.requireSuitable(for: cluster, in: rules.site)
    return newest
  }
}

extension Backup {
  /// - Throws: `BackupOfAnotherCluster`, or `BackupVersionDiffers` unless a control plane runs the backup's minor version.
  package func requireSuitable(for cluster: Cluster, in site: SiteSnapshot) throws {
    let advice: Advice = "choose another one with --from; list them with: \(easel: "get backups -o wide")"
    guard belongs(to: cluster) else {
      let other = spec.cluster == cluster.name ? "an earlier cluster named \(spec.cluster)" : "cluster \(spec.cluster)"
      throw EaselError(
        .refused, .backupOfAnotherCluster, "backup \(name) is of \(other), not of this \(cluster.name)", advice: advice
      )
    }
    let running = site.machines.of(cluster.uid).filter { $0.isControlPlane }.compactMap(
      \.status.componentVersion)
    let versions = running.isEmpty ? [cluster.spec.kubernetesVersion] : running
    guard let version = spec.kubernetesVersion, !versions.contains(where: { $0.minor == version.minor }) else { return }
    throw EaselError(
      .refused, .backupVersionDiffers,
      "backup \(name) is of Kubernetes \(version), and \(cluster.name) runs \(versions[0]): only the same minor version can be restored",
      advice: advice)
  }
}
