import EaselEngine
import EaselModel
import EaselTerminal
import Testing

@testable import EaselConsole

struct RefusalScenarios {
  @Test func `a first upgrade at a window asks for the window, and is then scheduled`() async throws {
    let (player, site) = try await Player.withCluster()
    player.user.resize(Size(width: 120, height: 35))
    await player.go("upgrade edge")
    await player.choose("when", "window")
    await player.act("form.next")
    await player.fill("maintenance.windows", "Sat 02:00-05:00")
    await player.fill("maintenance.timeZone", "Atlantis")
    await player.act("form.next")
    #expect(player.problem(of: "maintenance.timeZone")?.contains("no time zone") == true)
    await player.fill("maintenance.timeZone", "Paris")
    #expect(player.shows("Europe/Paris"))
    await player.act("form.next")
    await player.confirmPlan()
    #expect(player.plan?.awaitsConfirmation == true && player.shows("in the window from Sat"), "\(player.screen)")
    await player.confirmPlan()
    for _ in 0..<200 where try !site.snapshot().operations.contains(where: \.isWaitingAsPlanned) { site.advance() }
    site.advance(steps: 10)
    await player.look()
    #expect(player.shows("Scheduled for Sat 02:00") && player.shows("Wait for the window"), "\(player.screen)")
    #expect(!player.screen.lowercased().contains("blocked"))
    #expect(player.user.app.farewell.contains("is scheduled for Sat 02:00"))
    await player.go("clusters")
    #expect(player.shows("Scheduled for Sat 02:00"), "\(player.screen)")
    await player.go("operations")
    await player.act("operation.approve")
    #expect(player.shows("outside the window") && player.shows("The API pauses"), "\(player.screen)")
    await player.confirm()
    site.advance(steps: 2)
    await player.go("clusters")
    await player.look()
    #expect(player.shows("Upgrading") && !player.shows("bad:"), "\(player.screen)")
    site.finish()
    let learnt = LearntTimes(.upgradeCluster, in: try site.snapshot().operations)
    #expect(try #require(learnt.step("backup-etcd", items: 1)).seconds < 60)
  }

  @Test func `a remedy that is left stays a choice, in plain words`() async throws {
    let (player, _) = try await Player.withCluster()
    await player.go("renew edge")
    await player.act("plan.schedule")
    await player.press(.c("w"), .escape)
    #expect(player.shows("> Set a window for edge ... <"), "\(player.screen)")
    #expect(!player.shows("easel set") && !player.shows("NoWindow"))
    await player.press(.enter)
    #expect(player.open is ClusterSectionScreen)
    await player.press(.escape, .down, .enter)
    #expect(player.plan == nil)
  }

  @Test func `a remedy that is an operation is followed, and then the plan is made again`() async throws {
    let (player, site) = try await Player.withCluster()
    await player.go("upgrade edge")
    try site.elsewhere(.run(.renewCertificates, cluster: "edge").at(.approval))
    site.finish()
    await player.look()
    #expect(player.user.app.farewell.contains("waits for approval"))
    await player.act("form.next")
    #expect(player.shows("run now <") && player.shows("[ Abort "), "\(player.screen)")
    await player.press(.enter)
    await player.confirm()
    #expect(player.open is OperationDetailScreen)
    site.finish()
    await player.look()
    #expect(player.plan?.awaitsConfirmation == true, "\(player.screen)")
  }

  @Test func `a refused change without a plan offers its remedies, and returns to its page`() async throws {
    let (player, _) = try await Player.withCluster()
    await player.go("hosts")
    let error = EaselError(.refused, .dataAtRisk, "data is at risk", advice: "see: \(easel: "diagnose edge")")
    player.user.mailbox.post(
      .submitted(.failure(error), command: "", from: try #require(player.user.app.stack.last).number))
    await player.user.settle()
    await player.press(.enter)
    #expect(player.open is DiagnosisScreen)
    await player.press(.escape)
    #expect(player.open is HostsScreen)
  }
}
