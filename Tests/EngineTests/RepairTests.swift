import EaselEngine
import EaselModel
import EaselPlans
import EaselSimulation
import Testing

@Suite struct RepairTests {
  private let restore = Intent.run(.restoreCluster, cluster: "edge")
  private let recover = Intent.run(.recoverCluster, cluster: "edge")

  private func replace(_ machine: String, with host: String? = nil) -> Intent {
    .run(.replaceMachine, cluster: "edge", machine: machine, arguments: host.map { ["with": $0] } ?? [:])
  }

  private func backUp(_ scene: Scene, _ cluster: String = "edge") throws -> String {
    try scene.run(.run(.backupCluster, cluster: cluster))
    return try #require(try scene.site.snapshot().objects[Backup.self].max { $0.spec.takenAt < $1.spec.takenAt }).name
  }

  private func move(_ scene: Scene, _ names: String...) throws -> Intent {
    .changeAddresses(
      try Dictionary(
        uniqueKeysWithValues: names.map { name in
          var spec = try scene.host(name).spec
          spec.address += "0"
          return (name, spec)
        }))
  }

  @Test func `a live control plane leaves after its successor has joined`() throws {
    let scene = try Scene.running(3, free: 2)
    let tasks = try scene.tasks(of: scene.repair(replace("edge-cp-1", with: "h5"))).map {
      String($0.prefix { $0 != " " })
    }
    #expect(
      tasks.filter(["join", "drain", "remove-etcd-member", "reset"].contains) == [
        "join", "drain", "remove-etcd-member", "reset",
      ])
    #expect(try scene.machines().map(\.host?.name) == ["h2", "h3", "h5"] && scene.host("h1").canBeTaken)
  }

  @Test func `a dead control plane is not drained, and is stopped when it returns`() throws {
    let scene = try Scene.running(3, free: 1)
    try scene.kill("h1")
    let tasks = try scene.tasks(of: scene.repair(replace("edge-cp-1")))
    #expect(!tasks.contains { $0.hasPrefix("drain") || $0.hasSuffix(" h1") })
    try scene.revive("h1")
    #expect(try scene.host("h1").status.fence?.stoppedAt != nil && !scene.host("h1").canBeTaken)
    try scene.run(.host(.reset, names: ["h1"]))
    #expect(try scene.host("h1").canBeTaken && scene.host("h1").status.fence == nil)
  }

  @Test func `the only control plane is replaced on another host, but not on its own`() throws {
    #expect(try Scene.running(1).refusal(replace("edge-cp-1")) == "LastControlPlane")
    let scene = try Scene.running(1, 1, free: 1)
    #expect(scene.refusal(replace("edge-cp-1", with: "h2")) == "HostNotEligible")
    try scene.repair(replace("edge-cp-1"))
    #expect(try scene.machines().map(\.host?.name) == ["h3", "h2"])
  }

  @Test func `recovery starts from the survivor with the newest data`() throws {
    let scene = try Scene.running(5)
    #expect(scene.refusal(recover) == "HasQuorum")
    let uid = try scene.cluster().uid
    scene.site.world.edit(cluster: uid) { $0.members[3].lag = 40 }
    try scene.kill("h1", "h2", "h3")
    #expect(scene.refusal(replace("edge-cp-1")) == "QuorumLost")
    try scene.repair(recover)
    #expect(scene.site.world.clusters[uid]?.seed == "h5" && scene.site.world.clusters[uid]?.members.count == 2)
    try scene.revive("h1", "h2", "h3")
    #expect(try ["h1", "h2", "h3"].allSatisfy { try scene.host($0).status.fence?.stoppedAt != nil })
  }

  @Test func `recovery fills the control plane from free hosts`() throws {
    let scene = try Scene.running(3, free: 2)
    try scene.kill("h1", "h3")
    try scene.repair(recover)
    #expect(
      try scene.machines().map(\.host?.name) == ["h2", "h4", "h5"] && scene.cluster().spec.controlPlane.replicas == 3)
  }

  @Test func `recovery ends an operation that waits for the lost quorum`() throws {
    let scene = try Scene.running(3, free: 1)
    try scene.kill("h1", "h2")
    let waiting = try scene.run(scene.change { $0.pools = [Cluster.Pool(name: "workers", replicas: 1)] })
    #expect(!waiting.status.phase.isFinal)
    try scene.repair(scene.diagnosis().findings.first?.intent)
    #expect(try scene.operation(waiting.name).status.phase == .aborted)
  }

  @Test func `the plan of a restore says how much time is lost, and nothing stops before the backup is unpacked`()
    throws
  {
    let scene = try Scene.running(3, 1)
    _ = try backUp(scene)
    scene.site.advance(to: scene.site.now.adding(seconds: 7200))
    let plan = try Preview.of(restore, as: Actor(name: "operator"), in: scene.site.snapshot())
    #expect(plan.permanent.first?.hasPrefix("2h") == true && plan.obstacles == [], "\(plan.text)")
    #expect(try scene.tasks(of: scene.repair(restore)).first == "stage-snapshot h1")
    let events = try scene.site.store.read { try $0.events(after: 0, object: nil, limit: 1000) }
    #expect(events.contains { $0.message.hasSuffix("is Restoring") })
  }

  @Test func `a restore brings missing images back before it stops a control plane`() throws {
    let scene = try Scene.running(1)
    _ = try backUp(scene, "edge")
    let missing = ClusterObservation.Defect(.missing, "image registry.k8s.io/pause:3.10", on: "h1")
    scene.site.world.edit(cluster: try scene.cluster().uid) { $0.objectDefects = [missing] }
    try scene.site.settle(seconds: 60)
    let plan = try Preview.of(restore, as: Actor(name: "operator"), in: scene.site.snapshot())
    #expect(plan.steps.first?.verb == .restoreHost, "\(plan.text)")
  }

  @Test func `a plan says which kubeconfigs stop working when control planes leave`() throws {
    let scene = try Scene.running(3)
    let change = try scene.change { $0.controlPlane.replicas = 1 }
    let plan = try Preview.of(change, as: Actor(name: "operator"), in: scene.site.snapshot())
    #expect(plan.warnings?.count { $0.contains("easel kubeconfig edge") } == 1)
  }

  @Test func `a cluster that an aborted restore has left without a control plane is not upgraded`() throws {
    let scene = try Scene.running(1)
    var site = try scene.site.snapshot()
    for machine in try scene.machines() { site.machines.remove(machine.uid) }
    let upgrade = try scene.change { $0.kubernetesVersion = KubernetesVersion(major: 1, minor: 32, patch: 1) }
    let error = #expect(throws: EaselError.self) {
      try Admission.admit(upgrade, as: Actor(name: "operator"), in: site, now: site.now, newUID: { "upgrade" })
    }
    #expect(error?.description.contains("easel restore cluster edge") == true)
  }

  @Test func `a backup of another cluster or another minor version is refused`() throws {
    let scene = try Scene.running(1, free: 1)
    #expect(scene.refusal(restore) == "NoBackup")
    try scene.create(1, 0, name: "other")
    #expect(
      try scene.refusal(.run(.restoreCluster, cluster: "edge", arguments: ["from": backUp(scene, "other")]))
        == "BackupOfAnotherCluster")
    let old = try backUp(scene)
    try scene.run(scene.change { $0.kubernetesVersion = KubernetesVersion(major: 1, minor: 32, patch: 1) })
    #expect(scene.refusal(.run(.restoreCluster, cluster: "edge", arguments: ["from": old])) == "BackupVersionDiffers")
    // The upgrade has made the next backup due.
    try scene.site.settle(seconds: 120)
    try scene.repair(restore)
  }

  @Test func `settings that have changed since the backup are applied again`() throws {
    let scene = try Scene.running(1, 1)
    _ = try backUp(scene)
    #expect(try !scene.tasks(of: scene.repair(restore)).contains("configure-scheduling h1"))
    try scene.run(scene.change { $0.controlPlane.schedulable = true })
    #expect(try scene.tasks(of: scene.repair(restore)).contains("configure-scheduling h1"))
  }

  @Test func `a backup of an earlier cluster of the same name is refused`() throws {
    let scene = try Scene.running(1)
    let old = try backUp(scene)
    try scene.run(.deleteCluster(name: "edge"))
    try scene.create(1, 0)
    #expect(scene.refusal(.run(.restoreCluster, cluster: "edge", arguments: ["from": old])) == "BackupOfAnotherCluster")
  }

  @Test func `a member that may still run out of reach prevents a restore`() throws {
    let scene = try Scene.running(3)
    _ = try backUp(scene)
    scene.site.world.partition(try scene.uid("h2"), true)
    try scene.site.settle(seconds: 60)
    #expect(scene.refusal(restore) == "HostUnreachable")
  }

  @Test(arguments: ["h1", "h4"])
  func `one member gets another address while the others keep serving`(name: String) throws {
    let scene = try Scene.running(3, 1)
    #expect(try !scene.tasks(of: scene.repair(move(scene, name))).contains { $0.hasPrefix("rebuild-etcd") })
    #expect(try scene.machines().map(\.address) == ["h1", "h2", "h3", "h4"].map { try scene.host($0).spec.address })
  }

  @Test func `after all members have moved, etcd starts over under their new addresses`() throws {
    let scene = try Scene.running(3, 1)
    #expect(
      try scene.tasks(of: scene.repair(move(scene, "h1", "h2", "h3", "h4"))).count { $0.hasPrefix("rejoin-etcd") } == 2)
    #expect(try scene.machines().allSatisfy { $0.address.hasSuffix("0") })
  }

  @Test func `a failed poll of the former address does not block a move`() throws {
    let scene = try Scene.running(3)
    let old = try scene.host("h1")
    let name = try #require(try scene.site.submit(move(scene, "h1")).operation?.name)
    let time = scene.site.now.adding(seconds: 1)
    let failure = HostObservation(reachable: false, reason: "Timeout", address: old.spec.address)
    scene.site.overhear(
      [Observation(object: old.uid, source: "agent/h1", sequence: 1, observedAt: time, value: .host(failure))],
      now: time)
    _ = try scene.runUntil {
      try scene.host("h1").status.phase != .ready || !scene.operation(name).status.phase.isMoving
    }
    #expect(try scene.operation(name).status.phase == .succeeded)
  }

  @Test func `the kubelets get their name servers before CoreDNS is restarted`() throws {
    let scene = try Scene.running(1, 1)
    scene.site.world.edit(cluster: try scene.cluster().uid) { $0.dnsProblem = "pod coredns keeps crashing" }
    try scene.site.settle(seconds: 60)
    let tasks = try scene.tasks(of: scene.repair(.run(.repairCluster, cluster: "edge")))
    #expect(
      tasks.map { $0.prefix { $0 != " " } } == [
        "configure-kubelet", "configure-kubelet", "repair-dns", "check-cluster",
      ])
  }

  @Test func `the address of another host is refused`() throws {
    let scene = try Scene.running(1, free: 1)
    #expect(try scene.refusal(.changeAddresses(["h1": scene.host("h2").spec])) == "AddressTaken")
  }

  @Test(arguments: [1.0, 12, 30])
  func controlPlanesThatMoveDuringAMoveAreFollowed(seconds: Double) throws {
    let scene = try Scene.running(3)
    scene.site.checksStatus = false
    func move(_ numbers: Int...) -> Intent {
      .changeAddresses(
        numbers.reduce(into: [:]) { $0["h\($1)"] = Host.Spec(transport: .simulated, address: "192.168.78.\($1)") })
    }
    try scene.site.submit(move(1))
    try scene.site.settle(seconds: seconds)
    try scene.repair(move(2, 3))
  }
}
