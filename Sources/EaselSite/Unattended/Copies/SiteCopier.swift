import CSys
import EaselAgentProtocol
import EaselHosts
import EaselModel
import EaselProcess
import EaselRuntime
import EaselStore
import FoundationEssentials
import Glibc

/// Packs the site once, and brings that file to each target. The failure of one target does not affect the others.
final class SiteCopier {
  private let directory: StateDirectory
  private let store: any SiteStore
  private let site: SiteSnapshot
  private let retention: CopyRetention
  private let work: String
  private var packed: OutgoingCopy?
  /// Of the current target.
  private var deletionError: String?

  init(directory: StateDirectory, store: any SiteStore, site: SiteSnapshot) {
    (self.directory, self.store, self.site, retention) = (directory, store, site, CopyRetention(of: site.site))
    work = "\(directory.path)/outgoing-\(UID.fresh())"
  }

  func copy(to targets: [BackupTarget]) -> [String: Site.Copy] {
    // What a killed engine has left.
    for name in (try? FileManager.default.contentsOfDirectory(atPath: directory.path)) ?? []
    where name.hasPrefix("outgoing-") {
      try? FileManager.default.removeItem(atPath: "\(directory.path)/\(name)")
    }
    defer { try? FileManager.default.removeItem(atPath: work) }
    let copies = targets.reduce(into: [String: Site.Copy]()) { copies, target in
      var copy = Site.Copy()
      do {
        try send(to: target, &copy)
        copy.file = packed?.name
      } catch { copy.error = EaselError(wrapping: error).description.replacing("\r", with: "") }
      copy.deletionError = deletionError.take()
      copies["\(target)"] = copy
    }
    if let packed, case let reached = copies.filter({ $1.error == nil }).keys.sorted(), !reached.isEmpty {
      let detail = "\(packed.name), with SHA-256 \(packed.sha256), to \(reached.joined(separator: ", "))"
      let record = AuditRecord(
        at: .wallClock(), actor: Actor.automation.name, verb: "copy-site", object: ObjectReference(site.site),
        detail: detail)
      _ = try? store.write(epoch: nil) { try $0.append(record) }
    }
    return copies
  }

  private func send(to target: BackupTarget, _ copy: inout Site.Copy) throws {
    switch target.location {
    case .folder(let path):
      let folder = FolderDestination(folder: path)
      _ = try folder.list()
      copy.isOnSiteDisk = try directory.holds(target: path, of: site.site)
      try store(at: folder)
    case .stick(let label):
      let stick = try MountedStick(labelled: label, site: site.site)
      defer { stick.release() }
      try store(at: FolderDestination(folder: stick.folder))
    case .ssh(let user, let host, let port, let path, let hostKey):
      let server = SSHTarget(host: host, destination: host, port: port, user: user)
      try store(at: SFTPDestination(login: SFTPLogin(server, folder: path, hostKey: hostKey, state: directory.path)))
    case .rclone(let remote): try store(at: RcloneDestination(remote: remote))
    case .controlPlanes: try sendToControlPlanes()
    }
  }

  private func sendToControlPlanes() throws {
    let hosts = Host.keepingCopies(among: site.hosts, machines: site.machines)
    var errors = hosts.isEmpty ? ["no control plane responds that is a real machine other than the site's own"] : []
    for host in hosts {
      let client = try HostAccess(directory).client(for: host)
      defer { try? blocking { await client.close() } }
      do {
        try store(at: HostDestination(client: client, fence: Fence(site: site.site.uid.text, epoch: site.lease.epoch)))
      } catch { errors.append("\(host.name): \(EaselError(wrapping: error).message)") }
    }
    guard errors.isEmpty else { throw EaselError(.failed, .copyFailed, errors.joined(separator: "; ")) }
  }

  private func store(at destination: some CopyDestination) throws {
    deletionError = try destination.store(pack, retention: retention) ?? deletionError
  }

  private func pack() throws -> OutgoingCopy {
    if let packed { return packed }
    guard let key = site.site.spec.backupKey, let store = store as? SQLiteStore else {
      throw EaselError(.failed, .keyMissing, "the site has no key for its copies")
    }
    var database = csys_status()
    csys_status_of(directory.database, true, &database)
    let snapshots = Dictionary(
      site.objects[Backup.self].map { ($0.spec.cluster, $0.status.sizeBytes) }, uniquingKeysWith: max
    ).values
    // Once for the copy, and once for what is read back.
    try requireSpace(for: 2 * snapshots.reduce(database.size, +), in: directory.path)
    mkdir(work, 0o700)
    try SiteBackup.makeCopy(of: directory, store: store, in: "\(work)/copy", key: key)
    let copy = try OutgoingCopy(name: retention.name(at: .wallClock()), path: "\(work)/copy")
    packed = copy
    return copy
  }
}
