import EaselEngine
import EaselModel
import EaselPlans
import EaselSimulation
import EaselTerminal
import Testing

@testable import EaselConsole

struct TimelineTests {
  private func planning(_ site: PlaySite, size: Size, glyphs: GlyphSet = .unicode) async -> Player {
    let player = Player(site, size: size, glyphs: glyphs)
    await player.user.settle()
    await player.planCluster()
    return player
  }

  @Test(arguments: [GlyphSet.unicode, .ascii])
  func `a creation has separate named lanes, an axis, estimates and a live log`(glyphs: GlyphSet) async throws {
    let site = PlaySite(hosts: 6)
    let player = await planning(site, size: Size(width: 120, height: 35), glyphs: glyphs)
    await player.confirmPlan()
    for _ in 0..<60 where !player.shows("step 2 of 4: kubeadm init") {
      site.advance(steps: 3)
      await player.look()
    }
    let rows = player.screen.split(separator: "\n")
    let lane = try #require(rows.firstIndex { $0.contains("edge-cp-1") })
    #expect(rows[lane].contains("prepare") && rows[lane].contains("initialize"), "\(player.screen)")
    #expect(!rows[lane + 1].contains("edge-") && !rows[lane].contains("?"))
    #expect(rows[lane + 2].contains("join") && rows[lane + 2].contains(Glyph.track.text(in: glyphs)))
    #expect(player.shows("0:30") && player.shows("  live") && player.shows("step 2 of 4: kubeadm init"))
    await player.press(.home)
    #expect(!player.shows("step 2 of 4: kubeadm init"))
  }

  @Test func `an operation starts with the time of its plan, and its lanes fit every size`() async throws {
    let site = PlaySite(hosts: 6)
    let player = await planning(site, size: Size(width: 200, height: 60))
    #expect(player.shows("Expected timeline") && !player.shows(" none "))
    let time = try #require(player.screen.firstMatch(of: /hosts, about (\w+)\./)?.1)
    await player.confirmPlan()
    site.advance()
    await player.look()
    #expect(player.shows("about \(time) left"), "\(player.screen)")
    for round in 0..<12 {
      site.advance(steps: 7)
      await player.look()
      let view = try #require(player.user.app.surroundings.site)
      let timeline = Timeline(try #require(view.operation("create-edge-1")), view)
      for width in stride(from: round, to: 220, by: 12) {
        let lines = timeline.lines(width: width, room: width % 23, glyphs: .unicode, selected: "edge-workers-2")
        #expect(lines.count <= width % 23 && lines.allSatisfy { $0.cellWidth <= max(width, 30) })
      }
    }
  }

  @Test func `a download is in the lane of its cluster, and shortened names differ`() async throws {
    let (player, _) = try await Player.withCluster()
    let view = try #require(player.user.app.surroundings.site)
    var operation = try #require(view.operation("create-edge-1"))
    operation.status.steps[0].name = "fetch-content"
    operation.status.steps[0].items[0].name = "v1.34.2-amd64"
    let names = Timeline.lanes(operation, view, width: 44).map { $0[0].text.trimmed }
    #expect(names == ["edge", "edge-cp-1", "~-workers-1", "~-workers-2"])
    #expect(Timeline.shortened(["a-workers-1", "b-workers-1"], to: 8) == ["a-workers-1", "b-workers-1"])
  }

  @Test func `the plan of every verb names each of its hosts, and gives its time once`() async throws {
    let site = try await Player.withCluster().1.snapshot()
    let intents: [Intent] =
      WorkflowCommand.all.map { .run($0.verb, cluster: "edge") }
      + HostAction.allCases.flatMap { action in ["sim-2", "sim-6"].map { Intent.host(action, names: [$0]) } }
    let plans = intents.compactMap { try? Preview.of($0, as: Actor(name: "alice"), in: site) }
    #expect(plans.count > 10)
    for plan in plans {
      let lines = PlanLines.lines(plan, learnt: nil).map(\.plainText)
      #expect(!plan.summary.contains("backup cluster"))
      #expect(
        !lines.contains { $0.split(separator: " ").contains("none") || $0.hasPrefix("Effect") && $0.contains("about") })
      for host in plan.hosts { #expect(lines.contains { $0.hasPrefix("  \(host) ") }, "\(lines)") }
    }
    #expect(TaskVerb.takeOver.impact.words == "joins this site")
  }
}
