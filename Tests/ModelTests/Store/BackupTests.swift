import EaselModel
import EaselStore
import FoundationEssentials
import Testing

/// Backups of clusters: what stays of them, and who can read them.
@Suite struct BackupTests {
  private func backup(_ cluster: String, day: Int) -> Backup {
    let taken = noon.adding(seconds: 86_400 * Double(day))
    return Backup(
      metadata: Metadata(name: "\(day)-\(cluster)", uid: UID("\(day)-\(cluster)"), createdAt: taken),
      spec: .init(cluster: cluster, takenAt: taken), status: .init(sizeBytes: 1))
  }

  @Test func `ten of each cluster stay, old ones go, and the newest never does`() {
    let now = noon.adding(seconds: 86_400 * 20)
    func outdated(_ backups: [Backup], days: Int) -> [String] {
      Backup.outdated(backups, Site.History(days: days), at: now).map(\.name).sorted()
    }
    let many = (1...12).map { backup("busy", day: $0) } + [backup("calm", day: 0)]
    #expect(outdated(many, days: 180) == ["1-busy", "2-busy"])
    #expect(outdated([backup("busy", day: 1), backup("busy", day: 19), backup("calm", day: 0)], days: 5) == ["1-busy"])
  }

  @Test func `backups that were taken without a quorum displace only one another`() {
    let doubtful = (2...13).map { day in
      var backup = backup("edge", day: day)
      backup.status.verified = false
      return backup
    }
    let now = noon.adding(seconds: 86_400 * 14)
    let outdated = Backup.outdated([backup("edge", day: 0)] + doubtful, Site.History(days: 13), at: now)
    #expect(outdated.map(\.name).sorted() == ["2-edge", "3-edge"])
  }

  @Test func `a sealed copy opens with the key of its site alone`() throws {
    let (site, other) = (TemporaryDirectory(), TemporaryDirectory())
    for directory in [site, other] { _ = try SQLiteStore.open(directory: directory.path, create: true) }
    let path = "\(site.path)/etcd.db"
    let bytes = [UInt8]((0..<200_000).map { UInt8(truncatingIfNeeded: $0 * 7) })
    try Data(bytes).write(to: URL(filePath: path))
    try SealedCopy.seal(path, in: site.path)
    #expect(!FileManager.default.fileExists(atPath: path))
    var opened: [UInt8] = []
    try SealedCopy.open("\(path).sealed", in: site.path) { opened += $0 }
    #expect(opened == bytes)
    #expect(throws: EaselError.self) { try SealedCopy.open("\(path).sealed", in: other.path) { _ in } }
  }
}
