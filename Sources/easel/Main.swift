import EaselCLI
import EaselModel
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
    let status = runCommand(Array(CommandLine.arguments.dropFirst()), backend: Easel())
    SQLiteStore.removeCopies()
    // exit() would free the TLS library's state while other threads still close their connections.
    _exit(status)
  }

  func connect(state: String?, options: SessionOptions) -> SiteConnection {
    let directory = StateDirectory(given: state)
    return SiteConnection(
      SiteHandler(directory, options: options), stateDirectory: directory.path, hasSite: directory.heldSite)
  }

  func runEngine(state: String?, untilIdle: Bool, verbose: Bool, pace: Double?) throws {
    let directory = StateDirectory(given: state)
    var options = EngineOptions()
    (options.untilIdle, options.verbose, options.pace) = (untilIdle, verbose, pace)
    for number in [SIGTERM, SIGINT, SIGHUP] {
      signal(number) { _ in Easel.isTerminated.store(true, ordering: .relaxed) }
    }
    let path = options.untilIdle && directory.heldSite ? directory.engineLog : nil
    let log = EngineLog(path: path)
    do {
      let engine = try EngineProcess(
        directory: directory, store: directory.openStore(readsHistory: false), options: options, log: log)
      try engine.run(until: { Self.isTerminated.load(ordering: .relaxed) })
    } catch {
      // By its name again: another site may lie there now, and whoever looks there is told.
      let error = EaselError(wrapping: error)
      EngineLog(path: path).write("ends with an error: \(error.message)")
      if directory.heldSite { EngineEnd.note(error, in: directory) }
      throw error
    }
  }
}
