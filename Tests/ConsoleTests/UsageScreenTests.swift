import EaselModel
import EaselTerminal
import Testing

@testable import EaselConsole

/// The live use of CPUs, memory and disks, on a site whose hosts really respond or not.
struct UsageScreenTests {
  private func play(_ site: PlaySite) async throws -> Player {
    let spec = Cluster.Spec(
      profile: Cluster.ProfileReference(name: "kubeadm", version: "1.0.0"),
      kubernetesVersion: KubernetesVersion(major: 1, minor: 31, patch: 4),
      controlPlane: Cluster.ControlPlane(replicas: 1), pools: [Cluster.Pool(name: "workers", replicas: 1)])
    _ = try site.submit(.createCluster(name: "edge", spec: spec, labels: [:]), as: Actor(name: "alice"))
    site.finish()
    let player = Player(site)
    await player.user.settle()
    return player
  }

  private func wait(_ player: Player, seconds: Int) async {
    for _ in 0..<(seconds * 2) {
      player.user.advance(by: .milliseconds(500))
      await player.user.settle()
    }
  }

  @Test func `a host's page samples it without a write, and shows no old sample`() async throws {
    let site = PlaySite(hosts: 2)
    let player = try await play(site)
    let version = try site.snapshot().version
    await player.press(.c("3"), .enter)
    await wait(player, seconds: 3)
    #expect(player.shows("Usage") && player.shows("4 cores") && player.shows("Disk /") && player.shows("20%"))
    #expect(try site.snapshot().version == version)
    site.partition("sim-1", true)
    await wait(player, seconds: 3)
    #expect(player.shows("unknown: no response from sim-1") && !player.shows("20%"))
    site.partition("sim-1", false)
    await wait(player, seconds: 6)
    #expect(player.shows("20%"))
  }

  @Test func `the list of nodes has the usage of their hosts`() async throws {
    let player = try await play(PlaySite(hosts: 2))
    await player.press(.c("2"), .enter, .tab)
    await wait(player, seconds: 1)
    #expect(player.shows("sim-1: CPU") && player.shows("of 8 GiB, disk / 20%"))
  }

  @Test func `a wide terminal shows the load of hosts, the history of one, and the layers of a profile`() async throws {
    let (player, _) = try await Player.withSample(size: Size(width: 200, height: 60), hosts: 3)
    await player.press(.c("3"))
    let row = try #require(player.screen.split(separator: "\n").first { $0.contains("sim-2 ") })
    #expect(row.contains(/\d+% +\d+%/), "\(row)")
    await player.press(.enter)
    for text in ["CPU, last hour", "Conditions", "Kernel", "Recent tasks"] { #expect(player.shows(text), "\(text)") }
    await player.press(.c("5"), .end)
    for text in ["dashboards", "simulated", "used by sample"] { #expect(player.shows(text), "\(text)") }
  }
}
