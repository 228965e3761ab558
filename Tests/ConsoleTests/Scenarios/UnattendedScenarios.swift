import EaselEngine
import EaselModel
import EaselTerminal
import Testing

@testable import EaselConsole

struct UnattendedScenarios {
  @Test func `a renewal is scheduled on its plan, and approved on its page`() async throws {
    let (player, site) = try await Player.withCluster()
    await player.go("renew edge")
    await player.act("plan.schedule")
    await player.press(.c("a"))
    await player.confirmPlan()
    #expect(player.shows("$ easel renew certificates edge --at approval"), "\(player.screen)")
    site.finish()
    await player.look()
    #expect(player.shows("waits for approval") && !player.shows("engine blocked"), "\(player.screen)")
    await player.act("operation.approve")
    await player.confirm()
    site.finish()
    let operation = try site.snapshot().operations.first { $0.spec.verb == .renewCertificates }
    #expect(operation?.status.phase == .succeeded && operation?.spec.approvedBy != nil)
  }

  @Test func `only a site that has never chosen is offered automation`() throws {
    var site = Fixture.site.snapshot
    site.site.spec = Site.Spec()
    #expect(Attention.unattended(site).map(\.place) == [.shortcut("site.automation")])
    site.site.spec.automation.repair = .off
    #expect(Attention.unattended(site).isEmpty)
  }
}
