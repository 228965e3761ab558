import EaselEngine
import EaselModel
import EaselRuntime

extension StateDirectory {
  /// Refuses a restore whose backup is not intact or does not fit, by what is in its files. Other intents pass.
  ///
  /// Earlier releases have stored backups without checking them. If the default is an incomplete one, the returned intent names the
  /// next older one, and `warnings` says why.
  ///
  /// - Parameter isDryRun: whether damage is only reported, and not recorded.
  package func verifyBackup(
    of intent: Intent, in site: SiteSnapshot, store: @autoclosure () throws -> any SiteStore, isDryRun: Bool = false
  ) throws -> (intent: Intent, warnings: [String]) {
    guard case .run(.restoreCluster, let name, _, let arguments) = intent, site.site.spec.simulation == nil,
      let cluster = site.clusters.first(named: name)
    else { return (intent, []) }
    let kubeconfig = try store().read { try $0.secret(ObjectReference(cluster).secret("kubeconfig")) }
    let planes = site.machines.filter {
      $0.spec.cluster.uid == cluster.uid && $0.isControlPlane && $0.status.joinedAt != nil
    }
    let isDefault = arguments["from"] == nil
    var (site, skipped) = (site, [EaselError]())
    while true {
      let admitted: Admitted
      do {
        admitted = try Admission.admit(intent, as: Actor(name: ""), in: site, now: site.now, newUID: UID.fresh)
      } catch { throw skipped.first ?? error }
      guard let spec = admitted.writes.of(Operation.self).last?.spec,
        let backup = spec.arguments?["from"].flatMap({ site.objects[Backup.self].first($0.uid) })
      else { return (intent, []) }
      let hasSurvivor = spec.repair?.retired.count ?? 0 < planes.count
      func verify() throws {
        try BackupFolder(directory: self).verify(
          backup, for: cluster, kubeconfig: kubeconfig, needsKeys: isDefault || !hasSurvivor, in: site)
      }
      do {
        if isDryRun { try verify() } else { try store().testing(backup, isComplete: false, verify) }
      } catch let error as EaselError where isDefault && error.is(.backupIncomplete) {
        skipped.append(error)
        site.objects[Backup.self].remove(backup.uid)
        continue
      }
      return (
        skipped.isEmpty
          ? intent : .run(.restoreCluster, cluster: name, arguments: arguments.merging(["from": backup.name]) { $1 }),
        skipped.map { "a newer backup is not used: \($0.message)" }
      )
    }
  }
}
