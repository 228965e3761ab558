import EaselModel
import Glibc

/// A site in one encrypted file: each file of its state directory with name and length, the database last.
package enum SiteArchive {
  private static let database = "state.db"
  /// An empty entry, which is not extracted. Archives without it have only a fixed list of files.
  private static let wholeMark = ".whole-directory"

  /// Whether a file starts like an archive or another encrypted file.
  package static func isSealed(_ path: String) -> Bool {
    let file = open(path, O_RDONLY | O_CLOEXEC)
    guard file >= 0 else { return false }
    defer { close(file) }
    var start = [UInt8](repeating: 0, count: SealedFile.mark.count)
    return read(file, &start, start.count) == start.count && start == SealedFile.mark
  }

  /// Writes the files of a site and a consistent copy of its database. Other processes can continue to use the site.
  ///
  /// - Parameters:
  ///   - files: their paths in the state directory; missing ones are skipped, and symbolic links are followed.
  ///   - pulse: called regularly; throwing cancels the work.
  package static func pack(
    _ store: SQLiteStore, _ files: [String], into path: String, _ encryption: Encryption,
    at now: Timestamp, pulse: () throws -> Void = {}
  ) throws {
    let folder = store.directory.path
    let archive = try SealedFileWriter(path, encryption, madeAt: now)
    try archive.write(header(wholeMark, size: 0)[...])
    // Copy `audit.head` before the database, which is then never behind it.
    for file in files where file != wholeMark { try add("\(folder)/\(file)", as: file, to: archive, pulse) }
    // Two backups can run at the same time.
    let prefix = "\(database).copy-"
    for copy in StoreCopy.abandoned(prefix, in: folder) { unlink(copy) }
    let copy = "\(folder)/\(prefix)\(getpid())"
    unlink(copy)
    defer { unlink(copy) }
    try store.copy(to: copy)
    try add(copy, as: database, to: archive, pulse)
    try archive.write(UInt64(0).bytes[...])
    try archive.finish()
  }

  private static func header(_ name: String, size: UInt64) -> [UInt8] {
    UInt64(name.utf8.count).bytes + Array(name.utf8) + size.bytes
  }

  private static func add(
    _ path: String, as name: String, to archive: SealedFileWriter, _ pulse: () throws -> Void
  ) throws {
    let file = open(path, O_RDONLY | O_CLOEXEC)
    guard file >= 0 else {
      if errno == ENOENT, name != database { return }
      throw StoreFailure.system("reading", path)
    }
    defer { close(file) }
    var status = stat()
    guard fstat(file, &status) == 0 else { throw StoreFailure.system("reading", path) }
    guard status.st_mode & S_IFMT == S_IFREG else { return }
    try archive.write(header(name, size: UInt64(status.st_size))[...])
    var left = Int(status.st_size)
    var block = [UInt8](repeating: 0, count: SealedFile.blockSize)
    while left > 0 {
      try pulse()
      let count = read(file, &block, min(left, block.count))
      if count < 0 && errno == EINTR { continue }
      guard count > 0 else { throw StoreFailure.system("reading", path, count < 0 ? errno : EIO) }
      try archive.write(block[..<count])
      left -= count
    }
  }

  /// Extracts an encrypted archive into an empty folder.
  ///
  /// - Returns: when it was created, and whether from the whole directory.
  /// - Throws: `WrongPassphrase`, `NewerBackup` (refused), `NoBackup`, `BackupDamaged`, `DiskFull`.
  package static func unpack(
    _ path: String, passphrase: Secret, into folder: String, pulse: () throws -> Void = {}
  ) throws -> (madeAt: Timestamp, isWhole: Bool) {
    let archive = try SealedFileReader(path, passphrase: passphrase)
    func number() throws -> Int { Int(truncatingIfNeeded: UInt64(try archive.read(exactly: 8))) }
    var isWhole = false
    while true {
      let length = try number()
      if length == 0 { break }
      guard 1..<4096 ~= length else { throw SealedFileReader.damaged(path, "it contains a file without a name") }
      let name = String(decoding: try archive.read(exactly: length), as: UTF8.self)
      let parts = name.split(separator: "/", omittingEmptySubsequences: false)
      guard !parts.contains(where: { ["", ".", ".."].contains($0) }) else {
        throw SealedFileReader.damaged(path, "it contains a file outside the state directory")
      }
      let size = try number()
      if name == wholeMark, size == 0 {
        isWhole = true
        continue
      }
      for end in 1..<parts.count { mkdir("\(folder)/\(parts[..<end].joined(separator: "/"))", 0o700) }
      try extract(size, to: "\(folder)/\(name)", from: archive, pulse)
    }
    guard try archive.read(upTo: 1).isEmpty else { throw SealedFileReader.damaged(path, "data was appended to it") }
    return (archive.madeAt, isWhole)
  }

  private static func extract(
    _ size: Int, to path: String, from archive: SealedFileReader, _ pulse: () throws -> Void
  ) throws {
    let file = open(path, O_CREAT | O_EXCL | O_WRONLY | O_CLOEXEC | O_NOFOLLOW, 0o600)
    guard file >= 0 else { throw StoreFailure.system("writing", path) }
    defer { close(file) }
    var left = size
    while left > 0 {
      try pulse()
      let bytes = try archive.read(exactly: min(left, SealedFile.blockSize))
      guard StoreFolder.write(bytes[...], to: file) else { throw StoreFailure.system("writing", path) }
      left -= bytes.count
    }
    guard fsync(file) == 0 else { throw StoreFailure.system("writing", path) }
  }
}

extension SQLiteStore {
  /// Writes a consistent copy of the database to a new file. Other processes can continue to use the site.
  package func copy(to path: String) throws {
    close(Glibc.open(path, O_CREAT | O_EXCL | O_WRONLY | O_CLOEXEC | O_NOFOLLOW, 0o600))
    try opening.connect().run("VACUUM INTO ?1", .text(path))
  }
}
