import EaselHostPlan
import EaselHosts
import EaselModel
import EaselPlans
import Synchronization
import Testing

@testable import EaselRuntime

@Suite struct ClusterPollTests {
  private func request(planes: Int) -> PollRequest {
    let members = (0..<planes).map {
      TaskContext.Member(
        nodeName: "h\($0)", address: "192.0.2.\($0 + 1)", podCIDR: "10.244.\($0).0/24", role: .controlPlane)
    }
    let context = TaskContext(
      clusterName: "edge", clusterUID: "c", distribution: "kubeadm",
      version: KubernetesVersion(major: 1, minor: 34, patch: 0),
      endpoint: "api.edge.easel.internal:6443", clusterPodCIDR: "10.244.0.0/16", serviceCIDR: "10.96.0.0/12",
      member: members[0], others: [],
      endpointAddress: members[0].address)
    return PollRequest(
      context: context, targets: members.map { .init(host: UID($0.nodeName), member: $0) }, hasAgent: false,
      includesPods: false)
  }

  /// The question to each host's API server fails as listed, then succeeds; all its other queries fail.
  private func poll(_ listed: [HostFailure]..., hanging: Int? = nil) async -> (
    observed: ClusterObservation, attempts: [Int]
  ) {
    let request = request(planes: listed.count)
    let members = request.targets.map(\.member)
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

  @Test(arguments: ["", "inspected\thost\n"])
  func `an inspection that does not end is no verdict on the API server`(output: String) async {
    var request = request(planes: 1)
    (request.targets[0].canInspect, request.targets[0].comparesItems) = (true, true)
    let poll = MemberPoll(request: request, inventories: [:], timeout: .seconds(600)) { _, _ in
      ["inspect": output, "probe": ""]
    }
    #expect(await poll.run().isBlind == output.isEmpty)
  }

  @Test(arguments: [nil, "probe", "inspect", "observe"])
  func `each query that fails leaves a reason`(failing: String?) async {
    var request = request(planes: 1)
    (request.targets[0].canInspect, request.targets[0].comparesItems, request.includesPods) = (true, true, true)
    let poll = MemberPoll(request: request, inventories: [:], timeout: .seconds(600)) { _, plan in
      let name = String(plan.steps[0].name.dropFirst("read-".count))
      guard name != failing else { throw HostFailure.timeout.error("h0", "") }
      return [name: "api\tok\ninspected\tall\n"]
    }
    let observed = await poll.run()
    #expect(((observed.inspectionError ?? observed.probe(of: "h0")?.error) == nil) == (failing == nil))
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

  /// An API server that outlives its etcd's data lists the nodes from its cache, and kubelets register again.
  @Test func `the data of an etcd that serves is inspected when an object of the cluster is missing`() {
    var request = request(planes: 1)
    request.includesPods = true
    var observed = ClusterObservation(
      apiHealthy: true, nodes: [.init(name: "h0", ready: true, cordoned: false, kubeletVersion: "")])
    observed.probes = [.init(node: "h0")]
    observed.probes?[0].etcd = .serving
    observed.defects = [
      .init(.missing, "/etc/easel/routes", on: "h0"), .init(.changed, "ConfigMap kube-system/coredns"),
    ]
    #expect(EtcdInspector.targets(of: request, after: observed).isEmpty)
    observed.defects = [.init(.missing, "ConfigMap easel-system/easel-cluster")]
    #expect(EtcdInspector.targets(of: request, after: observed) == request.targets)
  }

  /// Three agents list these members of etcd. That of `silent` does not vouch for its own.
  private func inspectedPoll(members: ClosedRange<Int> = 0...2, silent: String? = nil) async -> (
    observed: ClusterObservation, etcdctl: Set<String>
  ) {
    var request = request(planes: 3)
    for index in request.targets.indices { request.targets[index].canInspect = true }
    let etcdctl = Mutex(Set<String>())
    let observed = await MemberPoll(request: request, inventories: [:]) { target, plan in
      let (host, query) = (target.member.nodeName, plan.steps[0].name)
      if query.hasPrefix("read-etcd") { etcdctl.withLock { _ = $0.insert(query) } }
      guard query == "read-inspect", host != silent else { return [:] }
      let listed = members.map { "etcd-member\t1\($0)\th\($0)\n" }.joined()
      return ["inspect": "etcd\t7\t1\(host.dropFirst())\t11\t500\t4096\n" + listed]
    }.run()
    return (observed, etcdctl.withLock { $0 })
  }

  @Test func `a healthy etcd is observed without etcdctl`() async {
    let (observed, etcdctl) = await inspectedPoll()
    #expect(etcdctl.isEmpty && observed.hasQuorum == true)
    #expect(observed.etcd.map(\.id) == ["a", "b", "c"] && observed.etcd.map(\.leader) == [false, true, false])
    #expect(observed.etcd.allSatisfy { $0.healthy && $0.voting && $0.databaseBytes == 4096 })
  }

  @Test func `etcdctl is asked when any member has not shown its health`() async {
    #expect(await inspectedPoll(silent: "h2").etcdctl == ["read-etcd-status", "read-etcd-members", "read-etcd-health"])
    #expect(await inspectedPoll(members: 0...3).etcdctl == ["read-etcd-members", "read-etcd-health"])
  }
}
