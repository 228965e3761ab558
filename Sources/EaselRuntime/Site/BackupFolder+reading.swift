import EaselHostPlan
import EaselHosts
import EaselModel
import EaselStore
import FoundationEssentials
import Glibc

/// Decrypts the backups of clusters.
extension BackupFolder {
  /// Outside the folder of backups, which a backup of the site copies.
  private func decrypted(_ name: String) -> String { "\(directory.path)/restoring-\(name)" }

  func decrypt(_ name: String) throws -> [ContentPush.File] {
    removeDecrypted(name)
    return try write(name, to: decrypted(name))
  }

  func removeDecrypted(_ name: String) { try? FileManager.default.removeItem(atPath: decrypted(name)) }

  /// Creates the directory if necessary. Nothing is overwritten, and nothing is left after a failure.
  package func write(_ name: String, to target: String) throws -> [ContentPush.File] {
    try? FileManager.default.createDirectory(
      atPath: target, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
    var created: [String] = []
    do {
      return try Self.files.map { file in
        let path = "\(target)/\(file)"
        let descriptor = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw Self.notWritten(path) }
        defer { close(descriptor) }
        created.append(path)
        var (hash, size) = (SHA256(), Int64(0))
        try read(file, of: name) { piece in
          hash.update(piece)
          size += Int64(piece.count)
          var rest = piece
          while !rest.isEmpty {
            let count = rest.withUnsafeBytes { Glibc.write(descriptor, $0.baseAddress, $0.count) }
            guard count > 0 else { throw Self.notWritten(path) }
            rest = rest.dropFirst(count)
          }
        }
        guard fsync(descriptor) == 0 else { throw Self.notWritten(path) }
        return ContentPush.File(ContentReference(sha256: hash.finishHex(), size: size, name: file), path: path)
      }
    } catch {
      for path in created { unlink(path) }
      throw error
    }
  }

  func read(_ file: String, of name: String, _ take: (ArraySlice<UInt8>) throws -> Void) throws {
    let path = "\(folder)/\(name)/\(file).sealed"
    if access(path, F_OK) != 0, errno == ENOENT { throw Self.damaged(name, "\(path) is missing") }
    do {
      try SealedCopy.open(path, in: directory.path, take)
    } catch let error as EaselError where error.is(.backupDamaged, .wrongPassphrase, .noBackup, .newerBackup) {
      // Any other failure, such as a lack of rights, says nothing about the content.
      throw Self.damaged(name, "\(path) cannot be decrypted with the site's key")
    }
  }

  static func damaged(_ name: String, _ why: String) -> EaselError {
    EaselError(
      .refused, .backupDamaged, "backup \(name) is damaged: \(why)",
      advice: "use another one; list them with: \(easel: "get backups")")
  }

  private static func notWritten(_ path: String) -> EaselError {
    EaselError(
      .failed, .fileNotWritten, "writing \(path): \(String(cString: strerror(errno)))",
      advice: "choose an empty directory with enough space")
  }
}
