import CSys
import EaselAgentProtocol
import EaselModel
import EaselProcess
import Glibc
import Synchronization

/// A port on the loopback interface that leads to the API server of a control plane, through its agent. It is for hosts that only ssh
/// reaches, such as boxes behind NAT. It grants nothing: the API server still asks for a certificate.
package final class APITunnel: Sendable {
  package let port: Int
  private let transport: any HostTransport
  private let listener: Int32
  private let lastFailure = Mutex<EaselError?>(nil)

  /// Why the agent did not relay the last connection.
  package var failure: EaselError? { lastFailure.withLock { $0 } }

  package init(through transport: any HostTransport) throws {
    let listener = socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue | SOCK_NONBLOCK.rawValue), 0)
    var (address, size) = (sockaddr_in(), socklen_t(MemoryLayout<sockaddr_in>.size))
    (address.sin_family, address.sin_addr.s_addr) = (sa_family_t(AF_INET), UInt32(0x7f00_0001).bigEndian)
    let isListening = withUnsafeMutablePointer(to: &address) {
      $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
        bind(listener, $0, size) == 0 && listen(listener, 8) == 0 && getsockname(listener, $0, &size) == 0
      }
    }
    guard isListening else {
      defer { _ = close(listener) }
      throw SystemError("listen on the loopback interface")
    }
    (self.transport, self.listener, port) = (transport, listener, Int(UInt16(bigEndian: address.sin_port)))
  }

  deinit {
    Reactor.shared.forget(listener)
    _ = close(listener)
  }

  /// Relays connections, eight at most, until it is cancelled.
  package func run() async throws {
    try await withThrowingTaskGroup(of: Void.self) { group in
      var count = 0
      while true {
        if count == 8 { try await group.next() } else { count += 1 }
        var client = Int32(-1)
        while client < 0 {
          try await Reactor.shared.wait(listener, .readable)
          client = csys_accept(listener)
        }
        let channel = ByteChannel(taking: client, name: "the API tunnel")
        group.addTask { await self.relay(channel) }
      }
    }
  }

  private func relay(_ client: ByteChannel) async {
    defer { client.close() }
    guard let agent = try? await transport.start(["api"]) else { return }
    let isGreeted = await Self.readGreeting(agent.output)
    if isGreeted {
      await withTaskGroup(of: Void.self) { group in
        for (from, to) in [(client, agent.input), (agent.output, client)] {
          group.addTask {
            while let bytes = try? await from.read(), !bytes.isEmpty, (try? await to.write(bytes)) != nil {}
          }
        }
        await group.next()
        group.cancelAll()
      }
    }
    // Also after a cancellation, the process must be waited for.
    let (host, errors) = (transport.host, await Task.detached { await agent.finish(graceSeconds: 1).said }.value)
    let isOld = errors.contains("unknown command") || errors.contains("this key may start only")
    let failure =
      isOld
      ? EaselError(
        .failed, .agentOutdated,
        "the API server's port cannot be reached, and the agent on \(host) is too old to relay it",
        advice: "upgrade it: \(easel: "host upgrade \(host)")")
      : EaselError(.failed, .unreachable, "\(host) does not relay to its API server: \(HostFailure.summary(errors))")
    lastFailure.withLock { $0 = isGreeted ? nil : failure }
  }

  /// The server sends nothing before its client has, so the greeting is the end of what can be read.
  private static func readGreeting(_ output: ByteChannel) async -> Bool {
    var tail: [UInt8] = []
    while let bytes = try? await output.read(), !bytes.isEmpty {
      tail = (tail + bytes).suffix(AgentProtocol.apiGreeting.utf8.count)
      if tail.elementsEqual(AgentProtocol.apiGreeting.utf8) { return true }
    }
    return false
  }
}
