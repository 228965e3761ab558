import EaselEngine
import EaselModel
import EaselPlans
import EaselSimulation
import Testing

@Suite struct ProfileTests {
  private func refusal(_ work: () throws -> Void) -> EaselError? { #expect(throws: EaselError.self, performing: work) }

  @Test func `the older definition in a restored backup removes no worker`() throws {
    let scene = try Scene(hosts: 3)
    try scene.create(1, 2)
    try scene.run(.run(.backupCluster, cluster: "edge"))
    let name = try #require(try scene.site.submit(.run(.restoreCluster, cluster: "edge")).operation).name
    try scene.editDefinition { $0.pools?[0].replicas = 1 }
    #expect(try scene.site.run(name).status.phase == .succeeded)
    try scene.lookAgain()
    #expect(try scene.machines().count == 3 && scene.fromDefinition().isEmpty)
  }

  @Test(arguments: [
    ("192.168.77.240-192.168.77.250", nil), ("192.168.77.1-192.168.77.9", "AddressInUse"),
    ("10.96.0.0/28", "AddressInUse"), ("192.0.2.240-192.0.2.250", "SubnetDiffers"),
  ])
  func `a range of addresses must be free, and in a subnet of the hosts`(range: String, code: String?) throws {
    let scene = try Scene(hosts: 2)
    var profile = Scene.stack("1.0.0")
    profile.variables[1] = Profile.Variable(name: "addresses")
    profile.variables[1].format = .addressRange
    try scene.site.submit(.importProfile(name: "stack", spec: profile))
    var spec = scene.spec(1, 0)
    spec.profile = .init(name: "stack", version: "1.0.0")
    spec.variables["addresses"] = range
    var site = try scene.site.snapshot()
    for var host in site.hosts {
      host.status.inventory =
        SimulatedHost(uid: host.uid, name: host.name, address: host.spec.address).observation.inventory
      site.hosts.put(host)
    }
    var refusal: String?
    do {
      _ = try Admission.admit(
        .createCluster(name: "edge", spec: spec, labels: [:]), as: Actor(name: "test"), in: site, content: .synthetic(),
        sealed: [], now: site.now, newUID: { "new" })
    } catch let error as EaselError { refusal = error.code }
    #expect(refusal == code)
  }

  @Test func `a plan names the Service that loses an address of the profile's default range`() throws {
    let scene = try Scene(hosts: 2)
    var profile = Scene.stack("1.0.0")
    profile.variables[1] = Profile.Variable(name: "addresses", default: "192.168.77.240-192.168.77.245")
    profile.variables[1].format = .addressRange
    try scene.site.submit(.importProfile(name: "stack", spec: profile))
    var spec = scene.spec(1, 0)
    spec.profile = .init(name: "stack", version: "1.0.0")
    try scene.run(.createCluster(name: "edge", spec: spec, labels: [:]))
    var service = ClusterServices.Entrance(.loadBalancer, "shop/web")
    service.addresses = ["192.168.77.240"]
    var site = try scene.site.snapshot()
    var cluster = try scene.cluster()
    cluster.status.observed?.services = ClusterServices()
    cluster.status.observed?.services?.entrances = [service]
    site.clusters.put(cluster)
    let change = try scene.change { $0.variables["addresses"] = "192.168.77.246-192.168.77.250" }
    let plan = try Preview.of(change, as: Actor(name: "test"), in: site)
    #expect(plan.permanent.contains { $0.hasPrefix("the Service shop/web loses its address") })
  }

  @Test func `each operation that ends with a check also checks what the profile promises`() throws {
    let scene = try Scene(hosts: 4)
    var profile = Scene.stack("1.0.0")
    profile.layers[1].promises = [.volumes]
    try scene.site.submit(.importProfile(name: "stack", spec: profile))
    try scene.createStack(1, 1)
    try scene.run(.run(.backupCluster, cluster: "edge"))
    let intents: [() throws -> Intent] = [
      { .run(.restoreCluster, cluster: "edge") },
      { try scene.change { $0.kubernetesVersion = KubernetesVersion(major: 1, minor: 32, patch: 1) } },
      { try scene.change { $0.pools[0].replicas = 2 } },
      { .run(.replaceMachine, cluster: "edge", machine: "edge-workers-1") },
      { try scene.change { $0.variables["greeting"] = "hi" } },
    ]
    for intent in intents {
      let operation = try scene.run(intent())
      let last = try scene.site.snapshot().tasks.of(operation.uid).max { $0.metadata.createdAt < $1.metadata.createdAt }
      #expect((last?.input as? CheckInput)?.promises == [.volumes], "\(operation.name)")
    }
  }

  @Test func aProfileThatIsInUseKeepsItsContent() throws {
    let scene = try Scene(hosts: 3)
    try scene.importStack()
    #expect(try scene.site.snapshot().profiles.names == ["kubeadm", "stack@1.0.0", "stack@1.1.0"])
    #expect(
      try scene.site.submit(.importProfile(name: "stack", spec: Scene.stack("1.0.0"))).message
        == "profile stack@1.0.0 is unchanged")
    var other = Scene.stack("1.0.0")
    other.layers.removeLast()
    #expect(try scene.site.submit(.importProfile(name: "stack", spec: other)).message.hasSuffix("was replaced"))
    try scene.createStack(1, 0)
    let error = refusal { try scene.site.submit(.importProfile(name: "stack", spec: Scene.stack("1.0.0"))) }
    #expect(error?.code == "ProfileInUse" && error?.advice.contains("raise its version") == true)
    #expect(refusal { try scene.site.submit(.deleteProfile(name: "stack@1.0.0")) }?.message.contains("edge") == true)
    try scene.site.submit(.deleteProfile(name: "stack@1.1.0"))
    #expect(refusal { try scene.site.submit(.deleteProfile(name: "kubeadm")) }?.code == "BuiltInProfile")
    #expect(try scene.site.snapshot().profiles.names == ["kubeadm", "stack@1.0.0"])
  }

  @Test func everyAddOnIsHealthyWhenTheOperationEnds() throws {
    let scene = try Scene(hosts: 3)
    try scene.importStack()
    let create = try scene.createStack(1, 1)
    #expect(create.status.phase == .succeeded, "\(create.status.message)")
    #expect(create.status.steps.dropLast().last?.items.map(\.name) == ["storage", "web", "metrics"])
    func addOns() throws -> [AddOn] {
      let site = try scene.site.snapshot()
      let cluster = try scene.cluster()
      return AddOn.of(cluster, profile: site.profiles.first(cluster.spec.profile))
    }
    #expect(
      try addOns().map { "\($0.name) \($0.status.version) \($0.status.phase.rawValue)" } == [
        "storage 2.0.0 Healthy", "web 1.0.0 Healthy", "metrics 0.1.0 Healthy",
      ])
    let change = try scene.run(scene.change { $0.profile.version = "1.1.0" })
    #expect(change.spec.verb == .changeProfile && change.status.phase == .succeeded, "\(change.status.message)")
    #expect(!change.status.steps.contains { $0.name == "import-images" })
    #expect(
      try addOns().map { "\($0.name) \($0.status.version) \($0.status.phase.rawValue)" } == [
        "storage 2.0.0 Healthy", "web 1.2.0 Healthy", "dashboard 3.0.0 Healthy",
      ])
  }

  @Test func chartsNeedHelm() throws {
    let scene = try Scene(hosts: 2)
    var spec = Scene.stack("1.0.0")
    spec.layers[spec.layers.count - 1].manifests = []
    spec.layers[spec.layers.count - 1].chart = Profile.Chart(path: "chart", archive: "AA==")
    try scene.site.submit(.importProfile(name: "stack", spec: spec))
    func fetches(_ content: ContentIndex) throws -> [String]? {
      let site = try scene.site.snapshot()
      return try Admission.admit(
        scene.stackIntent(1, 0), as: Actor(name: "operator"), in: site, content: content, now: site.now
      ) { "new" }.writes.of(Operation.self).first?.spec.fetches
    }
    var content = ContentIndex.synthetic()
    #expect(try fetches(content) == ["helm-amd64"])
    #expect(try fetches(ContentIndex())?.count == 2)
    try scene.site.submit(.setDownloads(.forbid))
    #expect(refusal { _ = try fetches(content) }?.message.contains("no helm") == true)
    content.items.append(
      ContentIndex.Item(path: "helm", sha256: "", size: 0, role: "binary", name: "helm", version: "v4.3.2"))
    #expect(try fetches(content) == nil)
  }

  @Test func aPreviewOfAnotherVersionTellsWhatItMeansForEachLayerAndNode() throws {
    let scene = try Scene(hosts: 3)
    try scene.importStack()
    try scene.createStack(1, 1)
    let intent = try scene.change { $0.profile.version = "1.1.0" }
    let plan = try Preview.of(intent, as: Actor(name: "operator"), in: scene.site.snapshot())
    #expect(plan.completes, "\(plan.obstacles)")
    #expect(
      plan.layers.map { "\($0.name) \($0.action.rawValue)" } == [
        "kubernetes unchanged", "storage unchanged", "web change", "dashboard install", "metrics remove",
      ])
    #expect(plan.nodes.map(\.host) == ["h1", "h2"])
    #expect(plan.text.contains("web 1.0.0 -> 1.2.0"))
    #expect(try scene.cluster().spec.profile.version == "1.0.0")
  }

  @Test func aProfileAndAClusterWithItCanBePlannedTogether() throws {
    let scene = try Scene(hosts: 2)
    let intents = [.importProfile(name: "stack", spec: Scene.stack("1.0.0")), scene.stackIntent(1, 0)]
    let plans = try Preview.of(intents, as: Actor(name: "operator"), in: scene.site.snapshot()) { $1 }
    #expect(plans[0].operation == nil && plans[1].completes, "\(plans[1].obstacles)")
    #expect(plans[1].layers.count == 4)
  }

  @Test func dataGoesOnlyWithALayerThatLeaves() throws {
    let scene = try Scene(hosts: 2)
    try scene.importStack()
    try scene.createStack(1, 0)
    var spec = try scene.cluster().spec
    spec.profile.version = "1.1.0"
    func change(_ names: [String]) -> Intent {
      .changeCluster(name: "edge", spec: spec, expecting: nil, deleteData: names)
    }
    #expect(refusal { try scene.site.submit(change(["storage"])) }?.code == "NotLeaving")
    let plan = try Preview.of(change(["metrics"]), as: Actor(name: "operator"), in: scene.site.snapshot())
    #expect(plan.layers.last?.effect.contains("their data is lost") == true)
    let name = try #require(try scene.site.submit(change(["metrics"])).operation?.name)
    _ = try scene.site.run(name)
    let task = try scene.site.snapshot().tasks.first { $0.causeName == name && $0.spec.verb == .installAgent }
    #expect((task?.input as? AgentInput)?.agent?.definition?.deleteData == ["metrics"])
  }

  @Test func maskedValuesAreAskedForByNameAndTravelAsSecrets() throws {
    let scene = try Scene(hosts: 2)
    try scene.importStack()
    func admit(_ sealed: Set<String>?) throws -> Admitted {
      let site = try scene.site.snapshot()
      return try Admission.admit(
        scene.stackIntent(1, 0), as: Actor(name: "operator"), in: site, sealed: sealed, now: site.now
      ) { "new" }
    }
    #expect(refusal { _ = try admit([]) }?.code == "MissingValue")
    #expect(refusal { _ = try admit(["greeting", "password"]) }?.code == "UnknownVariable")
    #expect(try admit(["password"]).writes.of(Cluster.self).first?.maskedValues == ["password"])
  }

  @Test func whatTheAgentDoesByItselfIsTakenOver() throws {
    let scene = try Scene(hosts: 2)
    try scene.importStack()
    try scene.createStack(1, 0)
    try scene.editDefinition { $0.profile.version = "1.1.0" }
    scene.site.world.deleteAddOn("web", in: try scene.cluster().uid)
    try scene.lookAgain()
    let cluster = try scene.cluster()
    #expect(cluster.spec.profile.version == "1.1.0" && cluster.status.agent?.profile.version == "1.1.0")
    #expect(cluster.status.conditions["AddOnsReady"]?.status == .no)
    #expect(cluster.status.conditions["AddOnsReady"]?.message.contains("web") == true)
    #expect(try scene.fromDefinition().isEmpty)
  }

  @Test func aChangeMadeInTheClusterBecomesAnOperationOnce() throws {
    let scene = try Scene(hosts: 4)
    try scene.importStack()
    try scene.createStack(1, 1)
    try scene.editDefinition {
      $0.kubernetesVersion = KubernetesVersion(major: 1, minor: 32, patch: 0)
      $0.pools?[0].replicas = 2
    }
    for _ in 0..<3 { try scene.lookAgain() }
    let operations = try scene.fromDefinition()
    #expect(operations.map(\.spec.verb) == [.changeCluster])
    #expect(operations.first?.status.phase == .succeeded, "\(operations.first?.status.message ?? "")")
    let cluster = try scene.cluster()
    #expect(cluster.spec.kubernetesVersion.minor == 32 && cluster.spec.machineCount == 3)
    #expect(cluster.status.conditions["DefinitionChanged"]?.status == .no)
    #expect(scene.site.violations.isEmpty)
  }

  @Test func whatNeedsAConfirmationIsRefusedWithItsCommand() throws {
    let scene = try Scene(hosts: 5)
    try scene.importStack()
    try scene.createStack(3, 1)
    func refusal(_ change: (inout ClusterResource.Spec) -> Void) throws -> Condition? {
      try scene.editDefinition(change)
      for _ in 0..<2 { try scene.lookAgain() }
      let condition = try scene.cluster().status.conditions["DefinitionChanged"]
      return condition?.status == .yes ? condition : nil
    }
    let smaller = try refusal { $0.controlPlane.replicas = 1 }
    #expect(smaller?.message.contains("easel scale cluster edge --control-plane 1") == true)
    let without = try refusal { ($0.controlPlane.replicas, $0.pools) = (3, nil) }
    #expect(without?.message.contains("easel scale cluster edge --pool workers=0") == true)
    let older = try refusal { $0.kubernetesVersion = KubernetesVersion(major: 1, minor: 30, patch: 0) }
    #expect(older?.reason == "PoolMissing" || older?.reason == "Downgrade")
    #expect(try scene.fromDefinition().isEmpty && scene.cluster().spec.machineCount == 4)
    let events = try scene.site.store.read { try $0.events(after: 0, object: nil, limit: 10_000) }
    #expect(events.count { $0.reason == "DefinitionRefused" } == 3)
    // A change here is the newer one.
    try scene.run(scene.change { $0.pools[0].replicas = 2 })
    try scene.lookAgain()
    #expect(try scene.cluster().status.conditions["DefinitionChanged"]?.status == .no)
    #expect(try scene.fromDefinition().isEmpty)
  }

  @Test func anAbortedChangeIsNotStartedAgain() throws {
    let scene = try Scene(hosts: 4)
    try scene.importStack()
    try scene.createStack(1, 0)
    let change = try scene.site.submit(scene.change { $0.pools = [Cluster.Pool(name: "workers", replicas: 2)] })
    _ = try scene.runUntil { try scene.machines().count { $0.status.joinedAt != nil } == 2 }
    try scene.site.submit(.abort(operation: change.operation!.name))
    _ = try scene.site.run(change.operation!.name)
    let standing = try scene.cluster().spec
    for _ in 0..<2 { try scene.lookAgain() }
    // The definition in the cluster is older than that.
    #expect(try scene.fromDefinition().isEmpty && scene.cluster().spec == standing)

    try scene.editDefinition { $0.kubernetesVersion = KubernetesVersion(major: 1, minor: 32, patch: 0) }
    try scene.run(.run(.cordonMachine, cluster: "edge", machine: "edge-cp-1"))
    _ = try scene.runUntil { try !scene.fromDefinition().isEmpty }
    let name = try #require(try scene.fromDefinition().first?.name)
    try scene.site.submit(.abort(operation: name))
    _ = try scene.site.run(name)
    for _ in 0..<2 { try scene.lookAgain() }
    #expect(try scene.fromDefinition().count == 1)
  }

  @Test func aChangeMadeDuringAnOperationIsMadeAfterIt() throws {
    let scene = try Scene(hosts: 4)
    try scene.importStack()
    try scene.createStack(1, 0)
    let scale = try scene.site.submit(scene.change { $0.pools = [Cluster.Pool(name: "workers", replicas: 1)] })
    try scene.editDefinition { $0.kubernetesVersion = KubernetesVersion(major: 1, minor: 32, patch: 0) }
    _ = try scene.site.run(scale.operation!.name)
    for _ in 0..<2 { try scene.lookAgain() }
    #expect(try scene.fromDefinition().map(\.spec.verb) == [.upgradeCluster])
    let spec = try scene.cluster().spec
    #expect(spec.kubernetesVersion.minor == 32 && spec.machineCount == 2)
  }
}

extension Scene {
  /// Somebody changes the definition in the cluster with kubectl.
  func editDefinition(_ change: (inout ClusterResource.Spec) -> Void) throws {
    site.world.editDefinition(in: try cluster().uid, change)
  }

  /// A simulated cluster is looked at when something has happened to it.
  func lookAgain() throws {
    try run(.run(.cordonMachine, cluster: "edge", machine: "edge-cp-1"))
    try site.settle(seconds: 3600)
  }

  /// The operations that changes in the cluster have started.
  func fromDefinition() throws -> [Operation] {
    try site.snapshot().operations.filter { $0.spec.actor == Actor.clusterDefinition.name }
  }
}
