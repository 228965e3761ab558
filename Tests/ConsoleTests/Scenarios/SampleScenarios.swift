import EaselModel
import EaselTerminal
import Testing

@testable import EaselConsole

/// What a new user tries on the simulated site.
struct SampleScenarios {
  @Test func `scaling without a free host adds one and continues`() async throws {
    let (player, site) = try await Player.withSample(hosts: 3)
    await player.go("scale sample")
    await player.fill("pool0", "3")
    await player.act("form.next")
    #expect(player.shows("1 more host is needed"), "\(player.screen)")
    await player.confirm()
    site.finish()
    await player.look()
    #expect(player.problem(of: "pool0") == nil)
    await player.act("form.next")
    #expect(player.plan?.awaitsConfirmation == true, "\(player.screen)")
  }

  @Test func `a simulated host is added without typing`() async throws {
    let (player, site) = try await Player.withSample(hosts: 3)
    await player.press(.c("3"), .c("c"))
    #expect(!player.shows("sudo"))
    await player.act("form.next")
    await player.confirm()
    #expect(try site.snapshot().hosts.first(named: "host4") != nil, "\(player.screen)")
  }

  @Test func `rolling out gives a profile to a cluster that lacks it`() async throws {
    let (player, site) = try await Player.withSample(hosts: 3)
    await player.press(.c("5"), .c("u"))
    #expect(player.shows("Give it to"), "\(player.screen)")
    await player.goOnToPlan()
    await player.confirmPlan()
    #expect(
      try site.cluster("sample")?.spec.addOnProfiles.map(\.name) == ["observability", "edge"], "\(player.screen)")
  }

  @Test func `the kubeconfig is announced as a dummy, and the palette leads to the restore of a volume`() async throws {
    let (player, _) = try await Player.withSample(hosts: 3)
    await player.press(.c("2"), .c("K"))
    #expect(player.shows("its kubeconfig is a dummy"))
    await player.press(.escape)
    await player.act("cluster.restore-volume", "open", "form.next")
    #expect(player.plan?.awaitsConfirmation == true && player.shows("shop/data-db-0"), "\(player.screen)")
  }

  @Test func `an idle simulated cluster is not called old`() async throws {
    var snapshot = try await Player.withSample(hosts: 3).1.snapshot()
    snapshot.clusters[0].status.observedAt = snapshot.now.adding(seconds: -600)
    snapshot.clusters[0].status.observedBy = nil
    let player = Player(FrozenSite(SiteView(snapshot)), size: Size(width: 240, height: 60))
    await player.user.settle()
    await player.press(.c("2"))
    #expect(player.shows("10m") && !player.shows(" old") && !player.shows("stale"), "\(player.screen)")
  }

  @Test(arguments: ["1", "2"])
  func `after a creation, the page below has the new cluster selected`(tab: Character) async throws {
    let (player, site) = try await Player.withSample()
    await player.press(.c(tab))
    try await player.create("yard", on: site, workers: 1)
    await player.press(.escape)
    #expect(player.open.subject == Subject(kind: .cluster, name: "yard"), "\(player.screen)")
  }

  @Test(arguments: [Size(width: 80, height: 24), Size(width: 120, height: 35)])
  func `one key selects the first task of the tour that is not done`(size: Size) async throws {
    let (player, site) = try await Player.withSample(size: size)
    try await player.create("yard", on: site, workers: 1)
    await player.press(.escape)
    await player.press(.c("n"), .enter)
    #expect(player.open is UpgradeScreen, "\(player.screen)")
    #expect(player.shows("Tab next field"), "\(player.screen)")
  }

  @Test func `a profile that no cluster has is assigned, and nothing calls that an upgrade`() async throws {
    let (player, _) = try await Player.withSample(hosts: 3)
    await player.press(.c("5"))
    #expect(player.shows("u assign"), "\(player.screen)")
    await player.press(.c("u"))
    #expect(player.open.title.hasPrefix("Assign edge"))
    await player.goOnToPlan()
    #expect(player.open.title.hasPrefix("Assign edge") && player.shows("[ Assign ]"), "\(player.screen)")
  }

  @Test func `the keys of a cluster name its kubeconfig before its deletion`() async throws {
    let (player, _) = try await Player.withSample(size: Size(width: 120, height: 35))
    #expect(player.shows("K kubeconfig"), "\(player.screen)")
  }
}
