import EaselEngine
import EaselModel
import EaselPlans
import EaselSimulation
import Testing

/// Backups, restores and moves of volumes, on simulated hosts whose volumes have a size and no data.
@Suite struct VolumeTests {
  private let backup = Intent.run(.backupCluster, cluster: "edge")

  /// One control plane on h1, and a worker on h2 with the volumes shop/db, shop/cache, which opts out, and one of Longhorn.
  private func shop(node: String = "h2", includesVolumes: Bool = true) throws -> Scene {
    let scene = try Scene(hosts: 3)
    if includesVolumes { try scene.configure(["backup-volumes": "on", "backup-to": "/mnt/copies"]) }
    try scene.create(1, 1)
    var database = ObservedVolume(name: "pv-db", claim: "shop/db", node: node, path: "/srv/db")
    database.usedBytes = 3 << 30
    database.createdAt = scene.site.now
    var cache = ObservedVolume(name: "pv-cache", claim: "shop/cache", node: node, path: "/srv/cache")
    cache.mode = .skip
    var replicated = ObservedVolume()
    (replicated.name, replicated.claim, replicated.uncovered) = ("pv-far", "shop/far", "driver.longhorn.io")
    try edit(scene) { $0.volumes = [database, cache, replicated] }
    return scene
  }

  private func edit(_ scene: Scene, _ change: (inout SimulatedCluster) -> Void) throws {
    scene.site.world.edit(cluster: try scene.cluster().uid, change)
    try scene.site.settle(seconds: 120)
  }

  private func copies(_ scene: Scene) throws -> [VolumeBackup] {
    try scene.site.store.read { try $0.objects(VolumeBackup.self) }
  }

  private func counts(_ scene: Scene) throws -> [String] {
    let site = try scene.site.snapshot()
    return site.objects[Backup.self].compactMap(site.volumeCount).map(\.text).sorted()
  }

  private func node(_ scene: Scene) throws -> String? { try scene.cluster().volumes.first { $0.name == "pv-db" }?.node }

  private func worker(_ scene: Scene) throws -> String {
    try #require(scene.machines().first { !$0.isControlPlane }).name
  }

  /// - Returns: the sentences of its plan.
  private func succeed(_ intent: Intent, _ scene: Scene) throws -> String {
    let operation = try scene.run(intent)
    #expect(operation.status.phase == .succeeded, "\(scene.site.transcript.suffix(20).joined(separator: "\n"))")
    try scene.site.settle(seconds: 120)
    #expect(scene.site.violations == [])
    return (operation.spec.repair?.consequences ?? []).joined(separator: "\n")
  }

  @Test func `a backup has the local volumes that have not opted out, and so has the schedule`() throws {
    let scene = try shop()
    _ = try succeed(backup, scene)
    let etcd = try scene.site.store.read { try $0.objects(Backup.self) }
    #expect(try copies(scene).map { [$0.spec.claim, $0.spec.backup] } == [["shop/db", etcd.first?.name]])
    scene.site.advance(to: scene.site.now.adding(seconds: 25 * 3600))
    try scene.site.replaceLeader()
    try scene.site.settle(seconds: 600)
    #expect(try Set(copies(scene).map(\.spec.backup)).count == 2)
  }

  @Test func `the targets are tested and cleaned up although the last volume cannot be saved`() throws {
    let scene = try shop(node: "h1")
    try edit(scene) { $0.volumes?.append(ObservedVolume(name: "pv-z", claim: "shop/z", node: "h2", path: "/srv/z")) }
    try scene.kill("h2")
    let operation = try scene.run(backup)
    let saves = try scene.site.snapshot().tasks.of(operation.uid).compactMap { $0.input as? SaveVolumeInput }
    #expect(saves.map(\.cleansUp) == [true])
  }

  @Test func `a restore says that it replaces the folder of a claim that the cluster has lost`() throws {
    let scene = try shop()
    _ = try succeed(backup, scene)
    try edit(scene) { $0.volumes?.removeFirst() }
    let plan = try succeed(.run(.restoreCluster, cluster: "edge", arguments: ["keep-volumes": "true"]), scene)
    #expect(plan.contains("if the folder of shop/db still exists, it is replaced"), "\(plan)")
  }

  @Test func `a restore names the copy of a volume that its own backup lacks`() throws {
    let scene = try shop()
    _ = try succeed(backup, scene)
    try edit(scene) { $0.targetError = "it is full" }
    _ = try scene.run(backup)
    let plan = try succeed(.run(.restoreCluster, cluster: "edge"), scene)
    #expect(plan.contains("shop/db keeps its present data") && plan.contains("easel restore volume edge/shop/db"))
  }

  @Test func `a volume is restored while an upgrade waits, which then still succeeds`() throws {
    let scene = try shop()
    _ = try succeed(backup, scene)
    let next = try #require(KubernetesVersion("v1.32.1"))
    let held = try scene.run(scene.change { $0.kubernetesVersion = next }.at(.approval))
    _ = try succeed(.run(.restoreVolume, cluster: "edge", machine: "edge/shop/db"), scene)
    #expect(try scene.cluster().status.kubernetesVersion?.minor == 31)
    _ = try succeed(.approve(operation: held.name), scene)
    #expect(try scene.cluster().status.kubernetesVersion == next)
  }

  @Test func `a volume that is not saved fails the backup, until the next one saves it`() throws {
    let scene = try shop()
    try edit(scene) { $0.targetError = "it is full" }
    let failed = try scene.run(backup)
    #expect(failed.status.phase == .failed)
    #expect(failed.status.steps.last?.items.map(\.message) == ["NOT SAVED"])
    let finding = try #require(scene.diagnosis().findings.first)
    #expect(finding.cause == .volumeNotSaved && finding.evidence == ["it is full", "it has no backup"])
    try edit(scene) { $0.targetError = nil }
    _ = try succeed(backup, scene)
    #expect(try scene.diagnosis().findings.map(\.summary) == [])
    #expect(try counts(scene) == ["0/1", "1/1"])

    var cluster = try scene.cluster()
    cluster.status.observed?.volumes = nil
    try scene.site.store.write(epoch: nil) { try $0.put(cluster, expecting: nil) }
    #expect(try counts(scene) == ["0/1", "1/1"])
  }

  /// What can happen to the volume shop/db after a backup.
  enum Fate: CaseIterable {
    case deleted, released, replaced, optedOut

    func apply(to cluster: inout SimulatedCluster, at time: Timestamp) {
      switch self {
      case .deleted: cluster.volumes?.removeFirst()
      case .released: cluster.volumes?[0].claim = nil
      case .replaced:
        cluster.volumes?[0] = ObservedVolume(name: "pv-later", claim: "shop/db", node: "h2", path: "/srv/later")
        cluster.volumes?[0].createdAt = time
      case .optedOut: cluster.volumes?[0].mode = .skip
      }
    }
  }

  @Test(arguments: Fate.allCases)
  func `a backup that lacks a volume says so, whatever has become of that volume`(fate: Fate) throws {
    let scene = try shop()
    _ = try succeed(backup, scene)
    try edit(scene) { $0.targetError = "it is full" }
    _ = try scene.run(backup)
    try edit(scene) { $0.targetError = nil }
    let now = scene.site.now
    try edit(scene) { fate.apply(to: &$0, at: now) }
    #expect(try counts(scene) == ["0/1", "1/1"])
    let plan = try succeed(.run(.restoreCluster, cluster: "edge"), scene)
    let warning = plan.split(separator: "\n").first { $0.hasPrefix("volume shop/db") && $0.contains("has no copy") }
    #expect(warning?.hasSuffix("easel restore volume edge/shop/db") == true, "\(plan)")
  }

  @Test(arguments: Fate.allCases)
  func `a restore returns a volume that its backup has, whatever has become of that volume`(fate: Fate) throws {
    let scene = try shop()
    _ = try succeed(backup, scene)
    let now = scene.site.now
    try edit(scene) { fate.apply(to: &$0, at: now) }
    let plan = try succeed(.run(.restoreCluster, cluster: "edge"), scene)
    #expect(plan.contains("volume shop/db (3 GiB) returns on h2 to its backup"), "\(plan)")
  }

  @Test(arguments: [false, true])
  func `damage at a target counts for the volumes that were saved before it was found`(hasOtherTarget: Bool) throws {
    let scene = try shop()
    _ = try succeed(backup, scene)
    var (cluster, result) = (try scene.cluster(), SaveVolumeResult())
    (result.damage, result.affectsOthers) = ("the stick had damage", true)
    result.backup = hasOtherTarget ? try copies(scene).first : nil
    cluster.noteAttempt(toSave: "pv-cache", result, at: scene.site.now)
    let earlier = try #require(cluster.status.volumeRecord?.attempts["pv-db"])
    #expect(earlier.error == "the stick had damage" && earlier.hasFailed != hasOtherTarget)
  }

  @Test func `a backup is at its targets only with a later copy of the site at each of them`() throws {
    let scene = try shop()
    let operation = try scene.run(backup)
    let end = try #require(operation.status.finishedAt)
    var snapshot = try scene.site.snapshot()
    snapshot.site.spec.simulation = nil
    try #require(SiteSetting.all.first { $0.name == "backup-to" }).set(&snapshot.site.spec, ["/mnt/copies", "stick:B"])
    func progress(stickAt seconds: Double, error: String? = nil) -> CopyProgress? {
      var (folder, stick) = (Site.Copy(), Site.Copy())
      folder.copiedAt = end
      (stick.attemptedAt, stick.error) = (end.adding(seconds: seconds), error)
      stick.copiedAt = error == nil ? stick.attemptedAt : .zero
      snapshot.site.status.copies = ["/mnt/copies": folder, "stick:B": stick]
      return CopyProgress(after: operation, in: snapshot)
    }
    #expect(progress(stickAt: -1) == .pending)
    #expect(progress(stickAt: -1, error: "it is full") == .pending)
    #expect(progress(stickAt: 1, error: "it is full") == .failed(target: "stick:B", error: "it is full"))
    #expect(progress(stickAt: 1) == .copied)
  }

  @Test func `targets that have been replaced are reported until they have the volumes`() throws {
    let scene = try shop()
    _ = try succeed(backup, scene)
    var snapshot = try scene.site.snapshot()
    snapshot.site.spec.simulation = nil
    func isReported(withBackupAt target: String) throws -> Bool {
      var copy = try #require(copies(scene).first)
      copy.status.targets = [target]
      snapshot.objects.put(Record(copy))
      return try Diagnosis(of: scene.cluster(), in: snapshot).findings.contains {
        $0.summary.contains("present targets")
      }
    }
    #expect(try isReported(withBackupAt: "/mnt/old") && !isReported(withBackupAt: "/mnt/copies"))
  }

  @Test func `a folder is one target however it is written`() throws {
    let site = try shop().site.snapshot().site
    var spec = site.spec
    spec.backupTargets = ["/mnt/a", "/mnt/a/", "/mnt//a", "/mnt/./a", "/mnt/b", "stick:a"].compactMap(BackupTarget.init)
    #expect(site.stored(spec).backupTargets?.map(\.description) == ["/mnt/a", "/mnt/b", "stick:a"])
  }

  @Test func `a site from before volume backups leaves them out, and is offered them`() throws {
    let scene = try shop(includesVolumes: false)
    _ = try succeed(backup, scene)
    #expect(try copies(scene).isEmpty)
    #expect(try scene.diagnosis().findings.map(\.summary) == ["backups leave out the volumes"])
  }

  @Test(arguments: [false, true]) func `a replaced machine takes its volumes along`(isDead: Bool) throws {
    let scene = try shop()
    _ = try succeed(backup, scene)
    if isDead { try scene.kill("h2") }
    let plan = try succeed(.run(.replaceMachine, cluster: "edge", machine: worker(scene)), scene)
    #expect(plan.contains(isDead ? "returns on h3 to its backup of" : "is copied to h3 with all its data"), "\(plan)")
    #expect(plan.contains("is lost, as it has no backup") == isDead, "\(plan)")
    #expect(try node(scene) == "h3")
  }

  @Test func `a living machine stays if its volume cannot be copied`() throws {
    let scene = try shop()
    let name = try worker(scene)
    try edit(scene) { $0.targetError = "it is full" }
    #expect(try scene.run(.run(.replaceMachine, cluster: "edge", machine: name)).status.phase == .stopped)
    #expect(try scene.machines().map(\.name).contains(name) && node(scene) == "h2")
  }

  @Test func `a restore brings the volumes of a lost control plane to its new host`() throws {
    let scene = try shop(node: "h1")
    _ = try succeed(backup, scene)
    try scene.kill("h1")
    let plan = try succeed(.run(.restoreCluster, cluster: "edge"), scene)
    #expect(plan.contains("volume shop/db (3 GiB) returns on h3"), "\(plan)")
    #expect(plan.contains("does not restore: shop/far (driver.longhorn.io)"), "\(plan)")
    #expect(try node(scene) == "h3")
  }

  enum Obstacle: CaseIterable { case none, keptVolumes, deadNode, skippedFetch }

  /// The backup of etcd has it on the node of its time.
  @Test(arguments: Obstacle.allCases)
  func `a restore ties each volume to its present node`(obstacle: Obstacle) throws {
    let scene = try shop()
    _ = try succeed(backup, scene)
    _ = try succeed(.run(.replaceMachine, cluster: "edge", machine: worker(scene)), scene)
    if obstacle == .deadNode { try scene.kill("h3") }
    if obstacle == .skippedFetch { try edit(scene) { $0.targetError = "it is gone" } }
    let flags = obstacle == .keptVolumes ? ["keep-volumes": "true"] : [:]
    var restore = try scene.run(.run(.restoreCluster, cluster: "edge", arguments: flags))
    if obstacle == .skippedFetch {
      try scene.site.submit(.skip(operation: restore.name, step: "fetch-volumes", item: "shop/db"))
      restore = try scene.site.run(restore.name)
    }
    let binding = try scene.site.snapshot().tasks.of(restore.uid).first { $0.spec.verb == .bindVolumes }
    let volumes = (binding?.input as? TransferInput)?.volumes ?? []
    #expect(volumes.map { "\($0.claim) \($0.host)" }.sorted() == ["shop/cache h3", "shop/db h3"])
  }

  @Test func `a smaller pool keeps the machine with the volumes`() throws {
    let scene = try shop(node: "h3")
    _ = try succeed(scene.change { $0.pools[0].replicas = 2 }, scene)
    _ = try succeed(scene.change { $0.pools[0].replicas = 1 }, scene)
    #expect(try scene.machines().map(\.spec.nodeName).sorted() == ["h1", "h3"])
  }

  @Test func `an aborted restore says what it has replaced and stopped`() throws {
    let scene = try shop()
    _ = try succeed(backup, scene)
    let name = try #require(try scene.site.submit(.run(.restoreCluster, cluster: "edge")).operation).name
    func isPlacing() throws -> Bool { try scene.site.snapshot().tasks.contains { $0.spec.verb == .placeVolumes } }
    for _ in 0..<2000 where try !isPlacing() { try scene.site.settle(seconds: 0.5) }
    try scene.site.submit(.abort(operation: name))
    let message = try scene.site.run(name).status.message
    #expect(
      message.contains("data is already in shop/db") && message.contains("control planes are stopped"), "\(message)")
  }

  @Test(arguments: [false, true])
  func `an aborted restore says that volumes are tied to earlier nodes`(isOnNewHost: Bool) throws {
    let scene = try shop()
    _ = try succeed(backup, scene)
    if isOnNewHost { try scene.kill("h1") }
    let name = try #require(try scene.site.submit(.run(.restoreCluster, cluster: "edge")).operation).name
    func isRestored() throws -> Bool {
      try scene.site.snapshot().tasks.contains {
        [.rebuildEtcd, .initializeFromSnapshot].contains($0.spec.verb) && $0.status.state == .succeeded
      }
    }
    for _ in 0..<2000 where try !isRestored() { try scene.site.settle(seconds: 0.5) }
    try scene.site.submit(.abort(operation: name))
    let message = try scene.site.run(name).status.message
    #expect(message.contains("volumes are tied to the nodes that they had in the backup"), "\(message)")
  }

  @Test func `one volume is restored only if Easel covers it and has a backup of it`() throws {
    let scene = try shop()
    func restore(_ claim: String) -> Intent { .run(.restoreVolume, cluster: "edge", machine: "edge/\(claim)") }
    #expect(scene.refusal(restore("shop/db")) == "NoBackup")
    #expect(scene.refusal(restore("shop/far")) == "VolumeNotCovered")
    _ = try succeed(backup, scene)
    #expect(try succeed(restore("shop/db"), scene).contains("its present data is kept beside it"))
    try edit(scene) { $0.targetError = "it is gone" }
    let stopped = try scene.run(restore("shop/db"))
    try scene.site.submit(.skip(operation: stopped.name, step: "fetch-volumes", item: "shop/db"))
    try scene.site.settle(seconds: 120)
    #expect(try scene.site.snapshot().operations.first(stopped.uid)?.status.phase == .failed)
  }

  @Test(arguments: [Operation.Verb.restoreVolume, .replaceMachine])
  func `a backup that no target has is passed over`(verb: Operation.Verb) throws {
    let scene = try shop()
    for _ in 1...2 { _ = try succeed(backup, scene) }
    let sorted = try copies(scene).sorted { $0.spec.takenAt < $1.spec.takenAt }
    var newest = sorted[1]
    newest.status.missingAt = newest.status.targets
    try scene.site.store.write(epoch: nil) { try $0.put(newest, expecting: newest.metadata.resourceVersion) }
    if verb == .replaceMachine { try scene.kill("h2") }
    let operation = try scene.run(
      .run(verb, cluster: "edge", machine: verb == .restoreVolume ? "edge/shop/db" : worker(scene)))
    #expect(operation.spec.repair?.volumes?.compactMap(\.backup) == [sorted[0].name])
  }

  @Test func `the automation does not replace a dead machine that has a volume`() throws {
    let scene = try shop()
    let site = try UnattendedSite(scene, ["replace-after": "5"])
    try scene.kill("h2")
    try site.run(seconds: 3600)
    #expect(site.times(of: .replaceMachine) == [])
  }

  private func dailyBackups(days: Int) throws -> [VolumeBackup] {
    let cluster = ObjectReference(try shop().cluster())
    return (0..<days).flatMap { day in
      ["a", "b"].map { volume in
        let time = Scene.start.adding(seconds: Double(day) * 86_400)
        var spec = VolumeBackup.Spec(
          cluster: cluster, claim: "shop/\(volume)", volume: volume, node: "h2", path: "/srv", takenAt: time,
          mode: .running)
        spec.backup = "etcd-\(day)"
        let name = VolumeBackup.name(ofClaim: spec.claim, in: "edge", at: time)
        return VolumeBackup(metadata: Metadata(name: name, uid: UID(name), createdAt: time), spec: spec)
      }
    }
  }

  @Test func `backups that a target has lost displace none that it still has`() throws {
    var all = try dailyBackups(days: 12)
    let older = Set(all.prefix(6).map(\.name))
    for index in all.indices {
      all[index].status.targets = ["/mnt/nas"]
      _ = all[index].compare(with: ["/mnt/nas": older])
    }
    let now = Scene.start.adding(seconds: 12 * 86_400)
    let outdated = VolumeBackup.outdated(all, linked: [], volumes: ["a", "b"], Site.History(), at: now)
    #expect(outdated.map(\.spec.backup) == ["etcd-3", "etcd-3", "etcd-4", "etcd-4"])
  }

  @Test func `retention keeps the newest backups of each volume, and those that belong to one of etcd`() throws {
    let (all, now) = (try dailyBackups(days: 400), Scene.start.adding(seconds: 400 * 86_400))
    let outdated = VolumeBackup.outdated(all, linked: ["etcd-5"], volumes: ["a", "b"], Site.History(), at: now)
    for volume in ["a", "b"] {
      let kept = all.filter { $0.spec.volume == volume && !outdated.map(\.name).contains($0.name) }.map(\.spec.backup)
      #expect(kept.count <= 15 && Set(kept).isSuperset(of: [5, 393, 397, 398, 399].map { "etcd-\($0)" }), "\(kept)")
    }
  }
}
