import EaselEngine
import EaselModel
import EaselSimulation
import Testing

/// A person restores or accepts what was done by hand.
@Suite struct HandWorkTests {
  private func scene(_ kinds: HandEdit.Kind..., planes: Int = 3) throws -> Scene {
    let scene = try Scene.running(planes, 1, free: 1)
    try scene.run(.run(.backupCluster, cluster: "edge"))
    for kind in kinds { scene.site.world.editByHand(kind, on: "host-1") }
    try scene.site.settle(seconds: 60)
    return scene
  }

  private func intent(_ verb: Operation.Verb, _ names: String..., force: Bool = false) -> Intent {
    .run(verb, cluster: "edge", arguments: ItemChoice(names: names, isForced: force).arguments)
  }

  private func plan(_ intent: Intent, _ scene: Scene) throws -> String {
    try Preview.of(intent, as: Actor(name: "test"), in: scene.site.snapshot()).text.split(
      whereSeparator: \.isWhitespace
    )
    .joined(separator: " ")
  }

  @Test(arguments: [HandEdit.Kind.encryptionKey, .componentVersion, .kubeletVersion])
  func `no repair lowers a version or removes a key, and no machine joins without them`(kind: HandEdit.Kind) throws {
    let scene = try scene(kind)
    #expect(try scene.diagnosis().findings.map(\.cause) == [.mismatch])
    let intents = [
      intent(.repairCluster), intent(.repairCluster, kind.path, force: true), intent(.restoreCluster),
      .run(.replaceMachine, cluster: "edge", machine: "edge-cp-2"), try scene.change { $0.pools[0].replicas = 2 },
    ]
    for intent in intents { #expect(scene.refusal(intent) == "DataAtRisk") }
  }

  @Test func `what a restart would fail with is not Running, and cannot be accepted`() throws {
    let scene = try scene(.runtimeSetting)
    #expect(try scene.cluster().status.phase == .running)
    scene.site.world.edit(cluster: try scene.cluster().uid) { cluster in
      cluster.objectDefects = ["h1", "h2"].map { .init(.unusable, HandEdit.Kind.runtimeSetting.path, on: $0) }
    }
    try scene.site.settle(seconds: 60)
    #expect(try scene.diagnosis().findings.map(\.cause) == [.damaged, .wouldNotStart])
    #expect(try scene.cluster().status.phase == .failed && scene.refusal(intent(.acceptChanges)) == "NothingToAccept")
  }

  @Test func `a repair of one file restarts no API server that another edit would keep from starting`() throws {
    let scene = try scene()
    let policy = "/etc/kubernetes/audit-policy.yaml"
    let kubeconfig = "/etc/kubernetes/scheduler.conf"
    scene.site.world.edit(cluster: try scene.cluster().uid) {
      $0.objectDefects = [
        .init(.changed, kubeconfig, on: "h1"), .init(.changed, policy, on: "h1"), .init(.unusable, policy, on: "h1"),
      ]
    }
    try scene.site.settle(seconds: 60)
    #expect(scene.refusal(intent(.repairCluster, kubeconfig)) == "DataAtRisk")
    #expect(try scene.site.submit(intent(.repairCluster, kubeconfig, policy)).operation != nil)
  }

  @Test func `after the signing key is restored, the workers get new tokens too`() throws {
    let scene = try scene()
    let key = "/etc/kubernetes/pki/sa.key"
    scene.site.world.edit(cluster: try scene.cluster().uid) { $0.objectDefects = [.init(.changed, key, on: "h1")] }
    try scene.site.settle(seconds: 60)
    let repair = try scene.run(intent(.repairCluster, key, force: true))
    #expect(repair.spec.repair?[.restartServices] == ["edge-workers-1"])
  }

  @Test func `a whole repair leaves moved data alone, and a forced one says what is lost and backs it up`() throws {
    let scene = try scene(.dataDirectory, .runtimeSetting)
    #expect(try plan(intent(.repairCluster), scene).contains("that stays, as undoing that returns to the old data"))
    #expect(try scene.run(intent(.repairCluster)).status.phase == .succeeded)
    #expect(scene.site.world.hosts["host-1"]?.edits?.map(\.kind) == [.dataDirectory])
    #expect(scene.refusal(intent(.repairCluster, "etcd.yaml")) == "DataAtRisk")
    let forced = intent(.repairCluster, "h1:etcd.yaml", force: true)
    #expect(try plan(forced, scene).contains("loses all that was written since the change"))
    #expect(try scene.tasks(of: scene.repair(forced)).prefix(2) == ["backup h1", "restore-host h1"])
  }

  @Test func `accepted data in another directory refuses what would use the usual one`() throws {
    let scene = try scene(.dataDirectory)
    try scene.repair(scene.diagnosis().findings.first?.intent)
    #expect(scene.refusal(intent(.restoreCluster)) == "DataAtRisk")
    #expect(scene.refusal(try scene.change { $0.kubernetesVersion = KubernetesVersion("v1.32.1")! }) == "DataAtRisk")
  }

  @Test func `an upgrade stops for data that was moved after the last poll`() throws {
    let scene = try scene()
    scene.site.world.editByHand(.dataDirectory, on: "host-1")
    let status = try scene.run(scene.change { $0.kubernetesVersion = KubernetesVersion("v1.32.1")! }).status
    #expect(status.phase == .stopped && status.message.contains("/srv/etcd"))
  }

  @Test func `an upgrade by hand is accepted, and Easel finishes it`() throws {
    let scene = try scene(.componentVersion, .kubeletVersion)
    #expect(try scene.diagnosis().findings.first?.summary.contains("is v1.31.5, not v1.31.4") == true)
    try scene.repair(scene.diagnosis().findings.first?.intent)
    let upgrade = try scene.repair(scene.change { _ in })
    #expect(try scene.tasks(of: upgrade).filter { $0.hasPrefix("upgrade-kubelet") }.map(\.last) == ["2", "3", "4"])
    #expect(try scene.cluster().status.kubernetesVersion?.description == "v1.31.5")
  }

  @Test func `a newer kubelet from another path is found, and an upgrade catches up with it`() throws {
    let scene = try scene(.kubeletVersion)
    scene.site.world.undoByHand(.kubeletVersion, on: "host-1")
    try scene.site.settle(seconds: 60)
    #expect(try scene.diagnosis().findings.map(\.command) == ["easel upgrade cluster edge --version v1.31.5"])
    #expect(scene.refusal(intent(.acceptChanges)) == "NothingToAccept")
    try scene.repair(scene.change { $0.kubernetesVersion = KubernetesVersion("v1.31.5")! })
  }

  @Test func `items are accepted one by one, but not as missing if the cluster needs them`() throws {
    let scene = try scene(.runtimeSetting, .encryptionKey)
    try scene.damage("h1", .fileMissing)
    #expect(scene.refusal(intent(.acceptChanges, "kube-scheduler.yaml")) == "NothingToAccept")
    for name in ["", "onfig.toml", "h2:config.toml"] {
      #expect(scene.refusal(intent(.acceptChanges, name)) == "InvalidArgument")
    }
    #expect(try scene.run(intent(.acceptChanges, "config.toml")).status.phase == .succeeded)
    #expect(scene.site.world.hosts["host-1"]?.edits?.map(\.isAccepted) == [true, false])
    #expect(try scene.site.submit(intent(.acceptChanges)).message.contains("cannot start without it"))
    try scene.site.settle(seconds: 120)
    #expect(try scene.diagnosis().findings.flatMap(\.remedies).map(\.command) == ["easel repair cluster edge"])
  }

  @Test func `a key that only one control plane has cannot be accepted`() throws {
    let scene = try scene(.encryptionKey)
    scene.site.world.edit(cluster: try scene.cluster().uid) {
      $0.objectDefects = [.init(.keysDiffer, HandEdit.Kind.encryptionKey.path)]
    }
    try scene.site.settle(seconds: 60)
    #expect(try scene.refusal(intent(.acceptChanges)) == "NothingToAccept" && scene.cluster().status.phase == .failed)
  }

  @Test func `a certificate is restored with its key`() throws {
    let scene = try scene()
    let files = ["apiserver.crt", "apiserver.key", "front-proxy-client.key"].map { "/etc/kubernetes/pki/\($0)" }
    scene.site.world.edit(cluster: try scene.cluster().uid) {
      $0.objectDefects = files.map { .init(.changed, $0, on: "h1") }
    }
    try scene.site.settle(seconds: 60)
    #expect(
      try scene.run(intent(.repairCluster, "apiserver.crt")).spec.repair?.items == ["edge-cp-1": files.dropLast()])
  }

  @Test func `what changes after the plan was read is not accepted with it`() throws {
    let scene = try scene(.runtimeSetting)
    let read = try intent(.acceptChanges).expectingDifferences(of: scene.site.snapshot())
    scene.site.world.editByHand(.runtimeSetting, on: "host-2")
    try scene.site.settle(seconds: 60)
    #expect(scene.refusal(read) == "Conflict")
    try scene.repair(read.expectingDifferences(of: scene.site.snapshot()))
  }

  @Test(arguments: [Operation.Verb.acceptChanges, .restoreCluster])
  func `a fallen revision is reported until a person decides`(verb: Operation.Verb) throws {
    let scene = try scene(planes: 1)
    for revision: Int64 in [900, 5000] {
      scene.site.world.edit(cluster: try scene.cluster().uid) { $0.revision = revision }
      try scene.site.settle(seconds: 60)
      #expect(
        try scene.diagnosis().findings.map(\.summary) == ["etcd has older data: its revision fell from 1000 to 900"])
    }
    try scene.repair(intent(verb))
  }

  @Test func `an unknown member of etcd comes with the command that removes it`() throws {
    let scene = try scene()
    scene.site.checksStatus = false
    scene.site.world.edit(cluster: try scene.cluster().uid) {
      $0.members.append($0.members[0])
      ($0.members[3].node, $0.members[3].host, $0.members[3].votesFrom) = ("ghost", "none", .never)
    }
    try scene.site.settle(seconds: 60)
    #expect(try scene.diagnosis().findings.map { $0.command.suffix(18) } == ["member remove a003"])
  }

  @Test func `a wrong peer URL comes with the command that corrects it`() throws {
    let scene = try scene()
    var cluster = try scene.cluster()
    let address = try #require(try scene.machines().first { $0.spec.nodeName == "h1" }).address
    func commands(with urls: String) throws -> [String] {
      cluster.status.observed?.probes?[0].peerURLs = urls
      return Diagnosis(of: cluster, in: try scene.site.snapshot()).findings.map(\.command)
    }
    #expect(try commands(with: "https://etcd.example:2380,https://\(address):2380") == [])
    let command = try #require(try commands(with: "https://\(address):12380").first)
    #expect(command.contains("member update a000") && command.contains("--peer-urls=https://\(address):2380"))
  }

  @Test func `the plan of an upgrade names the objects that were changed by hand, accepted or not`() throws {
    let scene = try scene(planes: 1)
    scene.site.world.edit(cluster: try scene.cluster().uid) {
      $0.objectDefects = ["Deployment", "ConfigMap"].map { .init(.changed, "\($0) kube-system/coredns") }
      $0.objectDefects?.append(.init(.changed, "Deployment easel-system/easel-agent"))
    }
    try scene.site.settle(seconds: 60)
    func warnings() throws -> [String] {
      let upgrade = try scene.change { $0.kubernetesVersion = KubernetesVersion(major: 1, minor: 32, patch: 1) }
      let plan = try Preview.of(upgrade, as: Actor(name: "test"), in: scene.site.snapshot())
      return (plan.warnings ?? []).map { String($0.prefix { $0 != "," }) }
    }
    #expect(try warnings() == ["Deployment kube-system/coredns was changed by hand"])
    #expect(try scene.run(intent(.acceptChanges)).status.phase == .succeeded)
    #expect(try warnings() == ["Deployment kube-system/coredns was changed by hand"])
  }
}
