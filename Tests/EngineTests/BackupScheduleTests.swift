import EaselEngine
import EaselModel
import EaselSimulation
import Testing

/// Backups that nobody asks for.
@Suite struct BackupScheduleTests {
  private func backups(_ scene: Scene) throws -> [Backup] { try scene.site.store.read { try $0.objects(Backup.self) } }

  /// Lets time go on, and an engine look at the site as it is then.
  private func wait(hours: Double, _ scene: Scene) throws {
    scene.site.advance(to: scene.site.now.adding(seconds: hours * 3600))
    try scene.site.replaceLeader()
    try scene.site.settle(seconds: 300)
  }

  @Test func `a cluster is backed up once a day`() throws {
    let scene = try Scene(hosts: 1)
    try scene.create(1, 0)
    try wait(hours: 20, scene)
    #expect(try backups(scene).isEmpty)
    try wait(hours: 5, scene)
    #expect(try backups(scene).map(\.spec.cluster) == ["edge"])
    #expect(try scene.cluster().status.conditions["BackedUp"]?.status == .yes)
    try wait(hours: 20, scene)
    #expect(try backups(scene).count == 1)
    try wait(hours: 5, scene)
    #expect(try backups(scene).count == 2)
    let tasks = try scene.site.snapshot().tasks.filter { $0.spec.reconciler != nil }
    #expect(tasks.count == 1, "only the last task is kept")
    #expect(scene.site.violations.isEmpty, "\(scene.site.violations)")
    try scene.run(.deleteCluster(name: "edge"))
    #expect(try scene.site.snapshot().tasks.allSatisfy { $0.spec.reconciler == nil } && backups(scene).count == 2)
  }

  @Test func `an upgrade to another minor version is followed by a backup, and a requested one waits for it`() throws {
    let scene = try Scene(hosts: 1)
    try scene.create(1, 0)
    let name = try #require(
      try scene.site.submit(scene.change { $0.kubernetesVersion = KubernetesVersion(major: 1, minor: 32, patch: 1) })
        .operation
    ).name
    #expect(try scene.runUntil { try scene.site.snapshot().tasks.contains { $0.spec.reconciler != nil } })
    #expect(try scene.operation(name).status.phase == .succeeded)
    let requested = try scene.run(.run(.backupCluster, cluster: "edge"))
    let tasks = try scene.site.snapshot().tasks
    let end = try #require(tasks.first { $0.spec.reconciler != nil }?.status.finishedAt)
    #expect(tasks.filter { $0.spec.operation?.uid == requested.uid }.map { $0.metadata.createdAt > end } == [true])
    #expect(try backups(scene).compactMap(\.spec.kubernetesVersion?.minor).sorted() == [31, 32, 32])
  }

  @Test func `the interval is the site's, and 0 means never`() throws {
    let scene = try Scene(hosts: 1)
    try scene.create(1, 0)
    try scene.site.submit(.setBackupInterval(hours: 0))
    try wait(hours: 100, scene)
    #expect(try backups(scene).isEmpty)
    try scene.site.submit(.setBackupInterval(hours: 2))
    try wait(hours: 1, scene)
    #expect(try backups(scene).count == 1)
    #expect(throws: EaselError.self) { try scene.site.submit(.setBackupInterval(hours: -1)) }
  }

  @Test func `nothing is backed up while an operation is open`() throws {
    let scene = try Scene(hosts: 3)
    try scene.create(1, 1)
    // It waits for a host that is not there.
    let operation = try scene.run(scene.change { $0.pools[0].replicas = 5 })
    #expect(operation.status.phase == .blocked)
    try wait(hours: 30, scene)
    #expect(try backups(scene).isEmpty)
    try scene.run(.abort(operation: operation.name))
    try wait(hours: 1, scene)
    #expect(try backups(scene).count == 1)
  }

  @Test func `a backup that fails is told, and tried again an hour later`() throws {
    let scene = try Scene(hosts: 1)
    try scene.create(1, 0)
    scene.site.advance(to: scene.site.now.adding(seconds: 25 * 3600))
    try scene.site.replaceLeader()
    var task: DurableTask?
    _ = try scene.runUntil {
      task = try scene.site.snapshot().tasks.first { $0.spec.reconciler != nil }
      return task != nil
    }
    let first = try #require(task).uid
    var status = DurableTask.Status(state: .failed)
    status.finishedAt = scene.site.now
    status.failure = DurableTask.Failure(code: "DiskFull", message: "no space left", retryable: false)
    let seen = Observation(
      object: first, source: "test", sequence: 1, observedAt: scene.site.now, value: .task(status))
    scene.site.overhear([seen], now: scene.site.now)
    try scene.site.settle(seconds: 300)
    let failed = try #require(try scene.cluster().status.conditions["BackedUp"])
    #expect(failed.status == .no && failed.message.contains("there is none"), "\(failed)")
    try wait(hours: 0.5, scene)
    #expect(try scene.site.snapshot().tasks.first { $0.spec.reconciler != nil }?.uid == first)
    try wait(hours: 1, scene)
    #expect(try backups(scene).count == 1)
    #expect(try scene.cluster().status.conditions["BackedUp"]?.status == .yes)
  }
}
