import EaselHostPlan
import EaselModel
import EaselSimulation
import EaselStore
import FoundationEssentials
import Testing

@testable import EaselRuntime

/// What the site checks in the files of a backup. The snapshots are made up; `make disaster-test` reads real ones.
@Suite struct BackupReadingTests {
  private static func snapshot(_ versions: [String], padding: Int = 5000) -> [UInt8] {
    let database = versions.flatMap {
      [UInt8](repeating: 67, count: padding)
        + Array("\nkind: ClusterConfiguration\nkubernetesVersion: \($0)\nnetworking:".utf8)
    }
    var hash = SHA256()
    hash.update(database[...])
    return database + hash.finish()
  }

  /// With the fields that f52f45e stored: no cluster UID and no version.
  private func refusal(_ database: [UInt8], authority: String = "our CA", edit: (String) throws -> Void = { _ in })
    async throws -> String?
  {
    let site = try await TestSite.simulated(hosts: 1)
    try await site.output(of: "create cluster edge --version v1.33.4 --yes --wait")
    let folder = BackupFolder(directory: StateDirectory(given: site.path))
    try FileManager.default.createDirectory(atPath: "\(folder.folder)/old", withIntermediateDirectories: true)
    for (name, bytes) in [("etcd.db", database), ("pki.tar", Array("pki/ca.crt \(authority)".utf8))] {
      try Data(bytes).write(to: URL(filePath: "\(folder.folder)/old/\(name)"))
      try SealedCopy.seal("\(folder.folder)/old/\(name)", in: site.path)
    }
    try edit("\(folder.folder)/old/etcd.db.sealed")
    let snapshot = try SimulatedSite.snapshot(of: SQLiteStore.openToRead(directory: site.path), now: .wallClock())
    let cluster = try #require(snapshot.clusters.first)
    let backup = Backup(
      metadata: Metadata(name: "old", uid: "b", createdAt: .never), spec: .init(cluster: "edge", takenAt: .never))
    do {
      let kubeconfig = Secret("certificate-authority-data: \(Data("our CA".utf8).base64EncodedString())\n")
      try folder.verify(backup, for: cluster, kubeconfig: kubeconfig, in: snapshot)
    } catch let error as EaselError {
      return error.code
    }
    let files = try folder.write("old", to: "\(site.path)/export")
    #expect(try Array(Data(contentsOf: URL(filePath: "\(site.path)/export/etcd.db"))) == database && files.count == 2)
    #expect(throws: EaselError.self, "nothing is overwritten") { try folder.write("old", to: "\(site.path)/export") }
    #expect(try FileManager.default.contentsOfDirectory(atPath: "\(site.path)/export").count == 2)
    return nil
  }

  @Test func `a backup without a recorded version is accepted by its contents, and exported`() async throws {
    #expect(try await refusal(Self.snapshot(["v1.32.1", "v1.33.2"])) == nil)
  }

  @Test func `another version, another cluster's keys and damage are refused`() async throws {
    let good = Self.snapshot(["v1.33.4"])
    #expect(try await refusal(Self.snapshot(["v1.32.1"])) == "BackupVersionDiffers")
    #expect(try await refusal(good, authority: "their CA") == "BackupOfAnotherCluster")
    #expect(try await refusal(Array(good.dropFirst())) == "BackupDamaged")
    #expect(try await refusal(good) { try FileManager.default.removeItem(atPath: $0) } == "BackupDamaged")
    #expect(
      try await refusal(good) { try Data(contentsOf: URL(filePath: $0)).dropLast(9).write(to: URL(filePath: $0)) }
        == "BackupDamaged")
  }

  @Test(arguments: 1...20 as ClosedRange<UInt64>)
  func `the scanner's result does not depend on the size of the pieces`(seed: UInt64) {
    var random = RandomSource(seed: seed, for: "pieces")
    var bytes = Self.snapshot(["v1.34.3", "v1.33.4"], padding: random.below(600))
    let isDamaged = seed.isMultiple(of: 2)
    if isDamaged { bytes[bytes.count - 1 - random.below(40)] ^= 1 }
    var (scanner, rest) = (SnapshotScanner(), bytes[...])
    while !rest.isEmpty {
      let count = 1 + random.below(200)
      scanner.add(rest.prefix(count))
      rest = rest.dropFirst(count)
    }
    #expect(scanner.hasValidChecksum == !isDamaged && scanner.kubernetesVersion == KubernetesVersion("v1.34.3"))
  }
}
