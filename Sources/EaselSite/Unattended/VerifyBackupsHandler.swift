import EaselContent
import EaselFiles
import EaselModel
import EaselPlans
import EaselRuntime
import EaselSiteAPI
import EaselStore

extension VerifyBackups: HandledRequest {
  func authorize(_ call: Call) throws {
    try call.require(usesLocalFiles ? .administrator : Self.kind.role, to: "verify backups")
  }

  func handle(_ call: Call) throws -> [VerifiedBackup] {
    let site = try (file == nil ? call.snapshot : call.existingSnapshot)?.site
    let contentFolder = content ?? site.map(call.directory.contentFolder)
    let index = try content.map { try ContentDirectory(path: $0).index } ?? site.map(call.directory.content)
    // In the state directory if there is one, as it holds Secrets that are not encrypted, and /tmp can be memory.
    let work = try TemporaryFolder(prefix: site == nil ? "/var/tmp/easel-" : "\(call.directory.path)/restoring-")
    return try withExtendedLifetime(work) {
      var source = call.directory
      if let file {
        source = StateDirectory(given: "\(work.path)/site")
        _ = try SiteRestoration.restore(
          file, into: source, passphrase: passphrase?.secret ?? Secret(""), as: call.actor,
          pulse: call.checkInterruption)
      }
      let store = try file == nil ? call.store : source.openStoreToRead()
      var cache = SiteCache()
      return try chosen(in: store.read { try cache.snapshot(from: $0) }).map { backup in
        try call.checkInterruption()
        let (folder, scratch) = (BackupFolder(directory: source), try TemporaryFolder(prefix: "\(work.path)/"))
        let check = { try folder.check(backup.name, kubeconfig: nil).decryption }
        let decryption = try file == nil ? store.testing(backup, isComplete: true, check) : check()
        try requireSpace(for: 2 * backup.status.sizeBytes + (256 << 20), in: work.path)
        _ = try folder.write(backup.name, to: scratch.path)
        let etcd = try ScratchEtcd(
          for: backup.spec.kubernetesVersion, content: index ?? ContentIndex(), in: contentFolder ?? "")
        var result = VerifiedBackup(
          backup: backup.name,
          resources: try withExtendedLifetime(scratch) { try etcd.countObjects(in: "\(scratch.path)/etcd.db") })
        result.decrypted = decryption.decrypted
        result.externallyEncrypted = decryption.external
        return result
      }
    }
  }

  private func chosen(in site: SiteSnapshot) throws -> [Backup] {
    guard site.site.spec.simulation == nil else {
      throw EaselError(.refused, .simulatedSite, "the backups of a simulated site have no files")
    }
    if let backup { return [try site.require(Backup.self, backup)] }
    let newest = Dictionary(site.objects[Backup.self].map { ($0.spec.cluster, $0) }) {
      $0.spec.takenAt > $1.spec.takenAt ? $0 : $1
    }
    guard newest.isEmpty else { return newest.values.sorted { $0.name < $1.name } }
    throw EaselError(
      .notFound, .noBackup, "\(file ?? "the site") has no backup of a cluster",
      advice: "take one: \(easel: "backup cluster NAME")")
  }
}
