internal import EaselEngine
package import EaselModel

extension Intent {
  /// The least role that may submit it. An operator keeps clusters running with what an administrator has stored. Whatever chooses code,
  /// credentials or machines to trust leads to root on a host or to a cluster's keys, and is the administrator's.
  ///
  /// - Parameter stored: the Kubernetes versions in the site's content.
  package func role(in site: SiteSnapshot, stored: [KubernetesVersion]) -> UserRole {
    switch self {
    case .changeCluster(let name, let spec, _, let deleteData):
      guard let old = site.clusters.first(named: name)?.spec else { return .operator }
      return deleteData.isEmpty && spec.onlyScalesOrUpgrades(old, in: site, stored: stored) ? .operator : .administrator
    case .rollOut(let profile, let cluster, _, _):
      let isUsed = site.clusters.first(named: cluster)?.spec.profiles.contains { $0.name == profile.name } ?? true
      return isUsed ? .operator : .administrator
    case .scheduled: return unscheduled.role(in: site, stored: stored)
    case .run(let verb, _, _, let arguments): return ItemChoice(arguments).isForced ? .administrator : verb.role
    case .removeMachine, .setMaintenance: return .operator
    case .retry(let operation, _, _), .approve(let operation), .skip(let operation, _, _), .abort(let operation):
      return site.operations.first(named: operation)?.role ?? .operator
    case .host(let action, _):
      switch action {
      case .reboot, .cordon, .uncordon, .drain, .upgrade, .powerOn: return .operator
      case .shutDown, .powerOff, .reset, .factoryReset, .installPackages: return .administrator
      }
    case .createCluster, .deleteCluster, .addHost, .removeHost, .adoptCluster, .adoptObjects, .adoptHost,
      .forgetCluster, .setSiteKey,
      .setContent, .setDownloads, .setHistory, .setBackupInterval, .configureSite, .setLabels, .setHostKey,
      .changeAddresses,
      .importProfile,
      .deleteProfile,
      .addAccount, .removeAccount, .addManagement, .removeManagement, .setKubeconfig:
      return .administrator
    }
  }
}

extension Operation {
  /// Who may start it, and so approve, retry, skip or abort it.
  package var role: UserRole { spec.role ?? (isForcedRepair ? .administrator : spec.verb.role) }
}

extension Operation.Verb {
  /// Who may start an operation of this kind.
  package var role: UserRole {
    let operators: [Self] = [
      .scalePool, .scaleControlPlane, .removeMachine, .upgradeCluster, .changeProfile, .upgradeHost, .rebootHost,
      .rebootMachines,
      .powerOnHost, .powerOnMachines,
    ]
    return WorkflowCommand.of(self)?.role ?? (operators.contains(self) ? .operator : .administrator)
  }
}

extension Cluster.Spec {
  /// Copies what an operator may change to the old spec, and compares: so a field that is added later is the administrator's.
  fileprivate func onlyScalesOrUpgrades(_ old: Self, in site: SiteSnapshot, stored: [KubernetesVersion]) -> Bool {
    let new = keepingDefaults(of: old)
    var allowed = old
    (allowed.controlPlane.replicas, allowed.controlPlane.hosts) = (new.controlPlane.replicas, new.controlPlane.hosts)
    allowed.pools = new.pools.map { pool in
      var known = old.pools.first { $0.name == pool.name } ?? old.newPool(pool.name, size: pool.size)
      (known.size, known.hosts) = (pool.size, pool.hosts)
      return known
    }
    // Admission requires the image of boxes to be stored. In controller mode the site stores no Kubernetes.
    if old.has(.images) { allowed.image = new.image }
    if old.has(.images) || old.has(.clusterAPI) || stored.contains(new.kubernetesVersion) {
      allowed.kubernetesVersion = new.kubernetesVersion
    }
    for profile in new.profiles where old.profiles.contains(where: { $0.name == profile.name }) { allowed.use(profile) }
    if allowed.profiles != old.profiles, let composed = site.profiles.composed(for: allowed) {
      allowed.dropUnknownVariables(of: composed)
    }
    return allowed == new
  }
}
