import EaselEngine
import EaselModel
import EaselPlans
import EaselSimulation
import Testing

@Suite struct ScheduleTests {
  private static let next = KubernetesVersion(major: 1, minor: 32, patch: 4)

  private func scene(workers: Int = 1, image: OSImage? = nil) throws -> Scene {
    let scene = try Scene(hosts: 3 + workers, image: image)
    try scene.importStack()
    try scene.createStack(3, workers)
    if image == nil { try scene.site.submit(scene.change { $0.maintenance.patchCommand = "update" }) }
    return scene
  }

  private func intent(_ verb: Operation.Verb, _ scene: Scene) throws -> Intent {
    guard WorkflowCommand.of(verb) == nil else { return .run(verb, cluster: "edge") }
    return try scene.change { spec in
      if verb != .upgradeCluster { spec.profile.version = "1.1.0" }
      if verb != .changeProfile { spec.kubernetesVersion = Self.next }
      if verb != .changeProfile, scene.image != nil { spec.use(.shop(2, minor: 32)) }
    }
  }

  private func tasks(of operation: Operation, _ scene: Scene) throws -> [DurableTask] {
    try scene.site.snapshot().tasks.filter { $0.spec.operation?.uid == operation.uid }
  }

  @Test(arguments: WorkflowIndex.verbs.filter(\.isSchedulable), [nil, OSImage.shop(1)])
  func nothingButStagingPrecedesTheApproval(verb: Operation.Verb, image: OSImage?) throws {
    let scene = try scene(image: image)
    let intent = try intent(verb, scene).at(.approval)
    guard image == nil || ![.patchCluster, .upgradeTools].contains(verb) else {
      return #expect(scene.refusal(intent) != nil)
    }
    let plan = try Preview.of(intent, as: Actor(name: ""), in: scene.site.snapshot())
    #expect(plan.completes && plan.summary.hasSuffix("after its approval"))
    let held = try scene.run(intent)
    #expect(held.spec.verb == verb && held.status.reason == "WaitingForApproval")
    let early = Set(try tasks(of: held, scene).map(\.spec.verb))
    #expect(early.isSubset(of: [.stage, .stageImage, .packAgent, .importImages]))
    #expect(early.contains(.stage) == [.upgradeCluster, .changeCluster].contains(verb))
    #expect(try scene.cluster().status.phase == .running && scene.diagnosis().healthy)
    try scene.repair(.approve(operation: held.name))
  }

  @Test func anUpgradeKeepsToItsWindowsAndWaitsWithNoNodeCordoned() throws {
    let scene = try scene(workers: 30)
    try scene.setWindow("Sat 02:00-02:30", zone: "America/New_York")
    let name = try #require(scene.site.submit(intent(.upgradeCluster, scene).at(.window)).operation?.name)
    while case let operation = try scene.operation(name), !operation.status.phase.isFinal, try scene.site.step() {
      if operation.status.phase == .blocked {
        #expect(!scene.site.world.clusters.values.flatMap(\.nodes.values).contains { $0.cordoned })
      }
    }
    let operation = try scene.operation(name)
    let times = try tasks(of: operation, scene).filter {
      [.backup, .upgradeComponents, .cordon, .uncordon].contains($0.spec.verb)
    }.map { "\($0.metadata.createdAt)" }
    #expect(operation.status.phase == .succeeded && scene.site.violations == [])
    #expect(times.filter { $0.wholeMatch(of: /2026-01-(03|10|17|24|31)T07:[0-2].*/) == nil } == [])
    #expect(Set(times.map { $0.prefix(10) }).count > 1)
  }

  @Test func repairsAndBackupsRunWhileAChangeWaitsAndDoNotApplyIt() throws {
    let site = try UnattendedSite(scene(), ["follow-addresses": "on"])
    let scene = site.scene
    let held = try scene.run(intent(.changeCluster, scene).at(.approval))
    scene.site.world.setDefect(.fileMissing, on: "host-2")
    scene.site.world.setCertificatesEnd(site.now.adding(seconds: 86_400), of: try scene.cluster().uid)
    try site.run(days: 1)
    scene.site.world.lease("192.168.77.99", to: "host-1")
    try site.run(days: 2)
    let status = try scene.cluster().status
    #expect(try scene.clusterWorks() && site.submitted.count == 3)
    #expect(status.backedUpVersion?.minor == 31 && status.agent?.profile.version == "1.0.0")
    #expect(
      try scene.site.snapshot().tasks.allSatisfy {
        $0.spec.context?.version != Self.next || [nil, held.uid].contains($0.spec.operation?.uid)
      })
    #expect(scene.refusal(try scene.change { $0.controlPlane.replicas = 1 }) == "OperationRunning")
    try scene.repair(.approve(operation: held.name))
    #expect(
      try scene.cluster().status.kubernetesVersion == Self.next
        && scene.cluster().status.agent?.profile.version == "1.1.0")
  }

  @Test func anAbortBeforeItsTimeLeavesTheSpecAsItWas() throws {
    let scene = try scene()
    let spec = try scene.cluster().spec
    let held = try scene.run(intent(.changeCluster, scene).at(.approval))
    #expect(try scene.run(.abort(operation: held.name)).status.phase == .aborted && scene.cluster().spec == spec)
  }

  @Test(
    arguments: [Operation.Verb.upgradeCluster, .upgradeTools, .patchCluster, .renewCertificates, .rebootMachines],
    ["check", "add-on"])
  func aRollingOperationStopsAfterTheNodeThatBrokeSomething(verb: Operation.Verb, broken: String) throws {
    let scene = try scene()
    let cluster = try scene.cluster().uid
    func setBroken(_ isBroken: Bool) {
      if broken == "add-on" {
        scene.site.world.setDefect(isBroken ? "CrashLoopBackOff" : nil, ofLayer: "web@1.0.0", in: cluster)
      }
      scene.site.world.edit(cluster: cluster) { $0.failingPart = isBroken && broken == "check" ? .network : nil }
    }
    try scene.configure()
    setBroken(true)
    let stopped = try scene.run(verb == .rebootMachines ? .host(.reboot, names: ["h1", "h2"]) : intent(verb, scene))
    #expect(
      stopped.status.phase == .stopped && stopped.heldAt == .health && stopped.stoppedItems.map(\.item) == ["edge-cp-2"]
    )
    #expect(try !scene.machines().contains { $0.status.cordonedByEasel })
    if broken == "add-on", let item = stopped.stoppedItems.first {
      try scene.site.submit(.skip(operation: stopped.name, step: item.step, item: item.item))
    } else {
      setBroken(false)
    }
    try scene.site.settle(seconds: 3600)
    #expect(try scene.operation(stopped.name).status.phase == .succeeded)
    #expect(scene.site.violations == [])
  }

  @Test func theHealthGateStartsNoPodsWhereTheyAreOff() throws {
    let scene = try scene()
    try scene.site.submit(scene.change { $0.maintenance.checkPods = false })
    let operation = try scene.run(intent(.patchCluster, scene))
    #expect(operation.status.phase == .succeeded)
    #expect(
      try !scene.site.snapshot().tasks.contains {
        $0.spec.verb == .checkCluster && $0.metadata.createdAt > operation.spec.requestedAt
      })
  }

  @Test func whatCannotWaitIsRefused() throws {
    let scene = try scene()
    #expect(scene.refusal(try intent(.upgradeCluster, scene).at(.window)) == "NoWindow")
    #expect(scene.refusal(Intent.deleteCluster(name: "edge").at(.approval)) == "NotSchedulable")
    #expect(scene.refusal(try scene.change { $0.maintenance.timeZone = "Europe/Atlantis" }) == "InvalidSetting")
  }
}
