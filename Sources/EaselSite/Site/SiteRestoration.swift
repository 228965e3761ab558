import EaselProcess
import EaselModel
import EaselRuntime
import EaselStore
import FoundationEssentials
import Glibc

/// Makes a state directory from a backup.
///
/// The site that the backup is of may still run, with hosts that have accepted higher epochs than the copy knows. So the copy leads under
/// epochs far above, and changes nothing on hosts until an operator has confirmed an operation there (`Site.restoredFrom`).
package enum SiteRestoration {
  /// More engines than the original can have started since the backup, beside one for each second.
  private static let epochs: Int64 = 1_000_000

  /// What was restored.
  package struct Result: Sendable {
    package var site: Site
    package var madeAt: Timestamp
    /// What is wrong with the audit log, as it was in the original.
    package var audit: AuditVerification
    /// What the backup lacks, and what to do about it.
    package var warning: Advice?
  }

  private static let missingTrust: Advice =
    "the backup is from an earlier build, which left out the list of trusted keys: this site accepts unsigned content until you add them again with: \(easel: "content trust add KEY")"

  /// - Parameter pulse: called again and again; what it throws ends the work.
  /// - Throws: `SiteExists`, `DirectoryNotEmpty` (conflict), and what `SiteArchive.unpack` throws; nothing is left then.
  package static func restore(
    _ file: String, into directory: StateDirectory, passphrase: Secret, as actor: Actor, pulse: () throws -> Void = {}
  ) throws -> Result {
    try requireFree(directory)
    let made = try makeParents(of: directory.path)
    // Beside the directory, so that a rename brings it all there at once. One of a process that was killed is of no use.
    let aside = directory.path + ".restoring"
    try? FileManager.default.removeItem(atPath: aside)
    do {
      guard mkdir(aside, 0o700) == 0 else { throw failure(aside) }
      let (madeAt, isWhole) = try SiteArchive.unpack(file, passphrase: passphrase, into: aside, pulse: pulse)
      let result = try note(aside, madeAt, warning: isWhole ? nil : missingTrust, from: file, as: actor)
      guard rename(aside, directory.path) == 0 else { throw failure(directory.path) }
      sync(String(directory.path[...(directory.path.lastIndex(of: "/") ?? directory.path.startIndex)]))
      return result
    } catch {
      try? FileManager.default.removeItem(atPath: aside)
      for folder in made.reversed() { rmdir(folder) }
      throw error
    }
  }

  /// Writes into the copy what tells it from the original. The store is closed when this returns.
  private static func note(
    _ path: String, _ madeAt: Timestamp, warning: Advice?, from file: String, as actor: Actor
  ) throws -> Result {
    let store = try SQLiteStore.open(directory: path, create: false)
    try store.checkKeys()
    let now = Timestamp.wallClock()
    let site = try store.write(epoch: nil) { writer in
      guard var site = try writer.objects(Site.self).first else {
        throw EaselError(.failed, .siteMissing, "reading \(file): its database contains no site")
      }
      site.restoredFrom = madeAt
      site.restoredAt = now
      try writer.put(site, expecting: nil)
      let epoch = try writer.lease().epoch + epochs + max(0, Int64(now.seconds(since: madeAt)))
      try writer.setLease(Lease(epoch: epoch, holder: "", expiresAt: .zero))
      for var host in try writer.objects(Host.self) where host.spec.moveSite(toMachineWith: ThisMachine.addresses()) {
        try writer.put(host, expecting: nil)
      }
      // A copy has only the newest snapshots.
      for backup in try writer.objects(Backup.self)
      where site.spec.simulation == nil && access("\(path)/backups/\(backup.name)", F_OK) != 0 {
        try writer.delete(.backup, uid: backup.uid)
      }
      try relocateVolumeBackups(of: site, beside: file, writer)
      // What the original achieved under these keys may have been undone since.
      for var task in try writer.objects(DurableTask.self) where !task.status.state.isFinal {
        task.assignKey(epoch: epoch, at: now)
        try writer.put(task, expecting: nil)
      }
      try writer.append(
        AuditRecord(
          at: now, actor: actor.name, verb: "restore-site", object: ObjectReference(site),
          detail: "from a backup of \(madeAt), \(file)"))
      if let warning {
        try writer.append(
          Event(
            at: now, severity: .warning, reason: "TrustNotRestored", message: warning.text,
            object: ObjectReference(site)))
      }
      return site
    }
    return Result(site: site, madeAt: madeAt, audit: try store.verifyAudit(), warning: warning)
  }

  /// The data of volumes is not in a backup of the site. It can lie beside a copy, whose folder may have another path than the target.
  private static func relocateVolumeBackups(of site: Site, beside file: String, _ writer: any StoreWriter) throws {
    let folder = String(file[..<(file.lastIndex(of: "/") ?? file.startIndex)])
    let isBeside = access("\(folder)/\(CopyRetention(of: site).volumeFolder)", F_OK) == 0
    for var backup in try writer.objects(VolumeBackup.self) {
      backup.status.targets.removeAll { $0 == VolumeBackup.siteTarget }
      if backup.status.targets.isEmpty {
        try writer.delete(.volumeBackup, uid: backup.uid)
      } else if isBeside, !backup.status.targets.contains(folder) {
        backup.status.targets.append(folder)
        try writer.put(backup, expecting: nil)
      }
    }
  }

  /// Lets a restored site change its hosts, now that an operator has confirmed an operation. An engine that only looked gives way to
  /// one that reads all anew.
  ///
  /// - Returns: what that means, in a sentence; nil where the site was not restored, or this was confirmed before.
  static func confirm(_ known: Site, in writer: any StoreWriter) throws -> String? {
    guard let takeOver = known.takeOver, var site = try writer.record(.site, uid: known.uid)?.as(Site.self) else {
      return nil
    }
    site.restoredFrom = nil
    try writer.put(site, expecting: nil)
    try writer.append(
      Event(at: .wallClock(), severity: .warning, reason: "TakesOver", message: takeOver, object: ObjectReference(site))
    )
    try writer.setLease(Lease(epoch: try writer.lease().epoch + 1, holder: "", expiresAt: .zero))
    return takeOver
  }

  private static func requireFree(_ directory: StateDirectory) throws {
    if directory.heldSite {
      throw EaselError(
        .conflict, .siteExists, "restoring a site into \(directory.path): it already contains one",
        advice: "choose another directory with --state")
    }
    let found = (try? FileManager.default.contentsOfDirectory(atPath: directory.path)) ?? []
    if let first = found.first {
      throw EaselError(
        .conflict, .directoryNotEmpty,
        "restoring a site into \(directory.path): it contains other files, such as \(first)",
        advice: "move them, or choose another directory with --state")
    }
  }

  /// - Returns: the folders that were not there before.
  private static func makeParents(of path: String) throws -> [String] {
    var made: [String] = []
    for slash in path.indices.dropFirst() where path[slash] == "/" {
      let folder = String(path[..<slash])
      if mkdir(folder, 0o700) == 0 { made.append(folder) } else if errno != EEXIST { throw failure(folder) }
    }
    return made
  }

  private static func failure(_ path: String) -> EaselError {
    let number = errno
    return EaselError(
      .failed, number == ENOSPC || number == EDQUOT ? .diskFull : .storeFailed,
      "making \(path): \(String(cString: strerror(number)))",
      advice: number == EBUSY || number == EXDEV
        ? "it is a mount point: choose a folder inside it with --state" : "check the path and its permissions")
  }

  private static func sync(_ path: String) {
    let folder = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
    guard folder >= 0 else { return }
    fsync(folder)
    close(folder)
  }
}

extension Host.Spec {
  /// Follows its site to another machine: the former site's own machine is reached over ssh, and a host that dialled it may be this one.
  ///
  /// - Returns: whether it has changed.
  package mutating func moveSite(toMachineWith addresses: [String]) -> Bool {
    let isHere = addresses.contains(address) || IPAddress(address)?.isLoopback == true
    if transport == .local, !isHere {
      transport = .ssh
    } else if tunnel != nil, addresses.contains(address) {
      let old = self
      self = Host.Spec(transport: .local, address: address)
      maintenance = old.maintenance
    } else {
      return false
    }
    return true
  }
}
