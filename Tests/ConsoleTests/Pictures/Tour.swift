import EaselModel
import EaselTerminal
import Testing

@testable import EaselConsole

/// The frames of the README's animation: a cluster is created, watched, broken and repaired on a simulated site.
struct Tour {
  private(set) var frames: [(grid: Grid, seconds: Double)] = []
  private let site = PlaySite(hosts: 7)
  private let player: Player

  init() async throws {
    player = Player(site, size: Player.laptop) { $0.fake.monitors = true }
    await player.user.settle()
    await player.act("cluster.create")
    await player.chooseOwnHosts()
    await player.fill("name", "edge")
    record(1.5)
    for _ in 0..<12 where player.plan == nil {
      if player.open.plainForm?["controlPlane"] != nil { await player.choose("controlPlane", "3") }
      if player.open.plainForm?["workers"] != nil { await player.fill("workers", "2") }
      await player.act("form.next")
    }
    try await confirm()
    await showOverview(with: "all well")

    try await change(.host(.powerOff, names: ["sim-2"]))
    await showOverview(with: "ONE MORE FAILURE LOSES QUORUM")
    await player.act("open")
    for _ in 0..<5 where !player.shows("easel replace machine") {
      record(0.6)
      await player.press(.down)
    }
    record(2)
    await player.act("open")
    try await confirm()
    try await change(.removeHost(name: "sim-2", force: true))
    await showOverview(with: "all well")
  }

  private func change(_ intent: Intent) async throws {
    try site.submit(intent, as: Actor(name: "alice"))
    site.finish()
    site.wait(seconds: 30)
    await player.look()
  }

  private mutating func record(_ seconds: Double) { frames.append((player.user.grid, seconds)) }

  /// Confirms the plan, and follows its operation to the end.
  private mutating func confirm() async throws {
    try #require(player.plan != nil, "\(player.screen)")
    record(3)
    await player.confirmPlan(name: player.plan?.changes.namesToType(for: []).first)
    for _ in 0..<40 where try site.snapshot().isMoving {
      site.wait(seconds: 10)
      await player.look()
      record(0.5)
    }
    try #require(try site.snapshot().operations.allSatisfy { $0.status.phase == .succeeded } && player.plan == nil)
  }

  private mutating func showOverview(with text: String) async {
    await player.go("overview")
    #expect(player.shows(text), "\(player.screen)")
    record(3)
  }
}
