import EaselContent
import EaselFiles
import EaselModel
import EaselProcess
import Glibc
import Synchronization

/// The file system with a label. Unless the system has mounted it, it is mounted only while someone uses it, so that it can be
/// pulled. A copy of the site and the backup of a volume can use it at the same time. All calls block.
package struct MountedStick: Sendable {
  /// How many use each of the engine's own mount points.
  private static let users = Mutex<[String: Int]>([:])

  package let folder: String

  /// - Parameter writes: false also takes a stick that is write-protected.
  package init(labelled label: String, site: Site, writes: Bool = true) throws {
    let own = "/run/easel-stick-\(site.uid.derived(label))"
    folder = try Self.users.withLock { users in
      let folder = users[own] == nil ? try Self.mount(label, at: own, writes: writes) : own
      if folder == own { users[own, default: 0] += 1 }
      return folder
    }
  }

  package func release() {
    Self.users.withLock { users in
      guard let count = users[folder] else { return }
      users[folder] = count > 1 ? count - 1 : nil
      guard count == 1 else { return }
      _ = try? Self.run("umount", "--lazy", folder)
      rmdir(folder)
    }
  }

  private static func mount(_ label: String, at own: String, writes: Bool) throws -> String {
    // An engine that was killed has left it mounted.
    if access(own, F_OK) == 0 { _ = try? run("umount", "--lazy", own) }
    // findfs and `blkid -l` always use the cache, which still has a stick that was just pulled.
    let devices = try? run(
      findProgram("blkid") ?? "/sbin/blkid", "-c", "/dev/null", "-o", "device", "-t", "LABEL=\(label)")
    guard let device = devices?.split(separator: "\n").first.map(String.init) else {
      throw EaselError(.failed, .copyFailed, "no stick with the label \(label) is inserted")
    }
    let mounts = try? JSON(parsing: Array(run("findmnt", "--json", "--first-only", "--source", device).utf8))
    if let folder = mounts?.filesystems.array?.first?.target.string { return folder }
    mkdir(own, 0o700)
    do {
      // FAT has no journal, so each change of a folder is written at once.
      _ = try Program.run(
        ["mount", "-o", "nosuid,nodev,noexec,dirsync", device, own] + (writes ? ["--read-write"] : []),
        timeoutSeconds: 120)
    } catch {
      rmdir(own)
      throw error
    }
    return own
  }

  private static func run(_ command: String...) throws -> String { try Program.run(command, timeoutSeconds: 120) }
}
