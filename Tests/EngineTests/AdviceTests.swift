import EaselEngine
import EaselModel
import EaselSimulation
import Testing

/// What a refusal or a plan advises works in that situation.
@Suite struct SituationAdviceTests {
  private let actor = Actor(name: "alice")

  private func refusal(of intent: Intent, in scene: Scene) -> String {
    #expect(throws: EaselError.self) { try scene.site.submit(intent) }?.advice ?? ""
  }

  @Test(arguments: ["--pod-cidr", "--service-cidr"])
  func `a network that contains the hosts is blamed on its option, and a blocked plan has no duration`(option: String)
    throws
  {
    let scene = try Scene(hosts: 2)
    var spec = scene.spec(1, 1)
    if option == "--pod-cidr" {
      spec.network.podCIDR = "192.168.0.0/16"
    } else {
      spec.network.serviceCIDR = "192.168.0.0/16"
    }
    let plan = try Preview.of(
      .createCluster(name: "edge", spec: spec, labels: [:]), as: actor, in: scene.site.snapshot())
    #expect(plan.text.contains(option) && !plan.text.contains("Add hosts"))
    #expect(
      plan.text.hasSuffix("Blocked before its first step: see the obstacles above\n") && plan.expectedSeconds == 0)
  }

  @Test func `a failure names the host, and the way to reset a host that a stopped operation holds works`() throws {
    let scene = try Scene(hosts: 2)
    try scene.create(1, 0)
    scene.site.world.fillDisk(UID("host-2"), true)
    let operation = try scene.run(scene.change { $0.pools = [Cluster.Pool(name: "workers", replicas: 1)] })
    #expect(operation.status.phase == .stopped && operation.status.message.contains("failed on h2: "))
    #expect(!operation.stoppedAdvice.text.contains("easel skip"))
    #expect(refusal(of: .host(.reset, names: ["h2"]), in: scene).contains("easel abort \(operation.name)"))
    scene.site.world.fillDisk(UID("host-2"), false)
    try scene.run(.abort(operation: operation.name))
    #expect(try scene.run(.host(.reset, names: ["h2"])).status.phase == .succeeded)
  }

  @Test func `the only control plane cannot be removed, so that is not advised`() throws {
    let scene = try Scene(hosts: 2)
    try scene.create(1, 1)
    #expect(refusal(of: .host(.reset, names: ["h1"]), in: scene).hasSuffix("easel delete cluster edge"))
    #expect(
      refusal(of: .removeHost(name: "h2", force: false), in: scene).hasSuffix("easel remove machine edge-workers-1"))
  }

  @Test func `every plan with a drain says what it deletes`() throws {
    let scene = try Scene(hosts: 2)
    try scene.create(1, 1)
    let drain = Intent.run(.drainMachine, cluster: "edge", machine: "edge-workers-1")
    for intent in [drain, try scene.change { $0.pools[0].replicas = 0 }] {
      #expect(try Preview.of(intent, as: actor, in: scene.site.snapshot()).text.contains("bare pods and emptyDir data"))
    }
    #expect(try Preview.of(drain, as: actor, in: scene.site.snapshot()).permanent.count == 1)
  }

  @Test func `a plan warns of hosts with the same machine ID`() throws {
    let scene = try Scene(hosts: 3)
    var site = try scene.site.snapshot()
    let create = Intent.createCluster(name: "edge", spec: scene.spec(1, 1), labels: [:])
    #expect(try Preview.of(create, as: actor, in: site).warnings == nil)
    site.hosts = Objects(
      site.hosts.map { host in
        var host = host
        host.status.inventory =
          SimulatedHost(uid: host.uid, name: host.name, address: host.spec.address).observation.inventory
        if host.name != "h1" { host.status.inventory?.machineID = "cloned" }
        return host
      })
    let plan = try Preview.of(create, as: actor, in: site)
    #expect(plan.completes && plan.warnings?.count == 1 && plan.text.contains("host h2 has the same machine ID as h3"))
  }
}
