import EaselAgentProtocol
import EaselHostPlan
import EaselHosts
import EaselModel
import EaselProcess
import Glibc

/// One place that keeps the repositories of a site. The target `control-planes` has up to three.
struct VolumeTarget: Sendable {
  private enum Server: Sendable {
    case sftp([String])
    case rclone
    case host(any HostTransport, Fence)
  }

  /// As in `VolumeBackup.Status.targets`.
  let name: String
  /// For messages.
  private(set) var label: String
  /// It must exist.
  private let folder: String
  /// The name of the folder in there that has the repositories.
  private let parent: String
  private let server: Server
  private var reserve = SFTPFilter.Reserve()
  private var stick: MountedStick?

  var usesRclone: Bool { if case .rclone = server { true } else { false } }

  /// Blocks. Each result must be closed.
  ///
  /// - Parameter writes: false gives all the places that may have data, and not only those that get new data.
  static func open(_ name: String, writes: Bool, _ context: VolumeContext) throws -> [VolumeTarget] {
    let state = context.directory.path
    let parent = CopyRetention(of: context.site).volumeFolder
    func local(_ folder: String, parent: String = parent) throws -> VolumeTarget {
      guard let server = findProgram(SFTPServer.name, in: SFTPServer.searchPath) else {
        throw EaselError(
          .failed, .toolMissing, "the site's machine lacks OpenSSH's SFTP server (Debian: openssh-sftp-server)")
      }
      var target = VolumeTarget(name: name, label: name, folder: folder, parent: parent, server: .sftp([server]))
      // A kubelet evicts pods when less than 15 % are free.
      let isOfKubelet = isOnSameFileSystem(folder, "/var/lib/kubelet")
      target.reserve.percent = isOfKubelet ? 20 : isOnSameFileSystem(folder, state) ? 10 : 0
      return target
    }
    guard let location = BackupTarget(name)?.location else { return [try local(state, parent: "volumes")] }
    switch location {
    case .folder(let path):
      if writes { _ = try context.directory.holds(target: path, of: context.site) }
      return [try local(path)]
    case .stick(let label):
      _ = try local("/")
      let stick = try MountedStick(labelled: label, site: context.site, writes: writes)
      var target = try local(stick.folder)
      target.stick = stick
      return [target]
    case .ssh(let user, let host, let port, let path, let hostKey):
      let login = try SFTPLogin(
        SSHTarget(host: host, destination: host, port: port, user: user), folder: path, hostKey: hostKey, state: state)
      let server = Server.sftp(["ssh", "-s"] + login.arguments + ["sftp"])
      return [VolumeTarget(name: name, label: name, folder: login.folder, parent: parent, server: server)]
    case .rclone(let remote):
      guard findProgram("rclone") != nil else {
        throw EaselError(.failed, .toolMissing, "rclone is not installed on the site's machine")
      }
      return [VolumeTarget(name: name, label: name, folder: remote, parent: parent, server: .rclone)]
    case .controlPlanes:
      return try context.hostsWithCopies(writes: writes).map { host in
        let server = Server.host(try context.access.client(for: host).transport, context.fence)
        var target = VolumeTarget(
          name: name, label: "control plane \(host.name)", folder: CopyRetention.hostFolder, parent: parent,
          server: server)
        target.reserve.percent = 20
        return target
      }
    }
  }

  func close() { stick?.release() }

  func path(of repository: String) -> String { Self.cleaned("\(folder)/\(parent)/\(repository)") }

  /// As restic names it in its requests.
  private static func cleaned(_ path: String) -> String {
    let parts = path.split(separator: "/").filter { $0 != "." }
    return path.hasPrefix("/") ? "/" + parts.joined(separator: "/") : parts.isEmpty ? "." : parts.joined(separator: "/")
  }

  /// Nil for rclone, which serves only the repository, and in restic's own protocol.
  func filter(for repository: String, writes: Bool) -> SFTPFilter? {
    guard !usesRclone else { return nil }
    return SFTPFilter(folder: Self.cleaned(folder), repository: path(of: repository), writes: writes, reserve: reserve)
  }

  func serve(_ repository: String) async throws -> HostProcess {
    switch server {
    case .sftp(let command): return try await HostProcess(ChildProcess.Launch(command), host: label)
    case .rclone:
      let remote = folder + (folder.hasSuffix(":") || folder.hasSuffix("/") ? "" : "/") + "\(parent)/\(repository)"
      let command = [
        "rclone", "--quiet", "--ask-password=false", "serve", "restic", "--stdio", "--b2-hard-delete", remote,
      ]
      return try await HostProcess(ChildProcess.Launch(command), host: label)
    case .host(let transport, let fence):
      return try await VolumeSession(VolumeRequest(.serveCopies, fence: fence), over: transport).process
    }
  }
}
