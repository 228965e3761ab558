import EaselContent
import EaselModel
import EaselStore
import FoundationEssentials

/// Puts all that a site needs to go on into one sealed file.
package enum SiteBackup {
  /// Beside the database. Logs stay behind, and what a console or an agent of this machine keeps.
  private static let files = ["audit.head", "audit.key", "seal.key", "site_key", "known_hosts"]

  /// - Parameter pulse: called again and again; what it throws ends the work and leaves nothing.
  package static func make(
    of directory: StateDirectory, in file: String, passphrase: Secret, cost: PassphraseCost = .usual, as actor: Actor,
    pulse: () throws -> Void = {}
  ) throws {
    try directory.requireSite()
    let store = try SQLiteStore.open(directory: directory.path, create: false)
    let now = Timestamp.wallClock()
    // Before anything leaves the site, so that the copy has it too.
    try store.write(epoch: nil) { writer in
      guard let site = try writer.objects(Site.self).first else { return }
      try writer.append(
        AuditRecord(
          at: now, actor: actor.name, verb: "backup-site", object: ObjectReference(site),
          detail: "the whole site with its keys and secrets, encrypted with a passphrase, to \(file)"))
    }
    let below = [BackupFolder.name, LayerStore.folderName].flatMap { folder in
      ((try? FileManager.default.subpathsOfDirectory(atPath: "\(directory.path)/\(folder)")) ?? []).map {
        "\(folder)/\($0)"
      }
    }
    try SiteArchive.pack(
      store, files + below, into: file, passphrase: passphrase, cost: cost, at: now,
      pulse: pulse)
  }
}
