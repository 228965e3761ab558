import CSys
import EaselAgentProtocol
import EaselProcess
import Glibc

/// `easel-agent serve`: relays bytes between its standard streams and the runner's socket.
package enum Relay {
  /// Returns the exit status: 0 when either side has closed, 69 if the runner is not running.
  package static func run(socketPath: String, input: Int32 = 0, output: Int32 = 1) -> Int32 {
    do {
      try carry(to: socketPath, input: input, output: output)
      return 0
    } catch {
      return refuse("\(error)", output: output)
    }
  }

  /// Reports to the client that the runner is not running, and returns the exit status.
  package static func refuse(_ reason: String, output: Int32 = 1) -> Int32 {
    let failure = RPCFailure(
      "RunnerNotRunning", "the agent is not running on this host: \(reason)",
      advice: "see `systemctl status easel-agent` on the host")
    try? Files.write(output, RPC.failure(nil, failure) + [10], "the answer")
    return 69
  }

  /// Returns when either side has closed.
  ///
  /// - Throws: `SystemError` if the socket cannot be reached.
  package static func carry(to socketPath: String, input: Int32 = 0, output: Int32 = 1) throws {
    let socket = csys_unix_connect(socketPath)
    guard socket >= 0 else { throw SystemError("connect to \(socketPath)") }
    carry(socket, named: socketPath, input: input, output: output)
  }

  /// Connects the standard streams to the API server of this control plane, for a site that cannot reach its port. TLS passes through.
  package static func carryAPI() throws {
    let layout = ControlPlaneLayout()
    let socket = try Socket(
      to: layout?.localAddress ?? "127.0.0.1", port: layout?.port ?? 6443, timeoutMilliseconds: 30_000)
    try Files.write(1, Array(AgentProtocol.apiGreeting.utf8), "standard output")
    withExtendedLifetime(socket) { carry(socket.fd, named: "the API server", input: 0, output: 1) }
  }

  private static func carry(_ socket: Int32, named name: String, input: Int32, output: Int32) {
    var inputOpen = true
    let readable = CSYS_READABLE | CSYS_ERROR | CSYS_HANGUP
    while true {
      var (fromInput, fromSocket) = (Int32(0), Int32(0))
      guard
        csys_poll_pair(
          inputOpen ? input : -1, Int32(CSYS_READABLE), &fromInput, socket, Int32(CSYS_READABLE), &fromSocket, -1) > 0
      else { return }
      do {
        if Int(fromInput) & Int(readable) != 0 {
          let bytes = try Files.readPiece(input, "standard input", 65_536)
          if bytes.isEmpty {
            inputOpen = false
            _ = shutdown(socket, Int32(SHUT_WR))
          } else {
            try Files.write(socket, bytes, name)
          }
        }
        if Int(fromSocket) & Int(readable) != 0 {
          let bytes = try Files.readPiece(socket, name, 65_536)
          if bytes.isEmpty { return }
          try Files.write(output, bytes, "standard output")
        }
      } catch {
        return
      }
    }
  }
}
