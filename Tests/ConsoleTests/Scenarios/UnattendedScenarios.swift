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

  @Test func `a cluster is backed up and gets a window while an operation waits`() async throws {
    let (player, site) = try await Player.withCluster()
    _ = try site.elsewhere(.run(.renewCertificates, cluster: "edge").at(.approval))
    site.finish()
    await player.look()
    await player.go("cluster edge")
    await player.act("cluster.backup")
    await player.confirmPlan()
    site.finish()
    #expect(try site.snapshot().objects[Backup.self].count == 1, "\(player.screen)")
    await player.look()
    await player.go("settings edge")
    await player.type("/Windows")
    await player.press(.enter, .enter)
    await player.fill("maintenance.windows", "Sat 02:00-05:00")
    await player.act("form.next")
    await player.confirmPlan()
    #expect(try site.cluster("edge")?.spec.maintenance.hasWindows == true, "\(player.screen)")
  }

  @Test func `only a site that has never chosen is offered automation`() throws {
    var site = Fixture.site.snapshot
    site.site.spec = Site.Spec()
    #expect(Attention.list(site).contains { $0.text.hasSuffix("turn that on") })
    site.site.spec.automation.repair = .off
    #expect(!Attention.list(site).contains { $0.text.hasSuffix("turn that on") })
  }
}
