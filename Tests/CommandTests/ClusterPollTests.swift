import EaselHostPlan
import EaselHosts
import EaselModel
import EaselPlans
import Synchronization
import Testing

@testable import EaselRuntime

@Suite struct ClusterPollTests {
  /// The question to each host's API server fails as listed, then succeeds; all its other queries fail.
  private func poll(_ listed: [HostFailure]..., hanging: Int? = nil) async -> (
    observed: ClusterObservation, attempts: [Int]
  ) {
    let members = listed.indices.map {
      TaskContext.Member(
        nodeName: "h\($0)", address: "192.0.2.\($0 + 1)", podCIDR: "10.244.\($0).0/24", role: .controlPlane)
    }
    let context = TaskContext(
      clusterName: "edge", clusterUID: "c", distribution: "kubeadm",
      version: KubernetesVersion(major: 1, minor: 34, patch: 0),
      endpoint: "api.edge.easel.internal:6443", clusterPodCIDR: "10.244.0.0/16", serviceCIDR: "10.96.0.0/12",
      member: members[0], others: [],
      endpointAddress: members[0].address)
    let request = PollRequest(
      context: context, targets: members.map { .init(host: UID($0.nodeName), member: $0) }, hasAgent: false,
      includesPods: false)
    let attempts = Mutex(listed.map { _ in 0 })
    let poll = MemberPoll(
      request: request, inventories: [:], pauses: .init(shortest: 0), timeout: .seconds(hanging == nil ? 600 : 3)
    ) { target, plan in
      let (name, index) = (target.member.nodeName, members.firstIndex(of: target.member) ?? 0)
      if index == hanging { try await Task.sleep(for: .seconds(600)) }
      guard plan.steps[0].name == "read-api" else { throw HostFailure.hostUnreachable.error(name, "") }
      let attempt = attempts.withLock { counts in
        counts[index] += 1
        return counts[index]
      }
      guard attempt > listed[index].count else { throw listed[index][attempt - 1].error(name, "") }
      return ["api": "ok"]
    }
    return (await poll.run(), attempts.withLock { $0 })
  }

  @Test func `an agent that restarts is not reported as an API failure`() async {
    #expect(await poll([.connectionLost, .agentNotRunning]).observed.apiHealthy)
  }

  @Test func `every control plane is asked, also after one has responded`() async {
    #expect(await poll([], [], []).attempts == [1, 1, 1])
  }

  @Test func `a stopped agent is reported after three attempts, an unreachable host after one`() async {
    let (observed, attempts) = await poll([.hostUnreachable], Array(repeating: .agentNotRunning, count: 3))
    #expect(attempts == [1, 3] && observed.isBlind && observed.message.contains("h0 cannot be reached"))
  }

  @Test func `a host that hangs does not hold up the poll`() async {
    #expect(await poll([], [], hanging: 0).observed.probe(of: "h0")?.error != nil)
  }
}
