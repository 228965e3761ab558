import EaselAgentProtocol
import EaselModel

extension AgentClient {
  /// What the host uses now. An agent without the method reports only its disks, in its inventory.
  package func usage() async throws -> HostUsage { try await load().usage }

  /// The same, with the averages of the last minutes, oldest first.
  package func load() async throws -> (usage: HostUsage, history: [LoadSample]) {
    do {
      let reply = try await call(.usage, Empty(), as: UsageReply.self, seconds: 20)
      let total = UntrustedHostText.bytes(reply.memoryBytes)
      let used = total - min(total, UntrustedHostText.bytes(reply.availableMemoryBytes))
      let usage = HostUsage(
        cpu: reply.cpu.map { min(max(0, $0), 1) },
        memory: total > 0 ? HostUsage.Amount(usedBytes: used, totalBytes: total) : nil,
        disks: reply.disks.prefix(UntrustedHostText.most).map(\.bounded))
      let history = (reply.history ?? []).suffix(LoadSample.limit).map {
        LoadSample(cpu: Double($0.cpu) / 100, memory: Double($0.memory) / 100)
      }
      return (usage, history)
    } catch let error as EaselError where error.is(.noSuchMethod) {
      return (HostUsage(cpu: nil, memory: nil, disks: try await inventory().inventory.disks), [])
    }
  }

  /// - Throws: `AgentOutdated` if the agent has no such check.
  package func checkNetwork(_ request: NetworkRequest) async throws -> [NetworkCheck] {
    do {
      return try await call(.network, request, as: [NetworkCheck].self, seconds: 30).prefix(UntrustedHostText.most).map
      {
        NetworkCheck(
          UntrustedHostText.plain($0.subject), $0.verdict,
          UntrustedHostText.plain($0.message, UntrustedHostText.message))
      }
    } catch let error as EaselError where error.is(.noSuchMethod) {
      throw EaselError(
        .failed, .agentOutdated, "the agent on \(host) is too old to check its network",
        advice: "upgrade it: \(easel: "host upgrade \(host)")")
    }
  }
}
