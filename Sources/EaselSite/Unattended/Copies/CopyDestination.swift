import CSys
import EaselContent
import EaselFiles
import EaselModel
import EaselRuntime
import Glibc

/// A folder somewhere that takes copies of the site. All calls block, each with a timeout.
protocol CopyDestination {
  /// Throws if the folder is not there.
  func list() throws -> [String]
  /// The file gets its name only when it is complete; until then the name ends in `.partial`.
  func upload(_ copy: OutgoingCopy) throws
  /// Reads the stored file back, and returns its SHA-256.
  func digest(of copy: OutgoingCopy) throws -> String
  func remove(_ name: String) throws
}

extension CopyDestination {
  /// Older copies are removed only after the new one was read back intact.
  ///
  /// - Parameter makeCopy: is not called for a folder that is missing.
  /// - Returns: why older copies could not be removed; the new one counts all the same.
  func store(_ makeCopy: () throws -> OutgoingCopy, retention: CopyRetention) throws -> String? {
    let names = try list()
    for name in names where retention.isPartial(name) { try? remove(name) }
    let copy = try makeCopy()
    do {
      try upload(copy)
      guard try digest(of: copy) == copy.sha256 else {
        throw EaselError(.failed, .copyFailed, "what was read back differs from what was written")
      }
    } catch {
      for name in [copy.partialName, copy.name] where !names.contains(name) { try? remove(name) }
      throw error
    }
    do {
      for name in retention.outdated(among: names, after: copy.name) { try remove(name) }
      return nil
    } catch { return EaselError(wrapping: error).message }
  }
}

/// An encrypted backup of the site in a temporary file.
struct OutgoingCopy: Sendable {
  let name: String
  let path: String
  let sha256: String
  let size: Int64

  init(name: String, path: String) throws {
    var status = csys_status()
    csys_status_of(path, true, &status)
    (self.name, self.path, sha256, size) = (name, path, try Self.digest(ofFile: path), status.size)
  }

  var partialName: String { name + ".partial" }
  /// Where a destination can put what it reads back.
  var readBackPath: String { path + ".read" }
  /// Enough for a link of 50 kB/s.
  var timeoutSeconds: Double { 300 + Double(size) / 50_000 }

  static func digest(ofFile path: String) throws -> String {
    String(try Program.run(["sha256sum", "--", path], timeoutSeconds: 3600).trimmingPrefix("\\").prefix(64))
  }
}

/// Leaves room for others on the file system of a path: 64 MiB, or the 15 % below which a kubelet there evicts pods.
func requireSpace(for bytes: Int64, in path: String) throws {
  var (total, free) = (Int64(0), Int64(0))
  guard csys_space(path, &total, &free) == 0, total > 0 else { return }
  let reserve = isOnSameFileSystem(path, "/var/lib/kubelet") ? total * 15 / 100 : 64 << 20
  guard free - bytes < reserve else { return }
  throw EaselError(
    .failed, .diskFull,
    "\(path) is full: it has \(free >> 20) MiB free, and needs \(bytes >> 20) MiB and a reserve of \(reserve >> 20) MiB"
  )
}
