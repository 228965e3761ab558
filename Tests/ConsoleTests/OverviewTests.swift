import EaselModel
import EaselSimulation
import EaselTerminal
import Testing

@testable import EaselCLI
@testable import EaselConsole

extension Player {
  static let laptop = Size(width: 120, height: 35)

  /// Where a text first stands on the screen.
  func place(of text: String) throws -> Point {
    let rows = screen.split(separator: "\n", omittingEmptySubsequences: false)
    let y = try #require(rows.firstIndex { $0.contains(text) }, "\(text) is not on\n\(screen)")
    let start = try #require(rows[y].firstRange(of: text)).lowerBound
    return Point(x: rows[y][..<start].count, y: y)
  }

  func style(of text: String) throws -> Style {
    let point = try place(of: text)
    return user.grid[point.x, point.y].style
  }

  func mouse(_ action: Mouse.Action, on text: String, below rows: Int = 0) async throws {
    let point = try place(of: text)
    user.mouse(Mouse(action, at: Point(x: point.x, y: point.y + rows)))
    await user.settle()
  }

  func kill(_ host: String, on site: PlaySite) async {
    site.strike(host) { $0.kill($1) }
    site.wait(seconds: 40)
    await look()
  }
}

struct OverviewTests {
  @Test func `without an engine, the overview does not say that all is well now`() async throws {
    var snapshot = try await Player.withCluster().1.snapshot()
    snapshot.site.spec.simulation = nil
    snapshot.site.spec.automation = Site.Automation()
    snapshot.engineRuns = false
    snapshot.now = snapshot.now.adding(seconds: 45)
    let pane = OverviewPanes(site: SiteView(snapshot)).attention(width: 100)
    #expect(pane?.title.plainText.hasPrefix("No engine is running") == true)
  }

  @Test(arguments: [Size(width: 80, height: 24), Player.laptop])
  func `every page has the verdict, and the selected finding keeps its colour`(size: Size) async throws {
    let (player, site) = try await Player.withSample(size: size)
    #expect(try player.style(of: "CrashLoopBackOff") == Style(.warning, .reverse))
    await player.kill("sim-2", on: site)
    #expect(try player.style(of: "ONE MORE FAILURE LOSES QUORUM") == .alert)
    await player.kill("sim-3", on: site)
    #expect(try player.style(of: "quorum is lost without") == .alert)
    #expect(try player.style(of: "?/5") == .stale)
    for tab in "987654321" {
      await player.press(.c(tab))
      #expect(try player.place(of: "sample: QUORUM LOST").y == 0)
    }
    await player.press(.c("2"))
    #expect(try player.style(of: "> sample") == .alert)
  }

  @Test func `each of seven clusters has its line before any node`() async throws {
    let site = PlaySite(hosts: 21)
    let spec = Cluster.Spec(
      profile: .init(name: "kubeadm", version: "1.0.0"), kubernetesVersion: .init(major: 1, minor: 34, patch: 4),
      controlPlane: .init(replicas: 3), pools: [])
    let names = (1...7).map { "shop-\($0)" }
    for name in names {
      try site.elsewhere(.createCluster(name: name, spec: spec, labels: [:]))
      site.finish()
    }
    for size in [Size(width: 80, height: 24), Player.laptop] {
      let player = Player(site, size: size)
      await player.user.settle()
      for _ in 0..<20 {
        let rows = player.screen.split(separator: "\n").filter { $0.contains("Running") && $0.contains("3/3") }
        #expect(rows.count == names.count, "\(player.screen)")
        await player.press(.down)
      }
    }
  }

  @Test func `the wheel scrolls the pane under it, and titles and hints can be clicked`() async throws {
    let (player, _) = try await Player.withSample(size: Player.laptop)
    let events = try player.place(of: "Recent events").y
    let before = player.screen.split(separator: "\n")
    try await player.mouse(.scrollDown, on: "Recent events", below: 1)
    let after = player.screen.split(separator: "\n")
    #expect(before[...events] == after[...events] && before[events + 1] != after[events + 1])
    await player.press(.c("3"))
    try await player.mouse(.press, on: "CLUSTER")
    #expect(player.shows("CLUSTER↑"))
    try await player.mouse(.press, on: "CLUSTER")
    #expect(player.shows("CLUSTER↓"))
    try await player.mouse(.press, on: "a actions")
    #expect(player.user.app.menu != nil)
  }

  @Test func `the page of a cluster is its dashboard, and its panes open their tabs`() async throws {
    let (player, _) = try await Player.withSample(size: Player.laptop)
    await player.go("cluster sample")
    let facts = ["CrashLoopBackOff", "sim-5", "CPU, last hour", "leader", "Last copy", "Next window", "are met"]
    #expect(facts.filter { !player.shows($0) } == [], "\(player.screen)")
    for _ in 0..<2 { try await player.mouse(.press, on: "Last good backup") }
    #expect(player.shows("[Backups]"))
  }

  @Test func `the palette finds the site's actions by the words of the tour`() async throws {
    let (player, _) = try await Player.withSample { $0.commandLine = EmbeddedCommandLine(site: SiteSession()) }
    let searches: [(Character, String, ActionID)] = [
      ("1", "power", "overview.power-off"), ("3", "alerts", "site.notify"), ("5", "copies", "site.copies"),
    ]
    for (tab, word, action) in searches {
      await player.press(.c(tab), .c("a"))
      await player.type(word)
      #expect(player.user.app.menu?.items.first?.action == action)
      await player.press(.escape)
    }
  }

  @Test func `the tour of a simulated site breaks the sample and repairs it`() async throws {
    let (player, site) = try await Player.withSample(size: Player.laptop)
    for step in ["Break it", "Repair it"] {
      for _ in 0..<2 { try await player.mouse(.press, on: "[ ] \(step)") }
      if player.open is DiagnosisScreen { await player.act("open") }
      await player.confirmPlan()
      site.finish()
      site.wait(seconds: 90)
      await player.look()
      await player.go("overview")
      #expect(player.shows("[x] \(step)"), "\(player.screen)")
    }
  }

  @Test func `the form for an adoption has values that a simulated site accepts`() async throws {
    let (player, _) = try await Player.withSample { $0.commandLine = EmbeddedCommandLine(site: SiteSession()) }
    await player.act("site.adopt-cluster")
    #expect(["NAME", "via"].map { player.open.plainForm?.text(of: $0) } == ["legacy-1", "legacy-1-cp"])
  }

  @Test func `the palette finds a cluster's action while no cluster is selected`() async throws {
    let (player, _) = try await Player.withSample { $0.commandLine = EmbeddedCommandLine(site: SiteSession()) }
    await player.press(.c("5"), .c("a"))
    #expect(!player.shows("Restore a volume"))
    await player.type("restore a volume")
    #expect(player.user.app.menu?.items.map(\.group) == ["sample"])
    await player.press(.enter)
    #expect(player.shows("[Volumes]"), "\(player.screen)")
  }
}
