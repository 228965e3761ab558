import EaselEngine
import EaselModel
import EaselPlans
import EaselSimulation
import Testing

struct ApplianceTests {
  private func refusal(_ intent: Intent, _ scene: Scene, content: [OSImage] = []) throws -> String? {
    let index = ContentIndex.synthetic().including(osImages: content)
    do {
      _ = try Admission.admit(
        intent, as: Actor(name: "alice"), in: scene.site.snapshot(), content: index, now: scene.site.now,
        newUID: { "new" })
      return nil
    } catch let error as EaselError { return error.code }
  }

  @Test func `a failed step stays stopped while its gate waits for a newer observation`() throws {
    let scene = try Scene(hosts: 3, image: .shop(1))
    try scene.create(3, 0)
    scene.site.world.breakImage(2, on: "host-1")
    let name = try scene.upgrade(to: .shop(2, minor: 32)).name
    try scene.site.settle(seconds: 900)
    #expect(try scene.operation(name).status.phase == .stopped)
    scene.site.advance(to: scene.site.now.adding(seconds: 60))
    try scene.site.replaceLeader()
    for _ in 0..<20 where try scene.site.step() { #expect(try scene.operation(name).status.phase == .stopped) }
  }

  @Test func `only a retry tries a failed image again`() throws {
    let scene = try Scene(hosts: 3, image: .shop(1))
    try scene.create(1, 1)
    scene.site.world.breakImage(2, on: "host-1")
    let name = try scene.upgrade(to: .shop(2, minor: 32)).name
    try scene.site.replaceLeader()
    try scene.site.settle(seconds: 900)
    #expect(try scene.box(1).trials.count == 1 && scene.operation(name).status.message.contains("fell back"))
    #expect(try scene.run(.retry(operation: name, step: nil, item: nil)).status.phase == .stopped)
    #expect(try scene.box(1).trials.count == 2)

    // The control plane has left 1.31, so the spec keeps the image. A change of settings still must not reboot into it.
    try scene.run(.abort(operation: name))
    #expect(try scene.cluster().spec.image?.version == 2)
    #expect(try scene.run(scene.change { $0.settings.kubelet.extraArgs = ["v": "2"] }).status.phase == .succeeded)
    #expect(try scene.box(1).trials.count == 2)
    let plan = try Preview.of(scene.change { _ in }, as: Actor(name: "alice"), in: scene.site.snapshot())
    #expect(plan.warnings == ["h1: it has fallen back from shop-os@2 before"])

    scene.site.world.breakImage(2, on: "host-1", false)
    #expect(try scene.run(scene.change { _ in }).status.phase == .succeeded)
    #expect(try scene.machines().allSatisfy { $0.status.kubeletVersion?.minor == 32 } && scene.site.violations.isEmpty)
  }

  @Test func `the diagnosis names a box that is behind, and its advice updates it`() throws {
    let scene = try Scene(hosts: 2, image: .shop(1))
    try scene.create(1, 1)
    scene.site.world.breakImage(2, on: "host-2")
    try scene.run(.abort(operation: try scene.upgrade(to: .shop(2)).name))
    scene.site.world.breakImage(2, on: "host-2", false)
    try scene.site.settle(seconds: 120)
    let finding = try #require(try scene.diagnosis().findings.first)
    #expect(finding.summary == "h2 runs shop-os@1, not shop-os@2")
    #expect(finding.command == "easel upgrade cluster edge --image shop-os@2")
    try scene.repair(finding.intent)
  }

  @Test func `no advice for a box needs a shell`() throws {
    let scene = try Scene(hosts: 2, image: .shop(1))
    try scene.create(1, 1)
    scene.site.world.setClockSkew(-600, on: "host-2")
    try scene.site.settle(seconds: 60)
    let finding = try #require(try scene.diagnosis().findings.first)
    #expect(finding.command == "easel diagnose h2" && finding.advice.contains("Name, network and time"))
  }

  @Test func `no control plane reboots while another is down`() throws {
    let scene = try Scene(hosts: 3, image: .shop(1))
    try scene.create(3, 0)
    let name = try #require(try scene.site.submit(scene.change { $0.use(.shop(2)) }).operation?.name)
    #expect(try scene.runUntil { try (1...3).allSatisfy { try scene.box($0).staged != nil } })
    scene.site.world.kill("host-3")
    try scene.site.settle(seconds: 900)
    #expect(try (1...3).allSatisfy { try scene.box($0).trials.isEmpty })
    scene.site.world.revive("host-3")
    try scene.site.settle(seconds: 1800)
    #expect(try scene.operation(name).status.phase == .succeeded && scene.site.violations.isEmpty)
  }

  @Test func `a box from an older stick is updated before it joins, replaces or restores`() throws {
    let scene = try Scene(hosts: 4, image: .shop(1))
    try scene.create(1, 0)
    try scene.upgrade(to: .shop(2, minor: 32))
    try scene.run(scene.change { $0.pools = [Cluster.Pool(name: "workers", replicas: 1)] })
    try scene.run(.run(.replaceMachine, cluster: "edge", machine: "edge-workers-1", arguments: ["with": "h3"]))
    try scene.run(.run(.backupCluster, cluster: "edge"))
    for host in ["host-1", "host-2"] { scene.site.world.kill(UID(host)) }
    try scene.site.settle(seconds: 120)
    #expect(try scene.run(.run(.restoreCluster, cluster: "edge")).status.phase == .succeeded)
    #expect(try (1...4).allSatisfy { try scene.box($0).status.image.version == 2 } && scene.site.violations.isEmpty)
  }

  @Test func `the plan says from where Kubernetes cannot go back`() throws {
    let scene = try Scene(hosts: 1, image: .shop(1))
    try scene.create(1, 0)
    for (image, says) in [(OSImage.shop(2), false), (.shop(2, minor: 32), true)] {
      let plan = try Preview.of(scene.change { $0.use(image) }, as: Actor(name: "alice"), in: scene.site.snapshot())
      #expect(plan.completes && plan.steps.count { $0.verb == .bootImage } == 1)
      #expect(plan.permanent.contains { $0.hasPrefix("Kubernetes and etcd cannot go back to v1.31.4") } == says)
    }
  }

  @Test func `what boxes cannot do is refused before anything changes`() throws {
    let scene = try Scene(hosts: 2, image: .shop(2))
    var agentMode = scene.spec(1, 0)
    (agentMode.mode, agentMode.image, agentMode.controlPlane.hosts) = (.agent, nil, ["h2"])
    #expect(try refusal(.createCluster(name: "other", spec: agentMode, labels: [:]), scene) == "SystemDiffers")
    try scene.create(1, 0)
    var renamed = OSImage.shop(3)
    renamed.reference.name = "other-os"
    let content = [OSImage.shop(1), .shop(4, minor: 32), .shop(5, minor: 33), renamed]
    let cases: [(Intent, String?)] = try [
      (scene.change { $0.use(.shop(1)) }, "Downgrade"), (scene.change { $0.use(renamed) }, "Permanent"),
      (scene.change { $0.use(.shop(3)) }, "ContentMissing"), (scene.change { $0.use(content[2]) }, "SkipsMinor"),
      (scene.change { $0.image = content[1].reference }, "VersionOfImage"),
      (scene.change { $0.kubernetesVersion = content[1].kubernetesVersion }, "VersionOfImage"),
      (scene.change { $0.use(content[1]) }, nil), (.host(.upgrade, names: ["h1"]), "AgentOfImage"),
      (.host(.factoryReset, names: ["h1"]), "HostInUse"),
    ]
    for (intent, code) in cases { #expect(try refusal(intent, scene, content: content) == code) }
    #expect(try scene.run(.host(.factoryReset, names: ["h2"])).status.phase == .succeeded)
    #expect(try scene.site.snapshot().hosts.count == 1)
  }

  @Test func `a profile's os layer decides the image`() throws {
    let scene = try Scene(hosts: 1, image: .shop(1))
    for version in [1, 2] {
      let layer = Profile.Layer(name: "shop-os", kind: .os, version: "\(version)")
      try scene.site.submit(
        .importProfile(
          name: "shop", spec: Profile.Spec(version: "\(version).0.0", distribution: "kubeadm", layers: [layer])))
    }
    var spec = scene.spec(1, 0)
    (spec.profile, spec.image) = (Cluster.ProfileReference(name: "shop", version: "1.0.0"), nil)
    #expect(try scene.run(.createCluster(name: "edge", spec: spec, labels: [:])).status.phase == .succeeded)
    #expect(try refusal(scene.change { $0.use(.shop(2)) }, scene, content: [.shop(2)]) == "ImageOfProfile")
    let image = OSImage.shop(2, minor: 32)
    let plan = try Preview.of(
      scene.change { $0.profile.version = "2.0.0" }, as: Actor(name: "alice"), in: scene.site.snapshot(),
      content: ContentIndex.synthetic(versions: [image.kubernetesVersion]).including(osImages: [image]))
    #expect(plan.completes && plan.steps.contains { $0.verb == .bootImage } && plan.summary.contains("to v1.32.4"))
  }
}
