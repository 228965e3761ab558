import EaselCLI
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSite
import EaselSiteAPI
import EaselStore
import Glibc
import Synchronization

/// Gives the command line the site's handler and the engine.
@main
struct Easel: Backend {
  private static let isTerminated = Atomic(false)

  static func main() {
    // A closed pipe must not end an engine or hide an error: writes return the error instead.
    signal(SIGPIPE, SIG_IGN)
    let status = runCommand(Array(ThisMachine.arguments().dropFirst()), backend: Easel())
    SQLiteStore.removeCopies()
    // exit() would free the TLS library's state while other threads still close their connections.
    _exit(status)
  }

  func connect(state: String?, options: SessionOptions, as user: UserLookup?) throws -> SiteConnection {
    let directory = StateDirectory(given: state)
    if user == nil, SharedSite.isUsed(for: directory, isDefault: state == nil) {
      return SiteConnection(try RemoteSite(Transport(socket: SharedSite.socket), options: options))
    }
    return SiteConnection(
      SiteHandler(directory, options: options, user: user ?? SiteHandler.owner), stateDirectory: directory.path,
      hasSite: directory.heldSite)
  }

  func handOver(state: String?, say: (String) -> Void) throws {
    try Launcher.handOver(StateDirectory(given: state), say: say)
  }

  func localClient() -> any SiteClient { SiteHandler(StateDirectory(given: nil)) }

  func serve(state: String?, as user: UserLookup?) throws {
    let directory = StateDirectory(given: state)
    if user == nil, let uid = try SharedSite.peer(on: 0) {
      return try SiteServer(directory, input: 0, output: 1) { try SharedSite.user(uid: uid, owner: geteuid()) }.run()
    }
    if user == nil, SharedSite.isUsed(for: directory, isDefault: state == nil) { return try SharedSite.relay() }
    try SiteServer(directory, input: 0, output: 1, user: user ?? SiteHandler.owner).run()
  }

  func runEngine(state: String?, untilIdle: Bool, verbose: Bool, pace: Double?) throws {
    let directory = StateDirectory(given: state)
    var options = EngineOptions()
    (options.untilIdle, options.verbose, options.pace) = (untilIdle, verbose, pace)
    options.supervisor = { RealSupervisorExecutor(directory: directory, store: $0) }
    for number in [SIGTERM, SIGINT, SIGHUP] {
      signal(number) { _ in Easel.isTerminated.store(true, ordering: .relaxed) }
    }
    let path = options.untilIdle && directory.heldSite ? directory.engineLog : nil
    let log = EngineLog(path: path)
    do {
      let upgrade = SiteUpgrade(directory)
      try upgrade.tryIfDue(log: log)
      let store = try directory.openStore(readsHistory: false)
      var isUpgradeDue = false
      try EngineProcess(directory: directory, store: store, options: options, log: log).run {
        isUpgradeDue = isUpgradeDue || upgrade.interrupts(store)
        return isUpgradeDue || Self.isTerminated.load(ordering: .relaxed)
      }
      // A new process has no open store and no thread that could write to it.
      if !Self.isTerminated.load(ordering: .relaxed), isUpgradeDue || upgrade.interrupts(store, isLast: true) {
        Launcher.restart(directory)
      }
    } catch {
      // By its name again: another site may lie there now, and whoever looks there is told.
      let error = EaselError(wrapping: error)
      EngineLog(path: path).write("ends with an error: \(error.message)")
      if directory.heldSite { EngineEnd.note(error, in: directory) }
      throw error
    }
  }
}
