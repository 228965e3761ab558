import EaselModel
import EaselSimulation
import Testing

@testable import EaselPlans

/// From what the commands of a poll print to an observation. The outputs have the form of etcdctl 3.5 and kubectl 1.33.
@Suite struct PollTests {
  private static let firstID: UInt64 = 12_345_678_901_234_567_890
  private let members = ["one", "two", "three"].enumerated().map { index, name in
    TaskContext.Member(
      nodeName: name, address: "192.0.2.\(index + 1)", podCIDR: "10.244.\(index).0/24", role: .controlPlane)
  }

  private func own(id: UInt64, leader: UInt64 = 2, revision: Int = 900, errors: String = "") -> [String: String] {
    [
      "probe": "unit kubelet active\nunit containerd active\nmanifest etcd\nlistening etcd\n",
      "api": leader == 0 ? "" : "ok",
      "etcd-status": """
      [{"Endpoint":"https://127.0.0.1:2379","Status":{"header":{"cluster_id":7,"member_id":\(id),"revision":\(revision)},
       "dbSize":4096,"leader":\(leader),"errors":[\(errors)]}}]
      """,
    ]
  }
  private let stopped = ["probe": "unit kubelet active\nunit containerd active\nmanifest etcd\n", "api": ""]

  private func whole(healthy: [Bool], error: String = "context deadline exceeded") -> [String: String] {
    let health = healthy.enumerated().map {
      #"{"endpoint":"https://192.0.2.\#($0 + 1):2379","health":\#($1)\#($1 ? "" : #","error":"\#(error)""#)}"#
    }
    return [
      "nodes": "two\ttrue\tv1.33.4\tFalse\t\tTrue\none\t\tv1.33.4\tTrue\tboot-1\tFalse\n",
      "etcd-health": "[\(health.joined(separator: ","))]",
      "etcd-members": """
      {"members":[{"ID":\(Self.firstID),"name":"one","clientURLs":["https://192.0.2.1:2379"]},
       {"ID":2,"name":"two","clientURLs":["https://192.0.2.2:2379"]}, {"ID":3,"name":"three","clientURLs":["https://192.0.2.3:2379"]},
       {"ID":4,"peerURLs":["https://192.0.2.4:2380"]}]}
      """,
    ]
  }

  /// - Parameter outputs: of each member; nil for a host that does not respond.
  private func poll(_ outputs: [[String: String]?]) -> ClusterPoll {
    ClusterPoll(
      zip(members, outputs).map { member, output in
        output.map { KubeadmObservation.report($0, of: member, now: .zero) } ?? MemberReport(member, error: "no route")
      })
  }

  @Test func `nodes and members are read, also IDs beyond 63 bits and members that never started`() {
    let observed = KubeadmObservation.observation(
      whole(healthy: [true, true, true]), completing: poll([own(id: Self.firstID), own(id: 2), own(id: 3)]))
    #expect(observed.apiHealthy && observed.hasQuorum == true)
    #expect(observed.nodes.map(\.name) == ["one", "two"] && observed.nodes.map(\.ready) == [true, false])
    #expect(
      observed.nodes[0].bootID == "boot-1" && observed.nodes[1].cordoned && observed.nodes[1].diskPressure == true)
    #expect(observed.etcd.map(\.name) == ["https://192.0.2.4:2380", "one", "three", "two"])
    #expect(
      observed.etcd.map(\.voting) == [false, true, true, true]
        && observed.etcd.map(\.leader) == [false, false, false, true])
    #expect(observed.etcd[1].id == "ab54a98ceb1f0ad2" && observed.etcd[1].databaseBytes == 4096)
  }

  @Test func `a damaged first member does not speak for the cluster`() {
    let poll = poll([stopped, own(id: 2), own(id: 3)])
    #expect(poll.apiSource == 1 && poll.etcdSource != 0)
    let observed = KubeadmObservation.observation(whole(healthy: [false, true, true]), completing: poll)
    #expect(observed.apiHealthy && observed.hasQuorum == true && observed.probe(of: "one")?.etcd == .notRunning)
    #expect(observed.etcd.filter(\.healthy).map(\.name) == ["three", "two"])
  }

  @Test func `a first member that has started over alone is not healthy`() {
    let poll = poll([own(id: Self.firstID, leader: Self.firstID, revision: 5), own(id: 2), own(id: 3)])
    let observed = KubeadmObservation.observation(whole(healthy: [true, true, true]), completing: poll)
    #expect(poll.apiSource == 1 && observed.probe(of: "one")?.etcd == .diverged)
    #expect(observed.etcd.filter(\.healthy).map(\.name) == ["three", "two"])
  }

  @Test func `an etcd that leads itself without the cluster's data has no quorum`() {
    let observed = KubeadmObservation.observation(
      whole(healthy: [true, true, true]), completing: poll([own(id: Self.firstID), own(id: 2), own(id: 3)]))
    let empty = EtcdInspector.read(["etcd-inspection": "data Empty\n"])
    let one = EtcdInspector.complete(observed, with: ["one": empty, "two": .init()])
    #expect(one.hasQuorum == true && !one.hasLostData && one.etcd.filter(\.healthy).map(\.name) == ["three", "two"])
    let all = EtcdInspector.complete(observed, with: ["one": empty, "two": empty, "three": empty])
    #expect(all.hasQuorum == false && all.hasLostData)
  }

  @Test(arguments: 1...5 as ClosedRange<UInt64>)
  func `a damaged inspection never makes a member's own data lost`(seed: UInt64) {
    var random = RandomSource(seed: seed, for: "inspection")
    let text = "unreachable two\ndata Own\ncrash {\"level\":\"fatal\",\"msg\":\"a\u{1b}[2J\"}\n"
    for _ in 0..<50 {
      let found = EtcdInspector.read([
        "etcd-inspection": String(decoding: random.damage(Array(text.utf8)), as: UTF8.self)
      ])
      #expect(found.dataLoss == nil && found.crash?.unicodeScalars.contains(where: \.drivesTerminals) != true)
    }
  }

  @Test func `a survivor without a leader means that the quorum is lost`() {
    let observed = KubeadmObservation.observation([:], completing: poll([nil, nil, own(id: 3, leader: 0)]))
    #expect(
      observed.hasQuorum == false && !observed.apiHealthy && !observed.isBlind
        && !observed.etcd.contains(where: \.healthy))
  }

  @Test func `without any host nothing is known, and old facts keep their time`() {
    let before = KubeadmObservation.observation(
      whole(healthy: [true, true, true]), completing: poll([own(id: Self.firstID), own(id: 2), own(id: 3)]))
    let blind = KubeadmObservation.observation([:], completing: poll([nil, nil, nil]))
    let time = Timestamp(milliseconds: 1000)
    let observed = blind.keeping(blind.keeping(before, of: time), of: time.adding(seconds: 20))
    #expect(observed.isBlind && observed.hasQuorum == nil && observed.etcd.count == 4 && observed.nodes.count == 2)
    #expect(observed.etcd.allSatisfy { !$0.healthy && !$0.leader && $0.observedAt == time })
    #expect(observed.nodes.allSatisfy { !$0.ready && $0.observedAt == time })
  }

  @Test func `an alarm is named, and is no loss of quorum`() {
    let errors = #""memberID:2 alarm:NOSPACE ""#
    let observed = KubeadmObservation.observation(
      whole(healthy: [false, false, false], error: "Active Alarm(s): NOSPACE "),
      completing: poll([own(id: Self.firstID, errors: errors), own(id: 2, errors: errors), own(id: 3, errors: errors)]))
    #expect(observed.hasQuorum == true && observed.alarms == ["NOSPACE"])
    #expect(observed.etcd.filter { $0.alarms != nil }.map(\.name) == ["two"])
  }

  @Test func `a probe names stopped services, full disks and missing routes`() {
    let text = """
      unit kubelet failed
      log kubelet run.go:72] "command failed"
      unit containerd active
      filesystem / a1 4096 1000 500 100 50
      filesystem /var/lib/etcd b2 4096 1000 10 100 50
      filesystem /var/lib/kubelet b2 4096 1000 10 100 50
      filesystem /var/log c3 4096 1000 900 100 1
      filesystem /erofs d4 4096 66782 0 18446744073709551615 -10600
      missing-route 10.244.2.0/24
      log etcd {"level":"panic","msg":"failed to open database","path":"db","error":"invalid database"}
      """
    let probe = KubeadmObservation.report(["probe": text], of: members[0], now: .zero).probe
    #expect(probe.kubelet == "failed" && probe.runtime == nil && probe.missingRoutes == ["10.244.2.0/24"])
    #expect(
      probe.fullFilesystems?.map(\.path) == ["/var/lib/etcd", "/var/log"]
        && probe.fullFilesystems?.last?.lacksInodes == true)
    #expect(probe.logs?["etcd"] == "failed to open database: invalid database")
  }

  @Test func `pods that are only starting are no problem of DNS or of images`() {
    let service = "Service\tkube-dns\t\t\t\t\n"
    #expect(KubectlOutput.dns("") == nil)
    #expect(KubectlOutput.dns(service + "Pod\tcoredns-1\tFalse\t0\tContainerCreating\t\n")?.problem == nil)
    #expect(
      KubectlOutput.dns(service + "Pod\tcoredns-1\tFalse\t3\tCrashLoopBackOff\t\n")?.problem
        == "pod coredns-1 keeps crashing")
    let pods =
      "pod\ta/b\tone\t\ncontainer\tweb:1\tContainerCreating\t\npod\ta/c\ttwo\t\ncontainer\tweb:2\tErrImagePull\tnot found\n"
    #expect(KubectlOutput.failedPulls(pods) == [.init(image: "web:2", pod: "a/c", node: "two", message: "not found")])
  }

  @Test func `what the cluster's agent reports counts for the definition that it has seen`() {
    func read(observed: Int) -> ClusterObservation {
      let resource = """
        {"metadata": {"generation": 2},
         "spec": {"profile": {"name": "s", "version": "1"}, "kubernetesVersion": "v1.34.0", "controlPlane": {"replicas": 1}},
         "status": {"phase": "Installing", "observedGeneration": \(observed), "addOns": [
           {"name": "web", "phase": "Healthy", "version": "1.0"}, {"name": "shop", "phase": "Pending", "message": "waits"}]}}
        """
      return KubeadmObservation.observation(["agent": resource], completing: poll([own(id: 2)]))
    }
    #expect(read(observed: 2).addOns?.map(\.phase) == [.healthy, .pending])
    #expect(read(observed: 1).addOns?.map(\.phase) == [.pending, .pending])
    #expect(read(observed: 2).definition?.profile.text == "s@1")
    #expect(KubeadmObservation.observation([:], completing: poll([own(id: 2)])).addOns == nil)
  }

  @Test(arguments: 1...20 as ClosedRange<UInt64>)
  func `damaged output never crashes, and never makes a stopped member healthy`(seed: UInt64) {
    var random = RandomSource(seed: seed, for: "damage")
    func damaged(_ outputs: [String: String]) -> [String: String] {
      outputs.sorted { $0.key < $1.key }.reduce(into: [:]) {
        $0[$1.key] = String(decoding: random.damage(Array($1.value.utf8)), as: UTF8.self)
      }
    }
    for _ in 0..<30 {
      let poll = poll([damaged(stopped), damaged(own(id: 2)), damaged(own(id: 3))])
      let observed = KubeadmObservation.observation(damaged(whole(healthy: [false, true, true])), completing: poll)
      #expect(poll.apiSource != 0 && poll.etcdSource != 0 && !observed.etcd.contains { $0.name == "one" && $0.healthy })
    }
  }
}
