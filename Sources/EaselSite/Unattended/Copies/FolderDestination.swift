import EaselAppliance
import EaselModel
import EaselProcess
import Glibc

/// A folder of this machine. Programs access it, as a network file system can hang.
struct FolderDestination: CopyDestination {
  let folder: String

  func list() throws -> [String] {
    try Program.run(["ls", "-1", "--", folder + "/"], timeoutSeconds: 60).split(separator: "\n").map(String.init)
  }

  func upload(_ copy: OutgoingCopy) throws {
    try requireSpace(for: copy.size, in: folder)
    let partial = "\(folder)/\(copy.partialName)"
    for command in [
      ["dd", "if=\(copy.path)", "of=\(partial)", "bs=1M", "conv=excl,fsync", "status=none"],
      ["mv", "-T", partial, "\(folder)/\(copy.name)"], ["sync", "-f", folder],
    ] { try Program.run(command, timeoutSeconds: copy.timeoutSeconds) }
  }

  /// The file is dropped from the page cache first, so that it comes from the medium.
  func digest(of copy: OutgoingCopy) throws -> String {
    _ = try? Program.run(["dd", "if=\(folder)/\(copy.name)", "iflag=nocache", "count=0"], timeoutSeconds: 60)
    return try OutgoingCopy.digest(ofFile: "\(folder)/\(copy.name)")
  }

  func remove(_ name: String) throws { try Program.run(["rm", "-f", "\(folder)/\(name)"], timeoutSeconds: 60) }

  /// The top folder of the file system with a label. Unless the system has mounted it, it is mounted only meanwhile, so that it can be pulled.
  static func withStick(labelled label: String, site: Site, _ body: (FolderDestination) throws -> Void) throws {
    let own = "/run/easel-stick-\(site.uid)"
    func run(_ command: String...) throws -> String { try Program.run(command, timeoutSeconds: 120) }
    // An engine that was killed has left it mounted.
    if access(own, F_OK) == 0 { _ = try? run("umount", "--lazy", own) }
    // findfs and `blkid -l` always use the cache, which still has a stick that was just pulled.
    guard
      let device = try? run(
        findProgram("blkid") ?? "/sbin/blkid", "-c", "/dev/null", "-o", "device", "-t", "LABEL=\(label)"
      ).split(separator: "\n").first.map(String.init)
    else {
      throw EaselError(.failed, .copyFailed, "no stick with the label \(label) is inserted")
    }
    let mounts = try? JSON(parsing: Array(run("findmnt", "--json", "--first-only", "--source", device).utf8))
    if let folder = mounts?.filesystems.array?.first?.target.string {
      return try body(FolderDestination(folder: folder))
    }
    mkdir(own, 0o700)
    defer { rmdir(own) }
    _ = try run("mount", "--read-write", "-o", "nosuid,nodev,noexec", device, own)
    defer { _ = try? run("umount", "--lazy", own) }
    try body(FolderDestination(folder: own))
  }
}
