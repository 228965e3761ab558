import EaselEngine
import EaselModel
import EaselSimulation
import Testing

@Suite struct RuleTests {
  private func members(_ count: Int, bad: Int) -> [ClusterObservation.EtcdMember] {
    (0..<count).map {
      ClusterObservation.EtcdMember(name: "m\($0)", id: "\($0)", voting: true, healthy: $0 >= bad)
    }
  }

  /// The table of Cluster API's kubeadm control plane; two members of which one is dead cannot take the removal in real etcd.
  @Test(arguments: [(3, 1, true), (3, 2, false), (5, 2, true), (5, 3, false)])
  func theBadMemberMayGoOnlyWhenTheRestStands(count: Int, bad: Int, allowed: Bool) {
    #expect((Quorum.objectionToRemoving("m0", members(count, bad: bad)) == nil) == allowed)
  }

  @Test(arguments: [(1, 0, true), (2, 0, true), (3, 0, true), (3, 1, false)])
  func aMemberIsAddedOnlyWhenItsFailureWouldNotMatter(count: Int, bad: Int, allowed: Bool) {
    #expect((Quorum.objectionToAdding(members(count, bad: bad)) == nil) == allowed)
  }

  @Test(arguments: [(1, 0, true), (2, 0, true), (3, 0, true), (5, 1, true)])
  func aHealthyMemberMayRestartWhenTheOthersAreAMajority(count: Int, bad: Int, allowed: Bool) {
    #expect((Quorum.objectionToRestarting("m\(count - 1)", members(count, bad: bad)) == nil) == allowed)
  }

  @Test func aMemberOfThreeMayNotRestartWhileAnotherIsDown() {
    #expect(Quorum.objectionToRestarting("m2", members(3, bad: 1)) != nil)
  }

  @Test func aLearnerHoldsEveryChange() {
    var some = members(3, bad: 0)
    some[1].voting = false
    #expect(Quorum.objectionToAdding(some)?.contains("learner") == true)
    #expect(Quorum.objectionToRemoving("m0", some)?.contains("learner") == true)
  }

  @Test func scalingDownDropsTheNamesOfTheHostsThatTheRuleTakes() throws {
    let scene = try Scene(hosts: 6)
    var spec = scene.spec(3, 0)
    spec.controlPlane.hosts = ["h3", "h2", "h1"]
    spec.pools = [Cluster.Pool(name: "db", replicas: 2)]
    spec.pools[0].hosts = ["h5"]
    try scene.run(.createCluster(name: "edge", spec: spec, labels: [:]))
    let cluster = try scene.cluster()
    var site = try scene.site.snapshot()
    let smaller = cluster.spec.scaled(controlPlane: 1, pools: [("db", 1)], cluster, in: site)
    #expect(smaller.controlPlane.hosts == ["h3"] && smaller.pools[0].hosts == ["h5"])
    for index in site.hosts.indices where site.hosts[index].name == "h3" { site.hosts[index].status.phase = .notReady }
    let without = cluster.spec.scaled(controlPlane: 1, cluster, in: site)
    #expect(without.controlPlane.hosts == ["h2"], "the one that does not respond goes first")
    let larger = cluster.spec.scaled(pools: [("db", 3), ("web", 1)], cluster, in: site)
    #expect(larger.pools.map(\.replicas) == [3, 1] && larger.pools[0].hosts == ["h5"])
    try scene.run(.changeCluster(name: "edge", spec: smaller, expecting: nil))
    #expect(Set(try scene.machines().compactMap { $0.host?.name }) == ["h3", "h5"])
  }

  @Test func onlyAHostBehindARouterGetsATunnel() throws {
    let scene = try Scene(hosts: 3)
    for (name, network) in [("h1", "192.168.77.1/24"), ("h2", "192.168.77.2/25"), ("h3", "192.168.77.3/24")] {
      var host = try scene.host(name)
      var inventory = Self.inventory
      inventory.interfaces[0].addresses = [network]
      host.status.inventory = inventory
      try scene.site.store.write(epoch: nil) { _ = try $0.put(host, expecting: nil) }
    }
    try scene.run(.createCluster(name: "edge", spec: scene.spec(1, 2), labels: [:]))
    #expect(try scene.machines().map(\.status.link?.tunnel) == [false, true, false])
  }

  private static let inventory = Inventory(
    hostname: "h", architecture: "x86_64", operatingSystem: "Linux", kernel: "6.1.0", cpuCount: 4,
    memoryBytes: 8 << 30, cgroupMode: "v2", canSetOOMScore: true, swapBytes: 0, hasKernelModules: true, machineID: "m",
    productUUID: "p", disks: [],
    interfaces: [.init(name: "eth0", hardwareAddress: "02:00:00:00:00:01", addresses: [], up: true)],
    clockSkewSeconds: 0)

  @Test func namesAreOrderedAsPeopleCount() {
    let names = ["h10", "h2", "h1", "a", "h2b"].sorted(by: NaturalOrder.precedes)
    #expect(names == ["a", "h1", "h2", "h2b", "h10"])
  }

  /// etcd lists it by its address alone. Its machine must find it, to join again or to remove it.
  @Test func `a member that has never started belongs to its machine`() throws {
    let scene = try Scene(hosts: 3)
    try scene.create(3, 0)
    let cluster = try scene.cluster()
    let machine = try #require(try scene.machines().last)
    var seen = try #require(cluster.status.observed)
    let index = try #require(seen.etcd.firstIndex { $0.name == machine.spec.nodeName })
    (seen.etcd[index].name, seen.etcd[index].voting) = ("https://\(machine.address):2380", false)
    let now = scene.site.now
    scene.site.overhear(
      [Observation(object: cluster.uid, source: "test", sequence: 1, observedAt: now, value: .cluster(seen))], now: now)
    #expect(try scene.runUntil { try scene.cluster().status.observed?.etcd[index].voting == false })
    #expect(try scene.cluster().status.observed?.etcd[index].name == machine.spec.nodeName)
  }

  @Test func `a change that is being aborted is not taken for done`() throws {
    let scene = try Scene(hosts: 4)
    try scene.create(1, 1)
    let change = try scene.change { $0.pools[0].replicas = 3 }
    let name = try #require(try scene.site.submit(change).operation).name
    #expect(try scene.site.submit(change).operation?.name == name, "asked for again, it is the same operation")
    try scene.site.submit(.abort(operation: name))
    let error = #expect(throws: EaselError.self) { try scene.site.submit(change) }
    #expect(error?.code == "OperationRunning" && error?.message.contains("being aborted") == true, "\(error as Any)")
  }

  /// The engine reads a site without its ended operations.
  @Test func `an operation gets no name that an ended one has`() throws {
    let scene = try Scene(hosts: 4)
    try scene.create(1, 1)
    var site = try scene.site.snapshot()
    site.operations = Objects()
    let admitted = try Admission.admit(
      scene.change { $0.pools[0].replicas = 2 }, as: Actor(name: "test"), in: site, now: scene.site.now,
      isTaken: { $0 == "scale-edge-1" }, newUID: { "new" })
    #expect(admitted.submission.operation?.name == "scale-edge-2")
  }
}
