import EaselEngine
import EaselHosts
import EaselModel

extension LocalSiteAccess {
  package func export(backup name: String, to target: String, as actor: Actor) throws -> [String] {
    let site = try snapshot()
    guard let backup = site.objects[Backup.self].first(named: name) else {
      throw EaselError(
        .notFound, "NoSuchBackup", "there is no backup \"\(name)\"", advice: "list them with: easel get backups")
    }
    guard site.site.spec.simulation == nil else {
      throw EaselError(.refused, "SimulatedSite", "backup \(name) is simulated: it has no files")
    }
    // Before the keys leave the site.
    try record(
      "export-backup", of: ObjectReference(backup), as: actor, detail: "snapshot and keys, not encrypted, to \(target)")
    return try BackupFolder(directory: directory).write(name, to: target).map(\.path)
  }
}

extension StateDirectory {
  /// Refuses a restore whose backup is not intact or does not fit, by what is in its files. Other intents pass.
  package func verifyBackup(of intent: Intent, in site: SiteSnapshot, store: @autoclosure () throws -> any SiteStore)
    throws
  {
    guard case .run(.restoreCluster, let name, _, _) = intent, site.site.spec.simulation == nil else { return }
    let admitted = try Admission.admit(intent, as: Actor(name: ""), in: site, now: site.now, newUID: UID.fresh)
    guard let reference = admitted.writes.of(Operation.self).last?.spec.arguments?["from"],
      let backup = site.objects[Backup.self].first(reference.uid), let cluster = site.clusters.first(named: name)
    else { return }
    let kubeconfig = try store().read { try $0.secret(ObjectReference(cluster).secret("kubeconfig")) }
    try BackupFolder(directory: self).verify(backup, for: cluster, kubeconfig: kubeconfig, in: site)
  }
}
