import EaselEngine
import EaselHostPlan
import EaselModel
import EaselPlans
import EaselSimulation
import EaselStore
import FoundationEssentials
import Testing

@testable import EaselRuntime
@testable import EaselSite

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

  private func store(_ name: String, _ database: [UInt8], keys: [String: [UInt8]], in site: TestSite) throws {
    let directory = "\(site.path)/backups/\(name)"
    try TestKeys.write(keys, to: "\(site.parent)/\(name)")
    try Shell.sh(#"mkdir -p "$2"; tar -C "$1" -cf "$2/pki.tar" pki"#, "\(site.parent)/\(name)", directory)
    try Data(database).write(to: URL(filePath: "\(directory)/etcd.db"))
    for file in BackupFolder.files { try SealedCopy.seal("\(directory)/\(file)", in: site.path) }
  }

  /// With the fields that f52f45e stored: no cluster UID and no version.
  private func refusal(_ database: [UInt8], kubeconfig: String? = nil, edit: (String) throws -> Void = { _ in })
    async throws -> String?
  {
    let site = try await TestSite.simulated(hosts: 1)
    try await site.output(of: "create cluster edge --version v1.33.4 --yes --wait")
    let folder = BackupFolder(directory: StateDirectory(given: site.path))
    try store("old", database, keys: TestKeys.files.get(), in: site)
    try edit("\(folder.folder)/old/etcd.db.sealed")
    let snapshot = try SimulatedSite.snapshot(of: SQLiteStore.openToRead(directory: site.path), now: .wallClock())
    let cluster = try #require(snapshot.clusters.first)
    let backup = Backup(
      metadata: Metadata(name: "old", uid: "b", createdAt: .never), spec: .init(cluster: "edge", takenAt: .never))
    do {
      try folder.verify(backup, for: cluster, kubeconfig: Secret(kubeconfig ?? TestKeys.kubeconfig), in: snapshot)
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
    #expect(try await refusal(good, kubeconfig: "certificate-authority-data: b3RoZXI=") == "BackupOfAnotherCluster")
    #expect(try await refusal(Array(good.dropFirst())) == "BackupDamaged")
    #expect(try await refusal(good) { try FileManager.default.removeItem(atPath: $0) } == "BackupDamaged")
    #expect(
      try await refusal(good) { try Data(contentsOf: URL(filePath: $0)).dropLast(9).write(to: URL(filePath: $0)) }
        == "BackupDamaged")
  }

  @Test func `a file that cannot be read is not called damaged`() async throws {
    let code = try await refusal(Self.snapshot(["v1.33.4"])) { path in
      try FileManager.default.removeItem(atPath: path)
      try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: false)
    }
    #expect(code == "StoreFailed")
  }

  @Test(arguments: [true, false])
  func `a restore records the damage that it finds, and its dry run does not`(isDryRun: Bool) async throws {
    let site = try await TestSite.simulated(hosts: 1)
    try await site.output(of: "create cluster edge --version v1.33.4 --yes --wait")
    try await site.output(of: "backup cluster edge --wait")
    let store = try SQLiteStore.open(directory: site.path, create: false)
    var snapshot = try SimulatedSite.snapshot(of: store, now: .wallClock())
    let observedAt = try #require(snapshot.clusters.first?.status.observedAt)
    // A simulated backup has no files.
    (snapshot.site.spec.simulation, snapshot.now) = (nil, observedAt)
    let error = #expect(throws: EaselError.self) {
      try StateDirectory(given: site.path).verifyBackup(
        of: .run(.restoreCluster, cluster: "edge"), in: snapshot, store: store, isDryRun: isDryRun)
    }
    #expect(error?.code == "BackupDamaged")
    #expect(try store.read { try $0.objects(Backup.self) }.allSatisfy(\.isGood) == isDryRun)
  }

  @Test func `a new backup with a wrong key or another authority is deleted`() async throws {
    let site = try await TestSite.simulated(hosts: 1)
    let folder = BackupFolder(directory: StateDirectory(given: site.path))
    let good = try TestKeys.files.get()
    var (wrongKey, foreign) = (good, good)
    wrongKey["pki/sa.key"] = good["pki/ca.key"]
    (foreign["pki/ca.key"], foreign["pki/ca.crt"]) = (good["pki/etcd/ca.key"], good["pki/etcd/ca.crt"])
    let kubeconfig = Secret(try TestKeys.kubeconfig)
    for (name, keys) in ["good": good, "wrong-key": wrongKey, "foreign": foreign] {
      try store(name, Self.snapshot(["v1.33.4"]), keys: keys, in: site)
      #expect(((try? folder.accept(name, kubeconfig: kubeconfig)) != nil) == (name == "good"))
    }
    #expect(try FileManager.default.contentsOfDirectory(atPath: "\(site.path)/backups") == ["good"])
  }

  @Test
  func `an incomplete backup of an earlier release is not the default, and can be named while a host has the keys`()
    async throws
  {
    let site = try await TestSite.simulated(hosts: 2)
    try await site.output(of: "create cluster edge --version v1.33.4 --yes --wait")
    let good = try TestKeys.files.get()
    try store("good", Self.snapshot(["v1.33.4"]), keys: good, in: site)
    try store("keyless", Self.snapshot(["v1.33.4"]), keys: good.filter { $0.key != "pki/ca.key" }, in: site)
    try store("empty", Self.snapshot(["none"]), keys: good, in: site)
    func verify(_ names: [String], from: String? = nil) throws -> (backup: String?, warnings: [String]) {
      var snapshot = try SimulatedSite.snapshot(of: SQLiteStore.openToRead(directory: site.path), now: .wallClock())
      let observedAt = try #require(snapshot.clusters.first?.status.observedAt)
      (snapshot.site.spec.simulation, snapshot.now) = (nil, observedAt)
      for (index, name) in names.enumerated() {
        let time = observedAt.adding(seconds: Double(index))
        snapshot.objects[Backup.self].put(
          Backup(
            metadata: Metadata(name: name, uid: UID(name), createdAt: time), spec: .init(cluster: "edge", takenAt: time)
          ))
      }
      let (intent, warnings) = try StateDirectory(given: site.path).verifyBackup(
        of: .run(.restoreCluster, cluster: "edge", arguments: from.map { ["from": $0] } ?? [:]), in: snapshot,
        store: MemoryStore())
      guard case .run(_, _, _, let arguments) = intent else { return (nil, warnings) }
      return (arguments["from"], warnings)
    }
    func refusal(_ names: [String], from: String? = nil) -> String? {
      #expect(throws: EaselError.self) { try verify(names, from: from) }?.code
    }
    let chosen = try verify(["good", "keyless", "empty"])
    #expect(chosen.backup == "good" && chosen.warnings.count == 2)
    #expect(chosen.warnings.last?.hasSuffix("backup keyless is incomplete: pki/ca.key is missing") == true)
    #expect(try verify(["good", "keyless"], from: "keyless").backup == "keyless")
    #expect(refusal(["keyless"]) == "BackupIncomplete")
    #expect(refusal(["empty"], from: "empty") == "BackupIncomplete")
    try await site.output(of: "host power-off host1 --yes --wait")
    try await site.output(of: "diagnose edge")
    #expect(refusal(["keyless"], from: "keyless") == "BackupIncomplete")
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

  @Test func `a damaged backup stays marked, is not restored by default, and is followed by a new one`() async throws {
    let site = try await TestSite.simulated(hosts: 1)
    try await site.output(of: "create cluster edge --version v1.33.4 --yes --wait")
    for _ in 1...2 { try await site.output(of: "backup cluster edge --wait") }
    try await site.output(of: "site set --backup-every 0")
    let store = try SQLiteStore.open(directory: site.path, create: false)
    let backups = try store.read { try $0.objects(Backup.self) }.sorted(by: Backup.isPreferred)
    #expect(throws: EaselError.self) {
      try store.testing(backups[0], isComplete: true) {
        throw BackupFolder.damaged(backups[0].name, "bits have rotted")
      }
    }
    try await site.output(of: "engine --until-idle")
    #expect(try await site.output(of: "get backups -o wide").contains("damaged"))
    #expect(try await site.output(of: "diagnose edge").contains("the newest backup is damaged"))
    #expect(try await site.output(of: "restore cluster edge --dry-run").contains("\(backups[1].spec.takenAt)"))
    try await site.output(of: "site set --backup-every 24")
    try await site.output(of: "engine --until-idle")
    #expect(try store.read { try $0.objects(Backup.self) }.count == 3)
    #expect(try await site.output(of: "diagnose edge").contains("no problem found"))
  }
}
