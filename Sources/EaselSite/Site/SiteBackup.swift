import CArchive
import EaselModel
import EaselRuntime
import EaselStore
import FoundationEssentials
import Glibc

/// Puts all that a site needs to go on into one sealed file.
package enum SiteBackup {
  /// What a backup leaves out, as patterns of `fnmatch` for paths in the state directory. All else is backed up.
  package static let disposable = [
    // A consistent copy of the database takes the place of its files.
    "state.db", "state.db-*", "state.db.copy-*", "state.db.backup-v*",
    // Large, and added again from its source.
    "content", "releases", "fleet-cache", "logs", "load.json", "engine.log*", "engine.end", "console.log*",
    // The data of volumes, on a site without a target. It can be larger than any medium for one file.
    "volumes",
    // They belong to this machine and its processes.
    "engine.lock", "standby.lock", "watch.lock", "known_hosts.lock", "viewed", "ssh", "local-agent", "lost+found",
    // The engine derives them from the site; they contain this directory's path.
    "gateway/*.lock", "gateway/*.keys", "gateway/host_key", "gateway/sshd*",
    // Work in progress.
    "restoring-*", "outgoing-*", "*.new", "*.new-[0-9]*", "*.partial",
  ]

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
    try SiteArchive.pack(
      store, try files(in: directory.path), into: file, .passphrase(passphrase, cost), at: now, pulse: pulse)
  }

  /// A backup for the site's key, with only the newest good snapshot of each cluster: the older ones are in older copies.
  static func makeCopy(of directory: StateDirectory, store: SQLiteStore, in file: String, key: BackupKey) throws {
    let backups = try store.read { try $0.objects(Backup.self) }.sorted(by: Backup.isPreferred)
    func isIntact(_ backup: Backup) -> Bool {
      let contents = try? store.testing(backup, isComplete: false) {
        try BackupFolder(directory: directory).check(backup.name, kubeconfig: nil, needsKeys: false)
      }
      return contents != nil
    }
    let isSimulated = try store.read { try $0.objects(Site.self).first?.spec.simulation != nil }
    let newest = Set(
      Dictionary(grouping: backups, by: \.spec.cluster).values.map { own in
        (own.first { isSimulated || isIntact($0) } ?? own[0]).name[...]
      })
    let files = try files(in: directory.path).filter {
      !$0.hasPrefix("backups/") || newest.contains($0.split(separator: "/")[1])
    }
    try SiteArchive.pack(store, files, into: file, .publicKey(key), at: .wallClock())
  }

  /// The regular files below a folder that are not disposable. It follows symbolic links, as the programs that read these files do.
  ///
  /// - Parameters:
  ///   - prefix: the folder's path in the state directory, with a slash at its end.
  ///   - ancestors: device and inode of the folders above, to which a link must not lead back.
  private static func files(in state: String, below prefix: String = "", ancestors: [[UInt]] = []) throws -> [String] {
    var status = stat()
    let folder = "\(state)/\(prefix)"
    guard stat(folder, &status) == 0, !ancestors.contains([status.st_dev, status.st_ino]) else { return [] }
    let ancestors = ancestors + [[status.st_dev, status.st_ino]]
    return try names(in: folder).flatMap { name -> [String] in
      let (relative, path) = (prefix + name, folder + name)
      guard !disposable.contains(where: { fnmatch($0, relative, 0) == 0 }) else { return [] }
      guard stat(path, &status) == 0 else {
        if errno == ENOENT { return [] }
        throw unreadable(path)
      }
      if status.st_mode & S_IFMT == S_IFDIR { return try files(in: state, below: relative + "/", ancestors: ancestors) }
      guard status.st_mode & S_IFMT == S_IFREG else { return [] }
      // Backups of the site that are kept in its directory would double in size each time.
      return name.hasSuffix(".sealed") || !SiteArchive.isSealed(path) ? [relative] : []
    }
  }

  /// Empty for a folder that an engine has just removed.
  private static func names(in folder: String) throws -> [String] {
    if let names = try? FileManager.default.contentsOfDirectory(atPath: folder) { return names.sorted() }
    if access(folder, R_OK) != 0, errno == ENOENT { return [] }
    throw unreadable(folder)
  }

  private static func unreadable(_ path: String) -> EaselError {
    let reason = String(cString: strerror(errno))
    return EaselError(
      .failed, .storeFailed, "reading \(path): \(reason)",
      advice: "check its permissions, or move it out of the state directory")
  }
}
