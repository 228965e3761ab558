import CSys
import EaselProcess
import Glibc
import Synchronization

/// Listens on a Unix socket; only root and the runner's own user can connect.
package final class AgentServer: Sendable {
  /// The connected clients, and the waiters for their end.
  private struct Peers {
    var count = 0
    var waiters: [CheckedContinuation<Void, Never>] = []
  }

  package let runner: PlanRunner
  private let listener: Int32
  private let socketPath: String
  private let peers = Mutex(Peers())

  /// The socket of an installed agent.
  package static let installedSocket = "/run/easel-agent/agent.sock"

  /// Locks the state directory for this process and listens.
  ///
  /// - Throws: `SystemError`; EWOULDBLOCK if another runner holds the state directory.
  package init(_ configuration: AgentConfiguration, socketPath: String) throws {
    try configuration.state.prepare()
    let lockPath = configuration.state.lock
    guard let lock = try FileLock.tryAcquire(csys_open_update(lockPath, 0o600), path: lockPath) else {
      throw SystemError("lock the state directory \(configuration.state.path)", number: EWOULDBLOCK)
    }
    // The lock is held until the process exits.
    _ = Unmanaged.passRetained(lock)
    runner = try PlanRunner(configuration)
    try Files.makeDirectories(Files.parent(of: socketPath), mode: 0o700)
    listener = csys_unix_listen(socketPath, 0o600)
    guard listener >= 0 else { throw SystemError("listen on \(socketPath)") }
    self.socketPath = socketPath
  }

  /// Accepts connections until the process exits.
  package func acceptConnections() async {
    while true {
      do {
        switch accept() {
        case EAGAIN: try await Reactor.shared.wait(listener, .readable)
        case EMFILE, ENFILE: try await Task.sleep(for: .milliseconds(100))
        default: continue
        }
      } catch {
        return
      }
    }
  }

  /// Serves a client on two descriptors, and takes ownership of them.
  package func serve(input: Int32, output: Int32) async {
    await Connection(
      runner: runner, input: ByteChannel(taking: input, name: "standard input"),
      output: ByteChannel(taking: output, name: "standard output")
    ).serve()
  }

  /// Waits until no plan is running and nobody is connected, and then accepts no more connections.
  package func untilUnused() async {
    let aside = socketPath + ".closing"
    while true {
      await untilNobodyIsHere()
      await runner.untilIdle()
      // Clients without a connection retry; earlier ones are still served.
      guard rename(socketPath, aside) == 0 else { return }
      var isAwaited = false
      while accept() == 0 { isAwaited = true }
      guard isAwaited || peers.withLock({ $0.count > 0 }) else {
        unlink(aside)
        return
      }
      rename(aside, socketPath)
    }
  }

  private func untilNobodyIsHere() async {
    await withCheckedContinuation { waiter in
      let isEmpty = peers.withLock { peers in
        if peers.count > 0 { peers.waiters.append(waiter) }
        return peers.count == 0
      }
      if isEmpty { waiter.resume() }
    }
  }

  /// Accepts a waiting client and counts it atomically.
  ///
  /// - Returns: 0, or the error number.
  private func accept() -> Int32 {
    let (fd, error) = peers.withLock { peers in
      let fd = csys_accept(listener)
      guard fd >= 0 else { return (fd, csys_errno()) }
      peers.count += 1
      return (fd, 0)
    }
    guard fd >= 0 else { return error }
    Task.detached { [self] in
      await connection(fd)?.serve()
      left()
    }
    return 0
  }

  private func left() {
    let waiters = peers.withLock { peers in
      peers.count -= 1
      guard peers.count == 0 else { return [CheckedContinuation<Void, Never>]() }
      defer { peers.waiters = [] }
      return peers.waiters
    }
    for waiter in waiters { waiter.resume() }
  }

  private func connection(_ fd: Int32) -> Connection? {
    var uid: UInt32 = .max
    var pid: Int32 = 0
    guard csys_peer(fd, &uid, &pid) == 0, uid == 0 || uid == geteuid() else {
      _ = close(fd)
      return nil
    }
    let copy = csys_duplicate(fd)
    guard copy >= 0 else {
      _ = close(fd)
      return nil
    }
    return Connection(
      runner: runner, input: ByteChannel(taking: fd, name: "a connection"),
      output: ByteChannel(taking: copy, name: "a connection"))
  }
}
