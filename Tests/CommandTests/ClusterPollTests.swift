import EaselHosts
import EaselModel
import Testing

@testable import EaselRuntime

@Suite struct ClusterPollTests {
  /// Each host fails as listed, then responds.
  private func poll(_ failures: [HostFailure]...) async -> (observed: ClusterObservation, queried: [Int]) {
    var (failures, queried) = (failures, [Int]())
    let hosts = failures.indices.map { "h\($0)" }
    let observed = await ClusterLook.firstResponse(from: hosts, pauses: .init(shortest: 0)) { index in
      queried.append(index)
      guard failures[index].isEmpty else { throw failures[index].removeFirst().error(hosts[index], "") }
      return ClusterObservation(apiHealthy: true)
    }
    return (observed, queried)
  }

  @Test func `an agent that restarts is not reported as an API failure`() async {
    #expect(await poll([.connectionLost, .agentNotRunning]).observed.apiHealthy)
  }

  @Test func `the next host is queried before a retry`() async {
    #expect(await poll([.agentNotRunning], []).queried == [0, 1])
  }

  @Test func `a stopped agent is reported after three attempts, an unreachable host after one`() async {
    let (observed, queried) = await poll([.hostUnreachable], Array(repeating: .agentNotRunning, count: 3))
    #expect(queried == [0, 1, 1, 1] && !observed.apiHealthy)
    #expect(observed.message.contains(/h0 cannot be reached.*does not respond on h1/))
  }
}
