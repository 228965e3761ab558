import EaselFiles
import EaselFleet
import EaselModel
import EaselProcess
import EaselTerminal
import Testing

@testable import EaselCLI
@testable import EaselConsole

struct FleetScreenTests {
  @Test func `findings lead to their sites, and a site to its report and its decision`() async throws {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let opened = try await onOwnThread {
      var environment = ConsoleEnvironment(site: nil, actor: Actor(name: "alice"))
      try environment.open(SimulatedFleet.create(folder.path + "/shops", name: "shops", count: 90, signer: "alice"))
      environment.clock = { [now = environment.fleet?.feed.view.syncedAt] in now ?? .zero }
      environment.commandLine = EmbeddedCommandLine(site: SiteSession(fleet: folder.path + "/shops"))
      return environment
    }
    let player = Player(nil) { $0 = opened }
    await player.press(.escape)
    for text in ["SIMULATED", "[Sites]", "90 sites  1 critical  1 silent", "5 sites: disk full"] {
      #expect(player.shows(text), "\(player.screen)")
    }
    await player.press(.c("2"), .down, .enter)
    #expect(player.shows("shop-89") && !player.shows("shop-61") && player.shows("= decide"), "\(player.screen)")
    await player.press(.enter)
    #expect(player.shows("controlPlane.replicas: 3 at the site"), "\(player.screen)")
    await player.press(.c("="))
    #expect(player.shows("What the site has"), "\(player.screen)")
    for size in [Size(width: 200, height: 60), Size(width: 40, height: 10), Size(width: 20, height: 4)] {
      let other = Player(nil, size: size) { $0 = opened }
      await other.press(.tab, .tab, .tab)
      #expect(other.shows("Easel") && other.shows("host1 does not respond") == (size.width == 200), "\(other.screen)")
    }
  }
}
