import EaselEngine
import EaselModel
import EaselPlans
import EaselSimulation
import Testing

@Suite struct AgentUpgradeTests {
  private let scene: Scene

  init() throws {
    scene = try Scene(hosts: 3)
    try scene.create(1, 1)
  }

  private func report(_ capabilities: [String], from name: String) throws {
    var host = try scene.host(name)
    host.status.agentCapabilities = capabilities
    try scene.site.store.write(epoch: nil) { _ = try $0.put(host, expecting: nil) }
    try scene.site.replaceLeader()
  }

  private func upgrade(to minor: Int) throws -> Intent {
    try scene.change { $0.kubernetesVersion = KubernetesVersion(major: 1, minor: minor, patch: 1) }
  }

  private func upgradedAgents(by intent: Intent) throws -> [String] {
    let operation = try scene.run(intent)
    #expect(operation.status.phase == .succeeded, "\(operation.status.message)")
    return try scene.site.snapshot().tasks
      .filter { $0.spec.operation?.uid == operation.uid && $0.spec.verb == .upgradeHostAgent }
      .compactMap(\.spec.target.host?.name).sorted()
  }

  @Test func `the plan of an upgrade shows the agent's upgrade before the backup`() throws {
    try report([], from: "h1")
    let plan = try Preview.of(try upgrade(to: 32), as: Actor(name: "test"), in: try scene.site.snapshot())
    #expect(plan.steps.prefix(2).map(\.verb) == [.upgradeHostAgent, .backup])
  }

  @Test func `an agent that restores all or nothing gets no automatic or partial repair`() throws {
    let site = try UnattendedSite(scene)
    try report(["send-files", "member"], from: "h2")
    scene.site.world.editByHand(.runtimeSetting, on: "host-2")
    scene.site.world.setDefect(.fileMissing, on: "host-2")
    try site.run(days: 1)
    #expect(site.submitted.isEmpty && site.firing.first?.automation?.first?.contains("of an earlier release") == true)
    #expect(
      scene.refusal(.run(.repairCluster, cluster: "edge", arguments: ["item": "00-easel.conflist"])) == "DataAtRisk")
    #expect(try scene.run(.run(.repairCluster, cluster: "edge")).status.phase == .succeeded)
  }

  @Test func `a step about a host names the host`() throws {
    let plan = try Preview.of(.host(.upgrade, names: ["h3"]), as: Actor(name: "test"), in: try scene.site.snapshot())
    #expect(plan.text.contains("upgrade the agent on h3"))
  }

  @Test func `only agents that lack a capability are upgraded, again after a fallback`() throws {
    try report([], from: "h1")
    try report(
      [
        "send-files", "owner-only-queries", "usage", "container-logs", "member", "items", "dns-placement",
        "volumes", "adoption", "of-a-later-release",
      ],
      from: "h2")
    #expect(try upgradedAgents(by: upgrade(to: 32)) == ["h1"])
    #expect(try upgradedAgents(by: upgrade(to: 33)) == [])
    try report(["send-files"], from: "h1")
    #expect(try upgradedAgents(by: upgrade(to: 34)) == ["h1"])
  }

  @Test func `an operation that needs no capability works with an old agent`() throws {
    try report([], from: "h1")
    #expect(try upgradedAgents(by: .host(.drain, names: ["h2"])) == [])
  }

  @Test(arguments: ["h1", "h3"])
  func `the agent of a member or a free host is upgraded on request`(name: String) throws {
    try report([], from: name)
    #expect(try upgradedAgents(by: .host(.upgrade, names: [name])) == [name])
    #expect(try !scene.host(name).lacksAgentCapabilities)
    #expect(try scene.cluster().status.phase == .running)
  }
}
