import EaselModel
import EaselStore
import FoundationEssentials
import Glibc
import Testing

/// A site in one sealed file: whole, or an error that says why not.
@Suite struct ArchiveTests {
  private let directory = TemporaryDirectory()
  private let files = ["audit.head", "audit.key", "seal.key", "backups/edge/one.db", "nowhere"]
  private let passphrase = Secret("correct horse")
  private var file: String { directory.path + "/site.backup" }

  /// A site with a secret and a file longer than a block, and its backup.
  private func make() throws -> SQLiteStore {
    let path = directory.path + "/site"
    let store = try SQLiteStore.open(directory: path, create: true)
    try store.write(epoch: nil) { writer in
      for number in 0..<100 { try writer.put(cluster("c\(number)"), expecting: 0) }
      try writer.setSecret("s", Secret("value"), expiresAt: nil)
      try writer.append(audit("create"))
    }
    try FileManager.default.createDirectory(atPath: path + "/backups/edge", withIntermediateDirectories: true)
    overwrite(path + "/backups/edge/one.db", (0..<200_000).map { UInt8(truncatingIfNeeded: $0 / 7) })
    try SiteArchive.pack(store, files, into: file, .passphrase(passphrase, .least), at: noon)
    return store
  }

  /// The code of the error, after which nothing of use may be left; nil where all was well.
  private func unpack(_ passphrase: Secret? = nil) throws -> String? {
    let folder = directory.path + "/out"
    TemporaryDirectory.remove(folder)
    mkdir(folder, 0o700)
    return failure { _ = try SiteArchive.unpack(file, passphrase: passphrase ?? self.passphrase, into: folder) }?.code
  }

  @Test func `what comes out is the site as it went in, its owner's alone`() throws {
    let store = try make()
    #expect(mode(file) == 0o600)
    #expect(try FileManager.default.contentsOfDirectory(atPath: directory.path).sorted() == ["site", "site.backup"])
    #expect(!(try FileManager.default.contentsOfDirectory(atPath: store.path)).contains("state.db.copy"))
    #expect(try unpack() == nil)
    let copy = try SQLiteStore.open(directory: directory.path + "/out", create: false)
    #expect(try Picture(copy) == Picture(store))
    #expect(try copy.read { try $0.secret("s") }?.withBytes { $0 } == Array("value".utf8))
    #expect(try copy.verifyAudit().isIntact)
    #expect(contents(copy.path + "/backups/edge/one.db") == contents(store.path + "/backups/edge/one.db"))
    for file in ["seal.key", "state.db", "backups/edge/one.db"] { #expect(mode("\(copy.path)/\(file)") == 0o600) }
  }

  @Test func `another passphrase, another format and what is no backup are named`() throws {
    _ = try make()
    #expect(try unpack(Secret("wrong horse")) == "WrongPassphrase")
    var bytes = contents(file)
    bytes[8] = 3
    overwrite(file, bytes)
    #expect(try unpack() == "NewerBackup")
    overwrite(file, Array("SQLite format 3".utf8))
    #expect(try unpack() == "NoBackup")
  }

  @Test func `a file that was cut or changed anywhere does not open`() throws {
    _ = try make()
    let good = contents(file)
    let places = [80, 100, 65_700, good.count / 2, good.count - 1]
    for place in places {
      overwrite(file, Array(good[..<place]))
      #expect(try unpack() != nil, "cut at \(place)")
      var bytes = good
      bytes[place] ^= 1
      overwrite(file, bytes)
      #expect(try unpack() != nil, "changed at \(place)")
    }
    // Between two blocks each of which is whole.
    overwrite(file, Array(good[..<(80 + 65_536 + 17)]))
    #expect(try unpack() == "BackupDamaged")
    overwrite(file, good + [0])
    #expect(try unpack() == "BackupDamaged")
    overwrite(file, good)
    #expect(try unpack() == nil)
  }

  @Test(.enabled(if: PrivateMounts.permitted, "needs the right to mount (CAP_SYS_ADMIN)"))
  func `a disk that is full while a backup is written or unpacked is named, and the older backup stays`() throws {
    let store = try make()
    let (good, small) = (contents(file), directory.path + "/small")
    mkdir(small, 0o700)
    let found = Findings<[String?]>([])
    let (file, files, passphrase) = (file, files, passphrase)
    PrivateMounts.run {
      PrivateMounts.mountMemory(at: small, size: "64k")
      overwrite(small + "/b", [1, 2, 3])
      let packing = failure {
        try SiteArchive.pack(store, files, into: small + "/b", .passphrase(passphrase, .least), at: noon)
      }
      let left = try? FileManager.default.contentsOfDirectory(atPath: small)
      let unpacking = failure { _ = try SiteArchive.unpack(file, passphrase: passphrase, into: small) }
      found.set([packing?.code, left?.joined(separator: " "), "\(contents(small + "/b").count)", unpacking?.code])
    }
    #expect(found.value == ["DiskFull", "b", "3", "DiskFull"])
    #expect(contents(file) == good)
  }
}
