import EaselAgentProtocol
import EaselModel

extension AgentClient {
  /// What the host uses now. An agent without the method reports only its disks, in its inventory.
  package func usage() async throws -> HostUsage {
    do {
      let reply = try await call(.usage, Empty(), as: UsageReply.self, seconds: 20)
      let total = UntrustedHostText.bytes(reply.memoryBytes)
      let used = total - min(total, UntrustedHostText.bytes(reply.availableMemoryBytes))
      return HostUsage(
        cpu: reply.cpu.map { min(max(0, $0), 1) },
        memory: total > 0 ? HostUsage.Amount(usedBytes: used, totalBytes: total) : nil,
        disks: reply.disks.prefix(UntrustedHostText.most).map(\.bounded))
    } catch let error as EaselError where error.is(.noSuchMethod) {
      return HostUsage(cpu: nil, memory: nil, disks: try await inventory().inventory.disks)
    }
  }
}
