import EaselAppliance
import EaselEngine
import EaselSimulation
import EaselSite
import EaselModel
import EaselSiteAPI
import EaselTerminal
import Foundation
import Synchronization
import Testing

@testable import EaselCLI
@testable import EaselConsole

extension Player {
  /// A player at a simulated site with its sample cluster, which has load and a crashing pod.
  static func withSample(
    size: Size = Size(width: 80, height: 24), hosts: Int = 8, change: (inout ConsoleEnvironment) -> Void = { _ in }
  ) async throws -> (Player, PlaySite) {
    let site = PlaySite(hosts: hosts)
    var spec = try site.snapshot().site.spec
    spec.includesVolumes = true
    try site.elsewhere(.configureSite(spec: spec, expecting: nil))
    for intent in try SampleSite.intents(in: site.snapshot()) { try site.elsewhere(intent) }
    site.finish()
    let created = try site.snapshot()
    site.strike(cluster: "sample") { world, _ in SampleSite.addVolume(to: &world, in: created) }
    try site.elsewhere(.run(.backupCluster, cluster: "sample"))
    site.finish()
    let player = Player(site, size: size) { environment in
      environment.fake.monitors = true
      change(&environment)
    }
    await player.user.settle()
    return (player, site)
  }
}

struct DashboardScenarios {
  @Test(arguments: GoldenTests.sizes + [Size(width: 120, height: 40)])
  func `the overview has load, pods and the backup, and one key opens the log of a crashing pod`(size: Size)
    async throws
  {
    let (player, _) = try await Player.withSample(size: size)
    try Golden.compare(player.user.grid, with: "dashboard.\(size.width)x\(size.height)")
    let facts =
      ["CrashLoopBackOff", "25/26", "10s ago", "MEMORY"]
      + (size.width < 120 ? [] : ["CPU, last hour", "Cores allocated"])
    #expect(size.width < 80 || facts.filter { !player.shows($0) } == [])
    await player.act("pod.logs")
    #expect(player.shows("no such host"))
  }

  @Test func `workloads list failing pods first, and narrow to a namespace or a node`() async throws {
    let (player, _) = try await Player.withSample()
    await player.act("cluster.workloads")
    #expect(player.shows("> shop") && player.shows("cart exited with status 1") && player.shows("kube-system"))
    await player.act("workloads.namespace")
    await player.press(.end, .enter)
    #expect(!player.shows("kube-system") && player.shows("5 of 26"))
    await player.act("open")
    #expect(player.shows("Warnings") && player.shows("BackOff"))
    await player.act("back", "workloads.view")
    #expect(player.shows("[Warnings 1]") && player.shows("pod/cart"))
    await player.act("workloads.view")
    #expect(player.shows("Bound"))
    await player.tab("Nodes")
    await player.act("cluster.workloads")
    #expect(player.shows("etcd-sim-1") && !player.shows("etcd-sim-2"))
  }

  @Test func `a backup is listed with the schedule, and Enter plans its restore`() async throws {
    let (player, site) = try await Player.withSample()
    await player.go("cluster sample backups")
    let backup = try #require(try site.snapshot().objects[Backup.self].first)
    #expect(player.shows("every 24 hours") && player.shows(backup.name))
    await player.act("open")
    await player.goOnToPlan()
    #expect(player.plan?.changes.only == .run(.restoreCluster, cluster: "sample", arguments: ["from": backup.name]))
  }

  @Test func `each remedy for a dead host opens its page, and what loses the machine is the last`() async throws {
    let (player, site) = try await Player.withSample { $0.commandLine = EmbeddedCommandLine(site: SiteSession()) }
    site.strike("sim-2") { $0.kill($1) }
    site.wait(seconds: 40)
    await player.look()
    await player.go("diagnose sample")
    let snapshot = try site.snapshot()
    let remedies = Diagnosis(of: try snapshot.require(Cluster.self, "sample"), in: snapshot).findings[0].remedies
    #expect(remedies.count >= 3 && remedies.last?.command.hasPrefix("easel remove machine") == true)
    for remedy in remedies {
      await player.act("open")
      if remedy.command.hasPrefix("easel diagnose") {
        #expect(player.shows("checked"))
      } else {
        #expect(
          remedy.intent == nil
            ? (player.open as? CommandScreen)?.call.command.name == "host set"
            : player.plan?.changes.only == remedy.intent)
        await player.press(.escape)
      }
      await player.press(.down)
    }
  }

  @Test func `the picker selects a stick when it appears, overwrites nothing, and says when it can be pulled`()
    async throws
  {
    final class Machine: Sendable { let state = Mutex((sticks: [Stick](), written: [String]())) }
    let machine = Machine()
    let (player, _) = try await Player.withSample { environment in
      environment.fake.storedSticks = { machine.state.withLock { $0.sticks } }
      environment.fake.folders["/run/media/sda1"] = ["sample-cart-7d9c8-x2lqj.log"]
      environment.fake.writeFile = { path, _ in machine.state.withLock { $0.written.append(path) } }
    }
    await player.act("pod.logs", "log.save")
    machine.state.withLock { $0.sticks = [Stick(folder: "/run/media/sda1", label: "KINGSTON", bytes: 8 << 30)] }
    for _ in 0..<6 { await player.look() }
    #expect(player.shows("> KINGSTON"))
    await player.act("open", "open")
    #expect(machine.state.withLock { $0.written } == ["/run/media/sda1/2-sample-cart-7d9c8-x2lqj.log"])
    #expect(player.shows("pull the stick"))
  }

  @Test func `a chart keeps its size, its gaps and its peaks`() {
    #expect(Chart([0, nil, 50, 100]).rows(width: 4) == ["▁ ▄█"])
    #expect(Chart([0, 100, 25, nil]).rows(width: 2, height: 2) == ["█ ", "█▄"])
    var random = RandomSource(seed: 39)
    for _ in 0..<200 {
      let values = (0..<Int.random(in: 1...70, using: &random)).map { _ in
        Bool.random(using: &random) ? Int.random(in: -5...120, using: &random) : nil
      }
      let (width, height) = (Int.random(in: 1...100, using: &random), Int.random(in: 1...9, using: &random))
      let rows = Chart(values).rows(width: width, height: height)
      #expect(rows.map(\.count) == Array(repeating: width, count: height))
      #expect(rows[0].contains("█") || values.allSatisfy { $0 ?? 0 < 100 })
    }
  }
}
