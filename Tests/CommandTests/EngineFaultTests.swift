import EaselModel
import EaselProcess
import EaselRuntime
import EaselSite
import EaselSiteAPI
import EaselStore
import FoundationEssentials
import Glibc
import Synchronization
import Testing

/// A store that fails as a full disk does, keeps from its reader that something was written, or takes longer to read than a lease is good
/// for without being renewed.
private final class FaultyStore: SiteStore {
  private let base: SQLiteStore
  /// Writes that succeed, and those after them that do not.
  private let writes: Mutex<(good: Int, full: Int)>
  private let frozen = Mutex<Int64?>(nil)
  /// Reads until one is slow; nil for none.
  private let readsUntilSlow: Mutex<Int?>

  init(_ base: SQLiteStore, good: Int = .max, full: Int = 0, slowRead: Int? = nil) {
    self.base = base
    readsUntilSlow = Mutex(slowRead)
    writes = Mutex((good, full))
  }

  func freeze() throws {
    let version = try base.latestVersion()
    frozen.withLock { $0 = version }
  }

  func read<T>(_ body: (any StoreReader) throws -> T) throws -> T {
    let isSlow = readsUntilSlow.withLock { left in
      left = left.map { $0 - 1 }
      return left == 0
    }
    if isSlow { try waitForRenewal() }
    return try base.read(body)
  }

  private func waitForRenewal() throws {
    let start = try base.read { try $0.lease() }
    for _ in 0..<20_000 where try base.read({ try $0.lease() }).expiresAt == start.expiresAt {
      Wakeup().wait(milliseconds: 1)
    }
    if try base.read({ try $0.lease() }).expiresAt == start.expiresAt {
      throw EaselError(.failed, reported: "LeaseNotRenewed", "nobody renewed the lease while the site was read")
    }
  }

  func latestVersion() throws -> Int64 { try frozen.withLock { $0 } ?? base.latestVersion() }

  func write<T>(epoch: Int64?, _ body: (any StoreWriter) throws -> T) throws -> T {
    let isFull = writes.withLock { left in
      if left.good > 0 {
        left.good -= 1
        return false
      }
      left.full -= 1
      return left.full >= 0
    }
    if isFull { throw EaselError(.failed, reported: "DiskFull", "writing the state: the disk or quota is full") }
    return try base.write(epoch: epoch, body)
  }
}

/// What the engine does when its site fails it. It runs in the test, so that the test can act between two of its turns.
@Suite struct EngineFaultTests {
  private let directory: StateDirectory
  private let store: SQLiteStore
  private let gate: LocalSite
  private let folder: TestSite

  init() throws {
    folder = try TestSite()
    directory = StateDirectory(given: folder.path)
    store = try SiteFounding.found(
      in: directory, name: "site", simulation: Site.Simulation(), contentDirectory: nil, as: Actor(name: "alice"))
    gate = LocalSite(directory: directory, store: store, starter: nil)
    try submit(
      (1...3).map { number in
        let host = Host.simulated(number)
        return .addHost(name: host.name, spec: host.spec, labels: [:])
      })
  }

  private func submit(_ intents: [Intent]) throws { _ = try gate.submit(intents, as: Actor(name: "alice")) }

  private func engine(on store: (any SiteStore)? = nil) -> EngineProcess {
    var options = EngineOptions()
    options.untilIdle = true
    return EngineProcess(
      directory: directory, store: store ?? self.store, options: options, log: EngineLog(path: directory.engineLog))
  }

  private var log: String {
    String(decoding: FileManager.default.contents(atPath: directory.engineLog) ?? Data(), as: UTF8.self)
  }

  private func createCluster() throws {
    let spec = Cluster.Spec(
      profile: Cluster.ProfileReference(name: "kubeadm", version: "1.0.0"),
      kubernetesVersion: KubernetesVersion(major: 1, minor: 31, patch: 4))
    try submit([.createCluster(name: "edge", spec: spec, labels: [:])])
  }

  @Test func `a full disk is waited for, said, and what was under way goes on when there is space`() throws {
    try engine(on: FaultyStore(store, good: 4, full: 3)).run { false }
    #expect(try gate.snapshot().operations.map(\.status.phase) == [.succeeded, .succeeded, .succeeded])
    #expect(log.contains("waiting for disk space") && log.contains("continuing"), "\(log)")
    #expect(try store.verifyAudit().isIntact)
  }

  @Test func `an engine whose picture is not what is stored reads the site again instead of trying for ever`() throws {
    try engine().run { false }
    try createCluster()
    let faulty = FaultyStore(store)
    var (turns, isChanged) = (0, false)
    try engine(on: faulty).run {
      turns += 1
      if !isChanged, var cluster = try? store.read({ try $0.record(.cluster, name: "edge") })?.as(Cluster.self),
        cluster.status.phase == .provisioning
      {
        cluster.metadata.labels["seen"] = "late"
        isChanged =
          (try? (faulty.freeze(), store.write(epoch: nil) { try $0.put(cluster, expecting: nil) })) != nil
      }
      return turns > 20_000
    }
    let cluster = try #require(try gate.snapshot().clusters.first)
    #expect(isChanged && cluster.status.phase == .running && cluster.metadata.labels["seen"] == "late")
    #expect(log.contains("reloading the site"))
  }

  @Test func `a lease is renewed while the site is loaded, however long that takes`() throws {
    // Read before it: the lease, the site's own object and the simulated world.
    try engine(on: FaultyStore(store, slowRead: 4)).run { false }
    #expect(try gate.snapshot().operations.map(\.status.phase) == [.succeeded, .succeeded, .succeeded])
  }

  @Test func `an engine whose state directory is replaced ends and says so`() throws {
    var turns = 0
    let (path, old) = (directory.path, directory.path + ".old")
    #expect {
      try engine().run {
        turns += 1
        if turns == 3 {
          rename(path, old)
          try? FileManager.default.copyItem(atPath: old, toPath: path)
        }
        return turns > 20_000
      }
    } throws: { ($0 as? EaselError)?.code == "SiteReplaced" }
  }

  @Test func `operations beyond what the site keeps go with their tasks and logs, and the audit log stays`() throws {
    try engine().run { false }
    for _ in 1...4 {
      try submit([.host(.reboot, names: ["host1"])])
      try engine().run { false }
    }
    let first = try #require(
      try store.read { try $0.records(.task, scope: nil) }.first { $0.name.hasPrefix("add-host1-1/") })
    let file = "\(directory.taskLogs)/\(first.name.replacing("/", with: ",")).log"
    mkdir(directory.taskLogs, 0o700)
    try Data("line\n".utf8).write(to: URL(filePath: file))
    let audit = try store.verifyAudit().records
    try submit([.setHistory(operations: 0, days: 0)])
    try engine().run { false }
    #expect(
      try gate.snapshot().operations.map(\.name)
        == ["add-host2-1", "add-host3-1", "reboot-host1-3", "reboot-host1-4", "reboot-host1-5"])
    #expect(try store.read { try $0.records(.task, scope: nil) }.allSatisfy { !$0.name.hasPrefix("add-host1-1/") })
    #expect(access(file, F_OK) != 0)
    #expect(try store.verifyAudit() == AuditVerification(records: audit + 1, findings: []))
  }
}
