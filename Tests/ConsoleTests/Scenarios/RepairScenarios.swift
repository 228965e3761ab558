import EaselEngine
import EaselModel
import EaselSimulation
import EaselTerminal
import Testing

@testable import EaselCLI
@testable import EaselConsole

/// From a failure on the overview to its repair, at 80x24.
struct RepairScenarios {
  private let site = PlaySite(hosts: 4)

  /// Three control planes with a backup; sim-4 is free.
  private func play(killing hosts: String...) async throws -> Player {
    let spec = Cluster.Spec(
      profile: Cluster.ProfileReference(name: "kubeadm", version: "1.0.0"),
      kubernetesVersion: KubernetesVersion(major: 1, minor: 31, patch: 4),
      controlPlane: Cluster.ControlPlane(replicas: 3))
    for intent in [Intent.createCluster(name: "edge", spec: spec, labels: [:]), .run(.backupCluster, cluster: "edge")] {
      _ = try site.elsewhere(intent)
      site.finish()
    }
    for host in hosts { site.strike(host) { $0.kill($1) } }
    site.wait(seconds: 40)
    let player = Player(site, size: Size(width: 80, height: 24)) {
      $0.commandLine = EmbeddedCommandLine(site: SiteSession())
    }
    await player.user.settle()
    return player
  }

  private func choose(_ command: String, _ player: Player) async {
    for _ in 0..<9 where !player.shows(command) { await player.press(.down) }
    await player.press(.enter)
  }

  private func confirm(_ name: String, _ player: Player) async {
    await player.type(name)
    await player.press(.enter, .enter)
    site.finish()
    await player.look()
    #expect(player.shows("Succeeded"), "\(player.screen)")
  }

  @Test func `differences are shown, and restored one by one`() async throws {
    let player = try await play()
    for kind in [HandEdit.Kind.runtimeSetting, .encryptionKey, .dataDirectory] {
      site.strike("sim-1") { $0.editByHand(kind, on: $1) }
    }
    site.wait(seconds: 40)
    await player.look()
    await player.press(.character("2"), .enter, .character("F"))
    #expect(player.shows("+ runtimeSetting (simulated)"), "\(player.screen)")
    await player.press(.down, .space)
    #expect(player.shows("no repair removes a key") && !player.shows("[x]"), "\(player.screen)")
    await player.press(.down, .space, .enter)
    #expect(player.shows("etcd.yaml --force") && player.shows("loses all that was written"), "\(player.screen)")
  }

  @Test func `a dead host is one whole row, and its remedies have the plan that replaces it`() async throws {
    let player = try await play(killing: "sim-1")
    #expect(
      player.shows("Needs attention  1") && player.shows("sim-1 does not respond (control plane)"), "\(player.screen)")
    await player.press(.enter)
    await choose("easel replace machine", player)
    #expect(player.shows("Replace edge-cp-1"), "\(player.screen)")
    await confirm("edge-cp-1", player)
    #expect(try site.snapshot().machines.map(\.host?.name) == ["sim-2", "sim-3", "sim-4"])
  }

  @Test func `a lost quorum is one row; its diagnosis has the evidence and leads to recovery`() async throws {
    let player = try await play(killing: "sim-1", "sim-2")
    #expect(
      player.shows("Needs attention  1") && player.shows("quorum is lost without sim-1, sim-2")
        && player.shows("Quorum lost"), "\(player.screen)")
    await player.press(.c("i"))
    for _ in 0..<9 where !player.shows("easel recover") { await player.press(.down) }
    #expect(player.shows("easel recover cluster edge"))
    await player.press(.pageDown)
    #expect(player.shows("etcd runs on sim-3, but has no leader"), "\(player.screen)")
    await player.press(.enter)
    await confirm("edge", player)
  }

  @Test func `members that nobody could ask are unknown, and the backup is restored on the free host`() async throws {
    let player = try await play(killing: "sim-1", "sim-2", "sim-3")
    await player.go("cluster edge etcd")
    #expect(player.shows("unknown: no member could be asked") && !player.shows("leader"), "\(player.screen)")
    await player.press(.c("T"))
    #expect(player.shows("of changes are lost"), "\(player.screen)")
    await confirm("edge", player)
  }

  @Test func `the command line replaces a machine, and does not remove it`() async throws {
    let player = try await play()
    await player.go("replace edge-cp-2")
    #expect(player.shows("Replace edge-cp-2"), "\(player.screen)")
  }

  @Test func `a host gets another address through its form`() async throws {
    let player = try await play()
    await player.go("set-address sim-2")
    await player.type("192.168.77.50")
    var screen = try #require(player.open as? CommandScreen)
    #expect(screen.input.read()?.words == ["host", "set", "sim-2", "--address", "192.168.77.50"])
  }

  @Test func `a backup that cannot be exported says why`() async throws {
    let player = try await play()
    await player.go("export edge")
    await player.fill("directory", "/media/stick")
    await player.press(.control("n"))
    #expect(player.shows("has no files of backup"), "\(player.screen)")
  }
}
