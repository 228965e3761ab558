import EaselAgentProtocol
import EaselAppliance
import EaselClusterAPI
import EaselEngine
import EaselFiles
import EaselModel
import EaselSimulation
import EaselSiteAPI
import EaselTerminal
import Foundation
import Synchronization
import Testing

@testable import EaselCLI
@testable import EaselConsole

/// `make pictures`: every page of the sample site, of a fleet and of a box, healthy and broken.
struct PictureTests {
  private static let folder = ProcessInfo.processInfo.environment["EASEL_PICTURES"]

  @Test(.enabled(if: folder != nil))
  func `every page has its pictures`() async throws {
    var drawn: Set<String> = []
    for isBroken in [false, true] {
      let gallery = try Gallery(folder: "\(Self.folder ?? "")/\(isBroken ? "broken" : "healthy")")
      try await addSample(to: gallery, isBroken: isBroken)
      try await addOtherModes(to: gallery)
      let fleet = try await FleetPages(isBroken: isBroken)
      for page in FleetPages.all { try gallery.add(await fleet.player(at: page.keys), as: page.name) }
      try await addBox(to: gallery, isBroken: isBroken)
      try gallery.writeIndex()
      drawn.formUnion(gallery.screenTypes)
    }
    let missing = try declaredScreens().subtracting(drawn).sorted()
    #expect(missing == [])
  }

  private func declaredScreens() throws -> Set<String> {
    let root = DocsTests.root + "Sources/EaselConsole/"
    let files = try FileManager.default.subpathsOfDirectory(atPath: root).filter { $0.hasSuffix(".swift") }
    let lines = try files.flatMap { try String(contentsOfFile: root + $0, encoding: .utf8).split(separator: "\n") }
    return Set(
      lines.filter { $0.hasPrefix("struct ") && $0.hasSuffix("Screen {") }.map {
        String($0.dropFirst(7).prefix(while: \.isLetter))
      })
  }

  private func addSample(to gallery: Gallery, isBroken: Bool) async throws {
    let drafts = try TemporaryFolder()
    defer { withExtendedLifetime(drafts) {} }
    let deadHosts = isBroken ? ["sim-2", "sim-3"] : []
    let (player, site) = try await Player.withSample(size: Player.laptop, hosts: 12) { environment in
      environment.fake.reply = { request in
        guard let check = request as? CheckNetwork, !deadHosts.contains(check.host) else { return nil }
        return ["gateway", "DNS", "time"].map { NetworkCheck($0, .ok, "simulated") }
      }
      environment.files = LocalFiles(site: environment.client, draftFolder: drafts.path)
      environment.commandLine = EmbeddedCommandLine(site: SiteSession(FakeBackend(client: environment.client)))
      environment.blocking = { work in Thread.detachNewThread(work) }
    }
    for host in deadHosts { await player.kill(host, on: site) }
    try await gallery.explore(player)
    for (name, key): (String, Key) in [("palette", .c("a")), ("go to", .c(":")), ("commands", .c("@"))] {
      let next = Player(copying: player)
      await next.press(key)
      try gallery.add(next, as: name)
    }

    let copies = Player(copying: player)
    await copies.act("site.copies")
    await copies.type("/mnt/copies")
    await copies.act("form.next")
    try gallery.add(copies, as: "review")
    var keyPage = try #require(copies.open as? CommandScreen)
    keyPage.page = .recoveryKey(RecoveryKeyPage(key: Secret("K3QF-8ZTM-0D4W-HX72-9BNC-5RAV-E61Y-T4GP")))
    try gallery.add(Player(copying: player, opening: keyPage), as: "recovery key")
    for screen in try rareScreens(player.user.app.surroundings) {
      let next = Player(copying: player, opening: screen)
      await next.user.settle()
      try await gallery.explore(next)
    }

    await player.act("cluster.create")
    await player.chooseOwnHosts()
    await player.fill("name", "edge")
    for step in 1..<12 where player.plan == nil {
      try gallery.add(player, as: "wizard \(step)")
      await player.act("form.next")
    }
    try gallery.add(player)
    let steps = Player(copying: player)
    await steps.press(.c("*"))
    try gallery.add(steps)
    await player.confirmPlan()
    site.wait(seconds: 45)
    if isBroken { await player.kill("sim-7", on: site) } else { await player.look() }
    try gallery.add(player, as: "provisioning")
    await player.go("overview")
    try gallery.add(player, as: "overview during provisioning")
  }

  /// They need a box's image, a change by hand, a file or a command.
  private func rareScreens(_ surroundings: Surroundings) throws -> [any ConsoleScreen] {
    var cluster = try #require(surroundings.site?.cluster("sample"))
    cluster.status.observed?.defects = ["etcd", "kube-apiserver"].map {
      ClusterObservation.Defect(.changed, "/etc/kubernetes/manifests/\($0).yaml", on: "sim-1")
    }
    let differences = try #require(
      DifferencesScreen(.repairCluster, on: cluster, title: "Repair sample", confirm: "Repair"))
    cluster.spec.use(OSImage.demos[0])
    let folder = CreatedProfileFolder(
      path: "/home/alice/shop", files: ["profile.yaml", "values/cilium.yaml"], notes: [])
    let list = try #require(Shortcut.open(["get", "hosts"], surroundings))
    let command = TextScreen(surroundings.files.definition(of: cluster), title: "A text", tab: .clusters)
    return [
      command, list, differences,
      UpgradeImageScreen(cluster, surroundings), ProfileFolderScreen(folder),
      AddOnLogScreen("logs", of: "sample"),
    ]
  }

  /// The pages that the sample does not lead to.
  private func addOtherModes(to gallery: Gallery) async throws {
    try await gallery.explore(Player(nil))
    let site = try ControllerScenarios().site()
    site.finish()
    let player = Player(site, size: Player.laptop)
    await player.user.settle()
    await player.press(.c("0"))
    try await gallery.explore(player)
    await player.go("cluster cloud")
    try gallery.add(player)
    await player.act("cluster.objects")
    try gallery.add(player)
  }

  private func addBox(to gallery: Gallery, isBroken: Bool) async throws {
    let (_, site) = try await Player.withCluster(workers: 1)
    if isBroken { try site.elsewhere(.host(.powerOff, names: ["sim-2"])) }
    site.finish()
    site.wait(seconds: 60)
    let lines = try SiteLine.all(of: site.snapshot())
    let box = FakeBox {
      $0.hasPassword = true
      $0.role = .site(lines)
      $0.system?.secureBoot = !isBroken
    }
    box.state.withLock { $0.password = "long enough" }
    let user = await BoxTests().open(box)
    try gallery.add(user.app, as: "box")
    await BoxTests().answer(user, "", "long enough")
    try gallery.add(user.app, as: "box menu")
    for key in "FCnNdKpUkbPZ" {
      let next = await BoxTests().open(box)
      await BoxTests().answer(next, "", "long enough")
      next.press(.c(key))
      await next.settle()
      try gallery.add(next.app, as: "box key \(key.isUppercase ? "shift" : "") \(key)")
    }
  }
}

/// Gives the console's command line the site of a test.
private struct FakeBackend: Backend {
  let client: any SiteClient

  func connect(state: String?, options: SessionOptions, as user: UserLookup?) -> SiteConnection {
    SiteConnection(client, stateDirectory: nil, hasSite: true)
  }
  func localClient() -> any SiteClient { client }
  func handOver(state: String?, say: (String) -> Void) {}
  func serve(state: String?, as user: UserLookup?) throws { throw FakeServices.unavailable }
  func runEngine(state: String?, untilIdle: Bool, verbose: Bool, pace: Double?) throws {
    throw FakeServices.unavailable
  }
}
