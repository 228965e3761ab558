import EaselFleet
import EaselModel
import EaselTerminal
import Testing

@testable import EaselConsole

struct FleetScreenTests {
  private func expect(_ player: Player, shows texts: String..., at location: SourceLocation = #_sourceLocation) {
    let words = player.screen.split(separator: " ").joined(separator: " ")
    for text in texts { #expect(words.contains(text), "\(text) in\n\(player.screen)", sourceLocation: location) }
  }

  @Test func `findings lead to their sites, and a site to its report and its decision`() async throws {
    let pages = try await FleetPages(isBroken: true, hasRollout: false)
    let player = await pages.player(at: [.escape], size: Size(width: 80, height: 24), glyphs: .ascii)
    expect(player, shows: "SIMULATED", "[Overview]", "south 50 X?!!!*" + String(repeating: "o", count: 44) + " ")
    await player.press(.c("2"))
    expect(player, shows: "[Sites]", "200 sites 3 critical 4 silent", "3 sites: host down 11 sites: disk full")
    await player.press(.c("3"), .end, .enter)
    #expect(player.shows("shop-89") && !player.shows("shop-61") && player.shows("= decide"), "\(player.screen)")
    await player.press(.enter)
    expect(player, shows: "controlPlane.replicas: 3 at the site")
    await player.press(.c("="))
    expect(player, shows: "What the site has")
    for size in [Size(width: 200, height: 60), Size(width: 40, height: 10), Size(width: 20, height: 4)] {
      let other = await pages.player(at: [.tab, .tab, .tab, .tab], size: size)
      #expect(other.shows("Easel") && other.shows("host1 does not respond") == (size.width == 200), "\(other.screen)")
    }
    let view = try await pages.view()
    let site = try view.site("shop-61")
    let report = ReportPage(site, pages.fleet.report(of: site), view.settings, now: .wallClock())
    #expect(report.lines.joined().contains(Span("Critical", .critical)))
  }

  @Test(arguments: [false, true])
  func `every page has the verdict, and none is a transcript`(isBroken: Bool) async throws {
    let pages = try await FleetPages(isBroken: isBroken)
    for (name, keys) in FleetPages.all {
      let player = await pages.player(at: keys)
      let header = String(player.screen.prefix { $0 != "\n" })
      #expect(header.contains(isBroken ? "3 sites CRITICAL" : "all well"), "\(name)")
      #expect(!player.shows("$ easel") && !player.shows("[y/N]"), "\(name)")
    }
  }

  @Test func `a rollout goes from its form over its plan to the Overview, and all tabs agree`() async throws {
    let pages = try await FleetPages(isBroken: true, hasRollout: false)
    let toLabels: [Key] = [.c("2"), .c("u"), .down, .space, .tab, .tab, .tab]
    expect(await pages.player(at: toLabels), shows: "v1.36", "region=north")
    let toPlan: [Key] = toLabels + "region=south".map(Key.c) + [.control("n")]
    expect(
      await pages.player(at: toPlan), shows: "v1.35.6 -> v1.36.1 at 50 sites", "cannot be undone", "6 of these sites",
      "shop-61: critical, host down", "shop-141: silent", "shop-89: diverged", "> Cancel <")
    _ = await pages.player(at: toPlan + [.enter])
    #expect(try await pages.view().rollout == nil)

    let player = await pages.player(at: toPlan + [.tab, .enter])
    expect(player, shows: "[Overview]", "1 waiting", "45 planned, 6 of them in trouble")
    await player.press(.c("r"))
    expect(player, shows: "[Overview]", "1 healthy", "4 waiting", "released wave 2")
    await player.press(.c("r"), .c("r"), .c("4"))
    expect(player, shows: "shop-61 3 applied Critical v1.36.1", "shop-89 3 not applied Healthy v1.35.6")
    let feed = FleetFeed(try await pages.view(), stamp: [], now: .wallClock())
    #expect(feed.rolloutRows.count == 50)
    for (entry, site) in feed.rolloutRows {
      #expect(entry.applied == (site.versions == ["v1.36.1"]), "\(site.name)")
      #expect(entry.applied == (site.order == "Applied"), "\(site.name)")
    }
  }

  @Test(arguments: [1, 4, 30, 5000])
  func `the cells of 10,000 sites fit, and a single critical site keeps its own`(groupCount: Int) {
    var counts: [String: MarkCounts] = [:]
    for site in 0..<10_000 {
      let mark: SiteMark = site == 9999 ? .critical : site % 7 == 0 ? .warning : .healthy
      counts["g\(site % groupCount)", default: MarkCounts()][mark] += 1
    }
    let map = SiteMap(label: "region", counts: counts)
    for width in [36, 76, 196] {
      for height in [1, 3, 12, 60] {
        let lines = map.layout(width: width, height: height, glyphs: .ascii).lines
        let text: String = lines.map(\.plainText).joined()
        let total: Int = map.groups(limit: height).map(\.counts.total).reduce(0, +)
        #expect(lines.count <= height && lines.allSatisfy { $0.cellWidth <= width })
        #expect(text.filter { $0 == "X" } == "X")
        #expect(total == 10_000)
      }
      let widths = barWidths([1, 9999, groupCount], width: width)
      #expect(widths.reduce(0, +) == width && !widths.contains(0))
    }
  }

  @Test func `an empty form for a rollout is refused without the names of fields that it lacks`() async throws {
    let player = try await FleetPages(isBroken: false, hasRollout: false).player(at: [.c("u"), .control("n")])
    #expect(player.shows("fill in what to roll out") && !player.shows("Release of Easel"), "\(player.screen)")
  }
}
