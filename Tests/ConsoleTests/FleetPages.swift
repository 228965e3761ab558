import EaselContent
import EaselFiles
import EaselFleet
import EaselModel
import EaselProcess
import EaselTerminal
import Synchronization
import Testing

@testable import EaselCLI
@testable import EaselConsole

/// A simulated fleet, and the keys that lead to each of its pages.
struct FleetPages: Sendable {
  static let planKeys: [Key] = [.c("u")] + "1.36".map(Key.c) + [.control("n")]
  static let all: [(name: String, keys: [Key])] = [
    ("fleet-overview", []), ("fleet-sites", [.c("2")]), ("fleet-findings", [.c("3")]), ("fleet-rollout", [.c("4")]),
    ("fleet-report", [.c("i")]), ("fleet-rollout-form", [.c("u")]), ("fleet-rollout-plan", planKeys),
  ]
  private static let isCommandLineTaken = Atomic(false)

  let fleet: Fleet
  private let folder: TemporaryFolder

  /// - Parameters:
  ///   - isBroken: the first 16 simulated sites have no fault, and the first 200 have each kind.
  ///   - hasRollout: whether the south has been upgraded.
  init(isBroken: Bool, hasRollout: Bool = true) async throws {
    let folder = try TemporaryFolder()
    let path = folder.path + "/shops"
    self.folder = folder
    fleet = try await onOwnThread {
      let fleet = try SimulatedFleet.create(path, name: "shops", count: isBroken ? 200 : 16, signer: "alice")
      guard hasRollout else { return fleet }
      let session = try FleetSession(fleet)
      let target = try session.target(version: VersionWish("v1.36"))
      let rollout = try session.plan(target, for: LabelSelector("region=south"), Rollout.Options()).rollout
      try session.start(rollout)
      for _ in rollout.waves { try session.sync() }
      return fleet
    }
  }

  /// A console that shows a page. A plan on it can no longer be confirmed.
  func player(at keys: [Key], size: Size = Size(width: 120, height: 35), glyphs: GlyphSet = .unicode) async -> Player {
    let opened = try? await onOwnThread { () throws -> ConsoleEnvironment in try environment() }
    #expect(opened != nil, "the fleet opens")
    let player = Player(nil, size: size, glyphs: glyphs) { $0 = opened ?? $0 }
    await Self.play(keys, on: player)
    return player
  }

  func view() async throws -> FleetView { try await onOwnThread { try fleet.view() } }

  /// It runs git, which must not block one of Swift's threads.
  private func environment() throws -> ConsoleEnvironment {
    var environment = ConsoleEnvironment(site: nil, actor: Actor(name: "alice"))
    let now = Timestamp.wallClock()
    environment.clock = { now }
    environment.blocking = { [folder] work in onOwnThread { withExtendedLifetime(folder, work) } }
    environment.commandLine = EmbeddedCommandLine(site: SiteSession(fleet: fleet.git.folder))
    try environment.open(fleet)
    return environment
  }

  /// Presses keys, waits for the commands that they start, and cancels one that still asks. A process runs one command at a time.
  private static func play(_ keys: [Key], on player: Player) async {
    while isCommandLineTaken.exchange(true, ordering: .acquiring) { try? await Task.sleep(for: .milliseconds(20)) }
    defer { isCommandLineTaken.store(false, ordering: .releasing) }
    await player.user.settle()
    for key in keys {
      await player.press(key)
      while (player.user.app.top as? CommandScreen)?.wantsTicks == true { await player.look() }
    }
    (player.user.app.top as? CommandScreen)?.session?.cancel()
    while EaselCLI.Terminal.embedded != nil { try? await Task.sleep(for: .milliseconds(20)) }
  }
}
