import EaselModel
import EaselProcess
import Synchronization

/// A connection method that can start an agent's subcommand on a host.
package protocol HostTransport: Sendable {
  /// The host's name, for messages.
  var host: String { get }

  /// Whether a user's shell starts the agent, and may print before it.
  var hasLoginShell: Bool { get }

  /// Starts `easel-agent ARGUMENTS` there.
  ///
  /// - Throws: `EaselError` if the local process cannot be started; remote failures are reported when it exits.
  func start(_ arguments: [String]) async throws -> HostProcess

  /// Called when the host refused the login: switches to other credentials, and returns whether there are any.
  func takeAnotherWay() -> Bool
}

extension HostTransport {
  package var hasLoginShell: Bool { false }
  package func takeAnotherWay() -> Bool { false }
}

/// A running subcommand of an agent.
package final class HostProcess: Sendable {
  package let child: ChildProcess
  package let input: ByteChannel
  package let output: ByteChannel
  private let errors: Task<Void, Never>
  private let messages = Messages()
  /// Whether the process is a runner: it may continue with a plan after its streams are closed, and is never killed.
  private let lingers: Bool

  /// Starts the local process of a remote subcommand. `first` is written to its standard input first.
  package init(_ launch: ChildProcess.Launch, host: String, first: Secret? = nil, lingers: Bool = false) async throws {
    self.lingers = lingers
    var launch = launch
    launch.input = .pipe
    launch.output = .pipe
    launch.errors = .pipe
    launch.newSession = true
    let program = launch.arguments.first ?? ""
    do {
      child = try ChildProcess(launch)
    } catch {
      let missing = program.hasSuffix("ssh") ? HostFailure.sshMissing : .agentMissing
      throw missing.error(host, error.description)
    }
    guard let input = child.input, let output = child.output else {
      throw HostFailure.agentError.error(host, "no streams")
    }
    (self.input, self.output) = (input, output)
    let stream = child.errors
    errors = Task.detached { [messages] in
      // Keep only the end, to limit memory.
      while let stream, let bytes = try? await stream.read(), !bytes.isEmpty {
        messages.bytes.withLock { $0 = ($0 + bytes).suffix(16_384) }
        messages.observer.withLock { $0 }?(bytes)
      }
    }
    if let first { try await input.write(first.withBytes { $0 } + [10]) }
  }

  /// Closes its streams, waits for it, and returns its exit status and messages.
  package func finish(graceSeconds: Double = 5) async -> (status: ExitStatus, said: String) {
    input.close()
    let status = lingers ? await endWithin(graceSeconds) : await endByForce(graceSeconds)
    output.close()
    // A multiplexing master of ssh may keep standard error open.
    let closer = Task.detached { [child] in
      try await Task.sleep(for: .milliseconds(300))
      child.errors?.close()
    }
    await errors.value
    closer.cancel()
    return (status, String(decoding: messages.bytes.withLock { $0 }, as: UTF8.self))
  }

  /// Called when the agent has responded: what the login wrote to standard error explains no later failure.
  func discardLoginMessages() { messages.bytes.withLock { $0 = [] } }

  /// Hands over all that it writes to standard error from now on.
  func observeErrors(_ observer: @escaping @Sendable ([UInt8]) -> Void) { messages.observer.withLock { $0 = observer } }

  private final class Messages: Sendable {
    let observer = Mutex<(@Sendable ([UInt8]) -> Void)?>(nil)
    let bytes = Mutex<[UInt8]>([])
  }

  /// Stops it as if the connection was lost; a runner only loses its streams.
  package func cut() {
    guard lingers else { return child.signal(9) }
    input.close()
    output.close()
  }

  private func endByForce(_ seconds: Double) async -> ExitStatus {
    let killer = Task.detached { [child] in
      try await Task.sleep(for: .seconds(seconds))
      await child.terminate(graceSeconds: 1)
    }
    defer { killer.cancel() }
    return await child.wait()
  }

  /// The exit status; 0 if it keeps running.
  private func endWithin(_ seconds: Double) async -> ExitStatus {
    let first = AsyncStream<ExitStatus> { stream in
      Task.detached { [child] in
        stream.yield(await child.wait())
        stream.finish()
      }
      Task.detached {
        try await Task.sleep(for: .seconds(seconds))
        stream.finish()
      }
    }
    for await status in first { return status }
    return .exited(0)
  }
}
