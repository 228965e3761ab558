import CSys
import EaselAgent
import EaselProcess
import Glibc

/// The runner as a process: under systemd, or in the foreground for a host without it.
struct Service {
  private let configuration: AgentConfiguration
  private let socketPath: String?

  init(_ arguments: Arguments, _ state: StateFolder) {
    var configuration = AgentConfiguration(state: state)
    if let grace = arguments.options["--grace"].flatMap(Double.init) { configuration.graceSeconds = grace }
    if let member = arguments.options["--member"] { configuration.memberFile = member }
    self.configuration = configuration
    socketPath = arguments.options["--socket"]
  }

  /// Runs until SIGTERM or a requested restart; finishes the running step first.
  func serveUnit() async throws -> Int32 {
    let signals = csys_signalfd([SIGTERM, SIGINT, SIGHUP], 3)
    guard signals >= 0 else { throw SystemError("handle signals") }
    let server = try AgentServer(configuration, socketPath: socketPath ?? AgentServer.installedSocket)
    let runner = server.runner
    await runner.resume()
    Task.detached { await server.acceptConnections() }
    Task.detached { try await LoadRecorder.run() }
    Task.detached { [configuration] in try await WorkloadPause(state: configuration.state).resumeAbandoned() }
    Task.detached {
      while true {
        try await Reactor.shared.wait(signals, .readable)
        if csys_signalfd_read(signals) != 0 { await runner.stopAfterStep() }
      }
    }
    await runner.untilClosed()
    // Give pending replies (to `shutdownAfterPlan`, to followers of the plan) time to be sent.
    try? await Task.sleep(for: .milliseconds(200))
    return 0
  }

  /// Serves standard input and output, and the socket. Continues after the client disconnects while a plan is running
  /// or others are connected. If another runner holds the state directory, relays to it.
  func serveForeground() async throws -> Int32 {
    let path = socketPath ?? "\(configuration.state.path)/agent.sock"
    // A lost terminal or console must not end a plan.
    for signal in [SIGHUP, SIGINT] { _ = csys_ignore_signal(signal, true) }
    // A runner that is starting or exiting holds the directory for a few milliseconds without a socket.
    for _ in 0..<100 {
      do {
        let server = try AgentServer(configuration, socketPath: path)
        await server.runner.resume()
        Task.detached { await server.acceptConnections() }
        await server.serve(input: 0, output: 1)
        await server.untilUnused()
        return 0
      } catch let error as SystemError where error.number == EWOULDBLOCK {}
      do {
        try Relay.carry(to: path)
        return 0
      } catch let error as SystemError where [ENOENT, ECONNREFUSED].contains(error.number) {
        try await Task.sleep(for: .milliseconds(50))
      }
    }
    return Relay.refuse("the runner at \(path) is stopping, but does not stop")
  }
}
