import EaselModel
import EaselSiteAPI
import EaselTerminal
import Synchronization
import Testing

@testable import EaselConsole

struct StartPageTests {
  final class Asked: Sendable {
    let choices = Mutex<[SiteChoice]>([])
    var none: Bool { choices.withLock { $0.isEmpty } }
  }

  /// A start page, and what it was asked to make.
  private func start(_ hosts: Int = 6, isSimulated: Bool = true) -> (Player, Asked) {
    let asked = Asked()
    let player = Player(nil) { environment in
      environment.statePath = "/var/lib/easel"
      environment.fake.reply = { request in
        if case .addHost(_, let spec, _)? = (request as? SubmitChanges)?.changes.intents.first, spec.transport == .local
        {
          asked.choices.withLock { $0[$0.count - 1] = .thisMachine }
        }
        return nil
      }
      environment.fake.createSite = { request in
        asked.choices.withLock {
          $0.append(
            request.simulation == nil
              ? .overSSH : .simulated(hosts: request.simulatedHosts, withSample: request.withSample == true))
        }
        return PlaySite(hosts: hosts, isSimulated: isSimulated)
      }
    }
    return (player, asked)
  }

  @Test func `the first page makes a simulated site of as many hosts as are asked for`() async {
    let (player, asked) = start()
    await player.press(.enter)
    await player.type("61")
    #expect(player.shows("from 1 to 60"))
    await player.press(.backspace, .backspace)
    await player.type("12")
    await player.press(.enter, .enter)
    #expect(player.shows("12 hosts, in memory") && player.shows("The state is stored in /var/lib/easel."))
    await player.press(.escape)
    #expect(asked.none)
    await player.press(.enter, .enter)
    #expect(asked.choices.withLock { $0 } == [.simulated(hosts: 12, withSample: true)])
    #expect(player.shows("SIMULATED"))
    #expect(player.shows("6 ready, 6 free") && !player.shows("Creating the site"))
  }

  @Test func `Enter alone creates the simulated site, and no line of the first page is cut`() async {
    let (player, asked) = start()
    #expect(!player.shows("…"), "\(player.screen)")
    await player.press(.enter, .enter, .enter, .enter)
    #expect(asked.choices.withLock { $0 } == [.simulated(hosts: 12, withSample: true)])
  }

  @Test func `this machine becomes a host only after a question`() async {
    let (player, asked) = start(1, isSimulated: false)
    await player.press(.c("2"), .right, .c("l"))
    #expect(player.shows("press Enter to continue") && player.user.app.question == nil)
    await player.press(.enter)
    #expect(player.shows("becomes the first host") && asked.none, "\(player.screen)")
    await player.press(.escape)
    #expect(player.shows("Welcome to Easel"))
    await player.press(.enter, .tab, .enter)
    #expect(asked.choices.withLock { $0 } == [.thisMachine])
  }

  @Test(arguments: [Key.escape, .c("q")])
  func `the first page can be left`(key: Key) async {
    let (player, asked) = start()
    await player.press(.c("?"))
    for gone in ["Numbers open the tabs", "Next tab", "Back in the history", ":edge"] { #expect(!player.shows(gone)) }
    await player.press(.escape, key)
    #expect(player.user.status == 0 && asked.none)
  }

  @Test func `a site over SSH begins with its first host`() async {
    let (player, _) = start(0, isSimulated: false)
    await player.press(.c("3"), .enter, .tab, .enter)
    #expect(player.shows("A machine that you can log in to with ssh"))
  }

  @Test func `a site that cannot be made is told`() async {
    let player = Player(nil)
    await player.press(.enter, .control("n"), .tab, .enter)
    #expect(player.shows("That failed"))
  }
}
