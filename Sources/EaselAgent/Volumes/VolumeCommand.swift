import EaselAgentProtocol
import EaselHostPlan
import EaselModel
import EaselProcess
import FoundationEssentials
import Glibc

/// `easel-agent volumes`: one step of the backup or the restore of a volume, for the site that owns the host.
package struct VolumeCommand {
  private let state: StateFolder

  package init(state: StateFolder) { self.state = state }

  package func run() async throws {
    let request = try VolumeRequest(json: firstLine())
    do { try OwnerRecord(state).confirm(request.fence) } catch { throw StepFailure(error) }
    try Files.write(1, Array(VolumeRequest.greeting.utf8), "standard output")
    switch request.action {
    case .describe(let path, let time, let measures, let volume):
      let report = try await VolumeFolder(path).report(changedAfter: time, measures: measures != false)
      if let volume { try StaleMounts(volume: volume, path: path).requireNone() }
      try reply(report)
    case .runCommand(let claim): try reply(try await ClaimCommand(claim: claim).run())
    case .pause(let claim, let volume, let path):
      try await WorkloadPause(state: state).run(claim: claim, users: VolumeUsers(volume: volume, path: path))
    case .release(let volume, let path):
      let users = VolumeUsers(volume: volume, path: path)
      if await UnitStatus.read(["kubelet"])["kubelet"]?.state != "active" { try await users.stop() }
      try reply(users.containers.isEmpty)
    case .restic(let program, let arguments, let password, let usesRclone):
      try AuditLog(state).add(file: (["restic"] + arguments).joined(separator: " "), for: request.fence)
      try ResticProcess.become(program, arguments: arguments, password: password, usesRclone: usesRclone, state: state)
    case .serveCopies: try serveCopies(for: request.fence)
    case .beginRestore(let path, let bytes): try reply(try await VolumeFolder(path).beginRestore(bytes: bytes))
    case .endRestore(let path, let name):
      try VolumeFolder(path).endRestore(name: name)
      try reply(true)
    case .discardRestore(let path):
      try await VolumeFolder(path).discardRestore()
      try reply(true)
    }
  }

  /// `easel-agent member place-volumes`, while the kubelet is stopped.
  ///
  /// - Returns: a row for each volume whose former content is kept.
  static func place(_ volumes: [(name: String, path: String)], stamp: String) async throws -> [Row] {
    var rows: [Row] = []
    // No volume is touched unless all have their data.
    let folders = try volumes.map { volume in
      let folder = try VolumeFolder(volume.path)
      return (volume: volume, folder: folder, isDue: try folder.needsExchange(stamp: stamp))
    }
    try await withThrowingTaskGroup(of: Void.self) { group in
      for (volume, _, isDue) in folders where isDue {
        group.addTask { try await VolumeUsers(volume: volume.name, path: volume.path).stop() }
      }
      try await group.waitForAll()
    }
    for (volume, folder, isDue) in folders {
      if isDue { try StaleMounts(volume: volume.name, path: volume.path).unmount() }
      if let kept = try await folder.exchange(stamp: stamp) { rows.append(["kept", volume.name, kept]) }
    }
    return rows
  }

  private func serveCopies(for fence: Fence) throws {
    guard let server = findProgram(SFTPServer.name, in: SFTPServer.searchPath) else {
      throw StepFailure("ToolMissing", "it lacks OpenSSH's \(SFTPServer.name)")
    }
    try AuditLog(state).add(file: CopyRetention.hostFolder, for: fence)
    try Files.makeDirectories(CopyRetention.hostFolder, mode: 0o700)
    execv(server, [strdup(server), nil])
    throw SystemError("start \(server)")
  }

  /// Byte by byte, as what follows is for another program.
  private func firstLine() throws -> [UInt8] {
    var line: [UInt8] = []
    while line.count < 1 << 20, let byte = try Files.readPiece(0, "the request", 1).first, byte != 10 {
      line.append(byte)
    }
    return line
  }

  private func reply(_ value: some Encodable) throws {
    try Files.write(1, try JSONEncoder().encode(value), "standard output")
  }
}
