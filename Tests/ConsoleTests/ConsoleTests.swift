import EaselModel
import EaselSiteAPI
import EaselTerminal
import Synchronization
import Testing

@testable import EaselConsole

/// The frame around the screens: staleness, quitting, history, the command line, lists.
struct ConsoleTests {
  private func player(_ change: (inout ConsoleEnvironment) -> Void = { _ in }) async -> (Player, FrozenSite) {
    let site = FrozenSite(Fixture.site)
    let player = Player(site, change: change)
    await player.user.settle()
    return (player, site)
  }

  @Test func `no map binds a key twice, a reserved key, or a change to a control key`() {
    #expect(KeyBook().problems.isEmpty)
  }

  @Test func `keys from a file replace the defaults, and conflicts are said`() async {
    let book = KeyBook(changes: ["cluster.create": ["n"], "no.such": ["x"], "help": ["nokey"]])
    #expect(book["clusters"].action(for: .c("n")) == "cluster.create")
    #expect(book.problems.contains("keys: unknown action no.such"))
    #expect(book.problems.contains { $0.contains("no such key") })
    #expect(
      KeyBook(changes: ["cluster.create": ["D"], "cluster.delete": ["D"]]).problems.contains {
        $0.contains("cluster.delete")
      })
    let (player, _) = await player { $0.keys = ["quit": ["f9"]] }
    await player.press(.c("Q"))
    #expect(player.user.status == nil)
    await player.press(.function(9))
    #expect(player.user.status == 0)
  }

  @Test func `a site that stops answering is announced within two seconds and recovers`() async {
    let (player, site) = await player()
    site.fail(EaselError(.failed, reported: "Locked", "the state file is locked"))
    await player.look()
    #expect(player.shows("UTC: the state file is locked"))
    #expect(player.shows("upgrade-lab-2"), "what was known stays")
    site.fail(nil)
    await player.look()
    #expect(!player.shows("stale data"))
  }

  @Test func `a site that hangs is announced after two seconds`() {
    let site = FrozenSite(Fixture.site)
    let player = Player(site) { $0.blocking = { _ in } }
    player.user.advance(by: .seconds(1))
    #expect(!player.shows("not responded yet"))
    // Nothing is awaited: the look at the site never ends.
    player.user.press(.c(":"))
    player.user.type("edge")
    player.user.press(.enter)
    #expect(player.shows("Enter retries") && !player.shows("nothing has that name"))
    player.user.press(.escape)
    player.user.advance(by: .seconds(1))
    #expect(player.shows("not responded yet"))
  }

  @Test func `a dead engine is the first thing that is said, and Enter starts one`() async {
    var snapshot = Fixture.site.snapshot
    snapshot.engineRuns = false
    snapshot.operations[1].status.phase = .running
    let started = Flag()
    let player = Player(FrozenSite(SiteView(snapshot)), size: Player.laptop) { $0.fake.startEngine = { started.set() } }
    await player.user.settle()
    #expect(player.shows("engine NONE"))
    #expect(player.screen.split(separator: "\n")[3].contains("no engine is running; 1 operation is waiting"))
    await player.press(.enter)
    #expect(started.isSet)
  }

  @Test func `what is blocked says itself what it waits for, and asks for no engine`() async {
    var snapshot = Fixture.site.snapshot
    snapshot.engineRuns = false
    snapshot.operations[1].status.phase = .blocked
    snapshot.operations[1].status.message = "2 hosts are needed and 1 is free"
    let player = Player(FrozenSite(SiteView(snapshot)), size: Player.laptop) { $0.fake.startEngine = {} }
    await player.user.settle()
    #expect(player.shows("engine blocked") && !player.shows("NONE") && !player.shows("no engine is running"))
    #expect(player.shows("upgrade-lab-2 is blocked: 2 hosts"))
  }

  @Test(arguments: [3, 5])
  func `a cluster that can lose no further member is named although its host is off by request`(planes: Int)
    async throws
  {
    let (player, site) = try await Player.withCluster(controlPlane: planes, workers: 0)
    try site.elsewhere(.host(.shutDown, names: ["sim-3"]))
    site.finish()
    site.wait(seconds: 40)
    await player.look()
    await player.go("overview")
    #expect(player.shows("i  edge  sim-3 is shut down") && player.shows("P power on"), "\(player.screen)")
    #expect(player.shows("ONE MORE FAILURE LOSES QUORUM") == (planes == 3))
  }

  @Test func `what is wrong with the key file leads to help by its own key`() async {
    let (player, _) = await player { $0.keys = ["help": ["f2"], "no.such": ["x"], "nor.such": ["x"]] }
    #expect(player.shows("(and 1 more: F2)"), "\(player.screen)")
  }

  @Test(arguments: [Size(width: 60, height: 15), Size(width: 40, height: 10), Size(width: 30, height: 8)])
  func `the buttons of a question are whole, and its keys are hinted at`(size: Size) async {
    let player = Player(FrozenSite(Fixture.site), size: size)
    await player.user.settle()
    await player.go("abort upgrade-lab-2")
    let dialog = player.user.app.question?.dialog
    let (confirm, cancel) = (dialog?.confirm ?? "-", dialog?.cancel ?? "-")
    #expect(player.shows("> \(cancel) <") && player.shows("[ \(confirm) ]"), "\(player.screen)")
    if size.height > 9 { #expect(player.shows("Tab choose"), "\(player.screen)") }
  }

  @Test(arguments: [30, 40])
  func `help on a narrow terminal keeps its keys narrow`(width: Int) async {
    let player = Player(FrozenSite(Fixture.site), size: Size(width: width, height: 40))
    await player.user.settle()
    await player.press(.c("2"), .c("?"))
    let line = player.screen.split(separator: "\n").first { $0.contains("Create a cluster") } ?? ""
    #expect(line.prefix { $0 != "C" }.count <= width / 3 + 4, "\(player.screen)")
  }

  @Test func `quitting says which operation goes on, which stands still and why`() async {
    let (player, _) = await player()
    await player.press(.c("Q"))
    #expect(player.user.status == 0)
    #expect(
      player.user.farewell
        == "operation upgrade-lab-2 has stopped and needs you to act; see it with: easel get operations")
    var snapshot = Fixture.site.snapshot
    for (name, phase) in [("run-1", EaselModel.Operation.Phase.running), ("run-2", .running), ("wait-1", .blocked)] {
      var other = snapshot.operations[1]
      (other.metadata.name, other.metadata.uid, other.status.phase) = (name, UID(name), phase)
      other.status.message = "no host is free"
      snapshot.operations.append(other)
    }
    func said(engine: Bool) async -> String? {
      var now = snapshot
      now.engineRuns = engine
      let player = Player(FrozenSite(SiteView(now)))
      await player.user.settle()
      await player.press(.c("Q"))
      return player.user.farewell
    }
    let rest =
      "operation wait-1 is blocked: no host is free; operation upgrade-lab-2 has stopped and needs you to act; "
      + "see them with: easel get operations"
    #expect(await said(engine: true) == "operations run-1, run-2 continue; \(rest)")
    #expect(await said(engine: false) == "operations run-1, run-2 are waiting: no engine is running; \(rest)")
  }

  @Test(arguments: [Key.escape, .c("q"), .c("h"), .left, .backspace, .c("[")])
  func `there are many ways back`(key: Key) async {
    let (player, _) = await player()
    await player.go("host sim-6")
    #expect(player.shows("sim-6"))
    await player.press(key)
    #expect(player.shows("Needs attention"))
    await player.press(.c("]"))
    #expect(player.shows("[Overview] Hardware"))
  }

  @Test func `the command line goes to a thing by its name alone`() async {
    let (player, _) = await player()
    await player.go("edge")
    #expect((player.open as? ClusterDetailScreen)?.name == "edge")
    await player.go("sim-3")
    #expect(player.shows("Hardware"))
    await player.go("no-such-thing")
    #expect(player.shows("nothing has that name"))
    await player.press(.escape)
    await player.press(.c(":"))
    await player.type("sca")
    await player.press(.tab)
    #expect(player.shows(":scale edge"))
    await player.press(.enter)
    #expect(player.shows("How many machines"))
  }

  @Test func `the command line remembers`() async {
    let (player, _) = await player()
    await player.go("hosts")
    await player.press(.c(":"), .up, .enter)
    #expect(player.shows("[3Hosts]"))
  }

  @Test(arguments: [
    ("edge", "3 of 6"), ("cluster:lab", "2 of 6"), ("!cluster:free", "5 of 6"), ("~sim-[12]$", "2 of 6"),
    ("nothing", "0 of 6"),
  ])
  func `a list is filtered by text, column and pattern`(filter: String, count: String) async {
    let (player, _) = await player()
    await player.press(.c("3"), .c("/"))
    await player.type(filter)
    #expect(player.shows(count))
  }

  @Test func `a broken pattern is said`() async {
    let (player, _) = await player()
    await player.press(.c("3"), .c("/"))
    await player.type("~(")
    #expect(player.shows("not a regular expression"))
    await player.press(.escape)
    #expect(player.shows("sim-6"))
  }

  @Test func `a list is sorted by column and turned round`() async {
    let (player, _) = await player()
    await player.press(.c("3"), .c("s"), .c("S"))
    let lines = player.screen.split(separator: "\n")
    let first = lines.firstIndex { $0.contains("sim-6") } ?? 99
    let last = lines.firstIndex { $0.contains("sim-1") } ?? 0
    #expect(first < last)
  }

  @Test func `marked hosts are changed together`() async throws {
    let site = PlaySite(hosts: 4)
    let player = Player(site)
    await player.user.settle()
    await player.press(.c("3"), .space, .space, .c("m"))
    #expect(player.shows("2 hosts (sim-1, sim-2)"))
    await player.press(.tab, .enter)
    await player.look()
    #expect(try site.snapshot().hosts.map(\.spec.maintenance) == [true, true, false, false])
  }

  @Test func `a read-only console offers and does nothing that changes`() async throws {
    let site = PlaySite(hosts: 2)
    let player = Player(site) { $0.isReadOnly = true }
    await player.user.settle()
    #expect(player.shows("READ-ONLY"))
    #expect(!player.shows("create"))
    await player.press(.c("2"), .c("c"))
    #expect(player.shows("this console is read-only"))
    await player.press(.c(":"))
    await player.type("create")
    #expect(!player.shows("create cluster"))
  }

  @Test func `what the site refuses is said, with what to do next`() async {
    let (player, _) = await player()
    await player.go("upgrade edge")
    await player.press(.control("n"), .tab, .enter)
    #expect(player.shows("Refused; nothing has changed."))
    #expect(player.shows("try another one"))
    #expect(player.shows("> Cancel <"))
  }

  @Test func `the history goes through main tabs too`() async {
    let (player, _) = await player()
    await player.go("host sim-6")
    await player.press(.c("8"))
    await player.go("hosts")
    await player.press(.down, .c("["))
    #expect(player.open is SettingsScreen)
    await player.press(.c("["))
    #expect((player.open as? HostDetailScreen)?.name == "sim-6")
    await player.press(.c("["))
    #expect(player.open is OverviewScreen)
    await player.press(.c("["))
    #expect(player.shows("this is the start of the history"))
    await player.press(.c("]"), .c("]"), .c("]"))
    #expect(player.open is HostsScreen)
    #expect(player.screen.split(separator: "\n").contains { $0.hasPrefix("> sim-2") }, "as it was left")
    await player.press(.c("]"))
    #expect(player.shows("this is the end of the history"))
  }

  @Test func `a key that does nothing says so in short`() async {
    let (player, _) = await player()
    for key in [Key.control("n"), .control("p"), .left, .function(7)] {
      await player.press(key)
      #expect(player.user.app.note != nil, "\(key.label)")
      #expect(!player.shows("changes nothing here"))
    }
    await player.go("upgrade edge")
    await player.press(.control("p"))
    #expect(player.shows("this is the first step"))
    await player.press(.control("n"), .c("3"))
    #expect(player.plan != nil && player.shows("3 does nothing here"))
    let empty = Player(PlaySite(hosts: 0))
    await empty.user.settle()
    await empty.press(.c("3"), .enter)
    #expect(empty.shows("the list is empty"))
    await empty.press(.c("1"), .enter)
    #expect(empty.user.app.note != nil)
  }

  @Test func `a log follows, and is copied`() async {
    let (player, _) = await player()
    await player.go("operation upgrade-lab-2")
    await player.press(.c("L"))
    #expect(player.shows("no space left on device"))
    await player.press(.c("y"))
    #expect(player.user.copied.first?.hasPrefix("pulling") == true)
  }

  @Test func `help lists the keys of the place`() async {
    let (player, _) = await player { $0.keys = ["cluster.create": ["n"]] }
    await player.press(.c("2"), .c("?"))
    #expect(player.shows("n                  Create a cluster"))
  }
}

/// A flag that any thread may set.
final class Flag: Sendable {
  private let state = Player.Drafts()
  func set() { state.kept.withLock { $0["set"] = "yes" } }
  var isSet: Bool { state.kept.withLock { $0["set"] != nil } }
}
