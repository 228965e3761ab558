import EaselEngine
import EaselModel
import EaselSimulation
import EaselSiteAPI
import EaselTerminal
import Testing

@testable import EaselCLI
@testable import EaselConsole

struct PaletteTests {
  /// A screen that does nothing but name its subject.
  private struct Bare: ConsoleScreen {
    let subject: Subject?
    let title = "bare"
    let tab = RootTab.overview
    let keyMap = KeyMap("bare", [])
    func draw(on canvas: Canvas, _ surroundings: Surroundings) {}
  }

  private func app(_ player: Player, on subject: Subject) -> ConsoleApp {
    var app = player.user.app
    app.question = nil
    _ = app.open(Bare(subject: subject))
    return app
  }

  @Test(arguments: GoldenTests.places.map(\.name))
  func `an object has the same actions and keys on every screen, with the destructive ones last`(name: String)
    async throws
  {
    let player = try #require(await GoldenTests.player(in: name))
    let items = player.user.app.palette.items
    #expect(items.drop { !$0.isDestructive }.allSatisfy { $0.isDestructive })
    #expect(Set(items.map(\.action)).count == items.count)
    guard let subject = player.open.subject, let map = ObjectActions.keyMap(of: subject.kind) else { return }
    func entries(_ items: [Menu.Item]) -> [[String?]] {
      items.filter { map.has($0.action) }.map { [$0.group, $0.label, $0.disabledReason] }
    }
    #expect(!entries(items).isEmpty)
    #expect(entries(items) == entries(app(player, on: subject).palette.items))
    // `KeyMeaningTests` shows that a key means the same where a screen has taken it.
    #expect(map.bindings.flatMap(\.keys).allSatisfy { player.user.app.keys.action(for: $0) != nil })
  }

  @Test func `typing filters, and runs nothing before Enter`() async throws {
    let player = try #require(await GoldenTests.player(in: "clusters"))
    await player.type("aprof")
    #expect(player.user.app.menu?.items.map(\.action) == ["cluster.change-profile"])
    await player.type("hq")
    await player.press(.enter)
    #expect(player.shows("no action matches"))
    await player.press(.control("u"))
    await player.type("maintenance window")
    await player.press(.enter)
    #expect(player.open is ClusterSectionScreen)
    await player.press(.escape, .c("B"))
    #expect(player.open.title == "Back up edge")
  }

  @Test func `any part of a label finds its action, and the order stays`() async throws {
    let all = try #require(await GoldenTests.player(in: "cluster-nodes")).user.app.palette
    var random = RandomSource(seed: 7)
    for item in all.items {
      var menu = all
      let part = item.label.dropFirst(Int.random(in: 0..<item.label.count, using: &random)).prefix(9)
      for character in part.uppercased() { #expect(menu.handle(.c(character)) == .open) }
      let found = menu.items.map(\.action)
      #expect(found.contains(item.action) && found == all.items.map(\.action).filter(found.contains))
    }
  }

  @Test func `an action does not reach another object if the selection moves below the palette`() async throws {
    var app = app(await GoldenTests.player(at: GoldenTests.sizes[0]), on: Subject(kind: .cluster, name: "lab"))
    _ = app.handle(Key.c("a"))
    _ = app.handle(Key.c("i"))
    app.top = Bare(subject: Subject(kind: .cluster, name: "edge"))
    _ = app.handle(Key.enter)
    #expect(app.top is Bare && app.note?.text == "nothing was done: lab is no longer selected")
  }

  @Test(arguments: ["idle", "running", "held", "stopped", "watched"])
  func `the palette refuses what admission refuses, and asks for the role that the site asks for`(state: String)
    async throws
  {
    let (_, play) = try await Player.withCluster(workers: 2)
    if state == "held" {
      try play.elsewhere(.run(.renewCertificates, cluster: "edge").at(.approval))
      play.finish()
    } else if state == "running" || state == "stopped" {
      try play.elsewhere(.run(.renewCertificates, cluster: "edge"))
    }
    var site = try play.snapshot()
    if state == "stopped" {
      var operation = try #require(site.operations.active(on: site.clusters[0].uid))
      operation.status.phase = .stopped
      site.operations.put(operation)
    } else if state == "watched" {
      site.clusters[0].spec.origin = Cluster.Origin()
      site.clusters[0].status.watch = Cluster.Watch(limits: [])
    }
    let view = SiteView(site)
    let machine = try #require(view.machine("edge-workers-1"))
    for (action, intent) in intents(site.clusters[0], machine) {
      let subject =
        action.kind == .host
        ? Subject(kind: .host, name: machine.host?.name ?? "") : Subject(kind: .machine, name: machine.name)
      #expect(ActionRoles.role(of: action, on: subject, view) == intent.role(in: site, stored: []), "\(action)")
      let refusal = ActionRefusal(action, on: subject, view)
      do {
        _ = try Admission.admit(intent, as: Actor(name: "alice"), in: site, now: site.now) { "new" }
        #expect(refusal == nil, "\(action)")
      } catch let error as EaselError {
        if error.is(.operationRunning, .onlyWatched) { #expect(refusal != nil, "\(action): \(error)") }
      }
    }
  }

  /// What the actions submit.
  private func intents(_ cluster: Cluster, _ machine: Machine) -> [ActionID: Intent] {
    func change(_ edit: (inout Cluster.Spec) -> Void) -> Intent {
      var spec = cluster.spec
      edit(&spec)
      return .changeCluster(name: cluster.name, spec: spec, expecting: nil)
    }
    let host = machine.host?.name ?? ""
    var intents: [ActionID: Intent] = [
      "cluster.scale": change { $0.pools[0].replicas = 3 },
      "cluster.edit": change { $0.settings.kubelet.extraArgs["v"] = "2" },
      "cluster.windows": change { $0.maintenance.patchCommand = "true" },
      "cluster.delete": .deleteCluster(name: cluster.name),
      "cluster.label": .setLabels(cluster: cluster.name, labels: [:]),
      "node.remove": .removeMachine(cluster: cluster.name, machine: machine.name),
      "node.replace": .run(.replaceMachine, cluster: cluster.name, machine: machine.name),
      "node.drain": .run(.drainMachine, cluster: cluster.name, machine: machine.name),
      "host.maintenance": .setMaintenance(host: host, on: true),
    ]
    let hostActions: [ActionID: HostAction] = [
      "host.cordon": .cordon, "host.uncordon": .uncordon, "host.drain": .drain, "host.reboot": .reboot,
      "host.shutdown": .shutDown, "host.power-off": .powerOff, "host.reset": .reset,
    ]
    for (action, hostAction) in hostActions { intents[action] = .host(hostAction, names: [host]) }
    for entry in WorkflowActions.all { intents[entry.binding.action] = .run(entry.verb, cluster: cluster.name) }
    return intents
  }

  @Test func `power selects the power cut of a simulated host, and not its shutdown`() async throws {
    let (player, _) = try await Player.withSample()
    await player.press(.c("3"), .c("a"))
    await player.type("power")
    let menu = try #require(player.user.app.menu)
    #expect(menu.items[menu.scroll.selected].action == "host.power-off")
  }

  @Test(arguments: ["1", "2", "3", "5"])
  func `typing finds each action of the whole site on every tab`(tab: Character) async throws {
    let (player, _) = try await Player.withSample { $0.commandLine = EmbeddedCommandLine(site: SiteSession()) }
    await player.press(.c(tab))
    for shortcut in Shortcut.all where shortcut.binding.action.rawValue.hasPrefix("site.") {
      var menu = player.user.app.palette
      menu.paste(shortcut.binding.help)
      #expect(menu.items.map(\.action).contains(shortcut.binding.action), "\(shortcut.binding.help)")
    }
  }

  @Test(arguments: [
    ("2", "remove", "cluster.delete"), ("3", "delete", "host.remove"), ("2", "add worker", "cluster.scale"),
    ("2", "update", "cluster.upgrade"),
  ])
  func `another common word finds the action`(tab: Character, word: String, action: ActionID) async throws {
    let (player, _) = try await Player.withSample()
    await player.press(.c(tab), .end, .c("a"))
    await player.type(word)
    #expect(player.user.app.menu?.items.map(\.action).contains(action) == true, "\(player.screen)")
  }
}
