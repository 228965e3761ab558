import EaselEngine
import EaselModel
import EaselSimulation
import EaselTerminal
import Testing

@testable import EaselConsole

/// The key, the form and the command text that a workflow gets from its declaration.
struct WorkflowScenarios {
  @Test func `the agent of the selected host is upgraded`() async throws {
    let site = PlaySite(hosts: 2)
    let player = Player(site, size: Size(width: 80, height: 24))
    await player.user.settle()
    await player.go("hosts")
    await player.act("host.upgrade-agent")
    await player.confirm()
    #expect(try site.snapshot().operations.count { $0.spec.verb == .upgradeHost } == 1, "\(player.screen)")
    #expect(player.shows("$ easel host upgrade "), "\(player.screen)")
  }

  @Test(arguments: [1, 3])
  func `a backup asks for the control plane only where there are several`(controlPlanes: Int) async throws {
    let site = PlaySite(hosts: 6)
    let player = Player(site, size: Size(width: 80, height: 24))
    await player.user.settle()
    try await player.create("edge", on: site, controlPlane: controlPlanes)
    await player.go("backup edge")
    if controlPlanes > 1 {
      await player.choose("from", "edge-cp-2")
      await player.press(.enter)
    }
    await player.confirmPlan()
    let operation = try #require(
      try site.snapshot().operations.first { $0.spec.verb == .backupCluster }, "\(player.screen)")
    #expect(operation.spec.arguments?["from"]?.name == (controlPlanes > 1 ? "edge-cp-2" : nil))
    #expect(
      player.shows("$ easel backup cluster edge" + (controlPlanes > 1 ? " --from edge-cp-2" : "")), "\(player.screen)")
  }

  @Test func `a cluster with volumes lists them with their use`() async throws {
    let site = PlaySite(hosts: 1)
    let player = Player(site, size: Size(width: 80, height: 24))
    await player.user.settle()
    try await player.create("edge", on: site)
    var volume = ObservedVolume(name: "pv-db", claim: "shop/db", node: "sim-1", path: "/srv/db")
    (volume.usedBytes, volume.capacity) = (3 << 30, "10Gi")
    let uid = try #require(try site.cluster("edge")).uid
    site.strike("sim-1") { world, _ in world.edit(cluster: uid) { $0.volumes = [volume] } }
    site.wait(seconds: 60)
    let other = Player(site, size: Size(width: 80, height: 24))
    await other.user.settle()
    await other.press(.character("2"), .enter, .tab, .tab, .tab)
    #expect(other.shows("[Volumes]") && other.shows("shop/db") && other.shows("3 GiB"), "\(other.screen)")
    try Golden.compare(other.user.grid, with: "cluster-volumes.80x24")
    #expect(other.user.app.offeredHints.filter { $0.action == "open" }.map(\.text) == ["restore"])
  }
}
