import EaselHostPlan
import EaselModel
import Foundation
import TestFiles
import Testing

@testable import EaselPlans

/// Runs the scripts that decide something, with stand-ins for kubectl and etcdctl that answer from files and write down each call.
@Suite struct ScriptTests {
  /// A directory with a client that prints `answer-N` of the first rule whose words are among its arguments.
  private struct Stage {
    let directory: URL

    init(_ rules: [(words: String, answer: String, status: Int)]) throws {
      directory = FileManager.default.temporaryDirectory.appendingPathComponent("easel-script-\(UUID().uuidString)")
      try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
      var text = "echo \"$*\" >>'\(directory.path)/calls'\ncase \"$*\" in\n"
      for (index, rule) in rules.enumerated() {
        try Data(rule.answer.utf8).write(to: directory.appendingPathComponent("answer-\(index)"))
        text += "*'\(rule.words)'*) cat '\(directory.path)/answer-\(index)'; exit \(rule.status);;\n"
      }
      try Data((text + "esac\n").utf8).write(to: directory.appendingPathComponent("client"))
      // Scripts call containerd's client by its name.
      let named = directory.appendingPathComponent("ctr")
      writeTestFile(named.path, "#!/bin/sh\nexec /bin/sh '\(directory.path)/client' \"$@\"\n", mode: 0o755)
    }

    var client: [String] { ["/bin/sh", directory.appendingPathComponent("client").path] }

    var calls: [String] {
      let text = (try? String(contentsOf: directory.appendingPathComponent("calls"), encoding: .utf8)) ?? ""
      return text.split(separator: "\n").map(String.init)
    }

    func run(_ script: Script, _ arguments: [String]) throws -> Int32 {
      let command = script.command(arguments).arguments
      let child = Process()
      child.executableURL = URL(fileURLWithPath: command[0])
      child.arguments = Array(command.dropFirst())
      child.environment = ["PATH": "\(directory.path):/usr/bin:/bin"]
      try Data().write(to: directory.appendingPathComponent("errors"))
      try Data().write(to: directory.appendingPathComponent("output"))
      child.standardOutput = try FileHandle(forWritingTo: directory.appendingPathComponent("output"))
      child.standardError = try FileHandle(forWritingTo: directory.appendingPathComponent("errors"))
      try child.run()
      child.waitUntilExit()
      return child.terminationStatus
    }

    var output: String {
      (try? String(contentsOf: directory.appendingPathComponent("output"), encoding: .utf8)) ?? ""
    }

    /// What the last script said on its standard error.
    var errors: String {
      (try? String(contentsOf: directory.appendingPathComponent("errors"), encoding: .utf8)) ?? ""
    }

    func remove() { try? FileManager.default.removeItem(at: directory) }
  }

  private let members = """
    8e9e05c52164694d, started, one, https://192.0.2.1:2380, https://192.0.2.1:2379, false
    44d739f07a8925b9, started, two, https://192.0.2.2:2380, https://192.0.2.2:2379, true
    1111111111111111, unstarted, , https://192.0.2.3:2380, , false

    """

  @Test(
    "only a started member that is no learner votes",
    arguments: [("one", true), ("two", false), ("on", false), ("", false)])
  func votes(name: String, yes: Bool) throws {
    let stage = try Stage([("member list", members, 0)])
    defer { stage.remove() }
    #expect(try stage.run(Client.memberVotes, [name] + stage.client + ["member", "list"]) == (yes ? 0 : 1))
  }

  @Test("a member is removed by its name, or by its address when it never started, and only then")
  func removesMember() throws {
    let cases = [("one", "192.0.2.1", "8e9e05c52164694d"), ("x", "192.0.2.3", "1111111111111111")]
    for (name, address, id) in cases {
      let stage = try Stage([("member list", members, 0)])
      defer { stage.remove() }
      let arguments = [name, "https://\(address):2380"] + stage.client
      #expect(try stage.run(KubeadmPlan.memberIsAbsent, arguments) == 1)
      #expect(try stage.run(KubeadmPlan.removeMember, arguments) == 0)
      #expect(stage.calls.last == "member remove \(id)")
    }
    let stage = try Stage([("member list", members, 0)])
    defer { stage.remove() }
    let gone = ["gone", "https://192.0.2.9:2380"] + stage.client
    #expect(try stage.run(KubeadmPlan.memberIsAbsent, gone) == 0)
    #expect(try stage.run(KubeadmPlan.removeMember, gone) == 0)
    #expect(!stage.calls.contains { $0.hasPrefix("member remove") })
  }

  @Test("a member is not taken for absent when etcd does not respond")
  func silentEtcd() throws {
    let stage = try Stage([("member list", "", 1)])
    defer { stage.remove() }
    #expect(try stage.run(KubeadmPlan.memberIsAbsent, ["one", "https://192.0.2.1:2380"] + stage.client) != 0)
    #expect(try stage.run(KubeadmPlan.removeMember, ["one", "https://192.0.2.1:2380"] + stage.client) != 0)
  }

  @Test("a node is cordoned with our mark, and left alone when somebody else did it")
  func cordons() throws {
    let free = try Stage([("get node", "/", 0)])
    defer { free.remove() }
    #expect(try free.run(KubeadmPlan.cordonOurs, ["two"] + free.client) == 0)
    #expect(free.calls.dropFirst() == ["annotate node two --overwrite easel.internal/cordoned-by=easel", "cordon two"])

    let theirs = try Stage([("get node", "true/", 0)])
    defer { theirs.remove() }
    #expect(try theirs.run(KubeadmPlan.cordonOurs, ["two"] + theirs.client) == 0)
    #expect(theirs.calls.count == 1)
  }

  @Test("only our own cordon is undone")
  func uncordons() throws {
    let ours = try Stage([("get node", "easel", 0)])
    defer { ours.remove() }
    #expect(try ours.run(KubeadmPlan.uncordonOurs, ["two"] + ours.client) == 0)
    #expect(ours.calls.dropFirst() == ["uncordon two", "annotate node two easel.internal/cordoned-by-"])
    let theirs = try Stage([("get node", "", 0)])
    defer { theirs.remove() }
    #expect(try theirs.run(KubeadmPlan.uncordonOurs, ["two"] + theirs.client) == 0)
    #expect(theirs.calls.count == 1)
  }

  @Test("the logs of an add-on are those of all pods that its objects make, by time")
  func addOnLogs() throws {
    let web =
      "[pod/web-1/server] 2026-01-01T00:00:03.5Z ready\n[pod/web-2/server] 2026-01-01T00:00:01.5Z [pod/x] starts\n"
    let stage = try Stage([
      ("get deployments", "shop app=web,tier=front,\nkube-system app=proxy,\nshop \n", 0), ("logs -n shop", web, 0),
      ("logs -n kube-system", "[pod/proxy-1/main] 2026-01-01T00:00:02.5Z \n", 0),
    ])
    defer { stage.remove() }
    #expect(try stage.run(AddOnLog.script, ["web", "100", ""] + stage.client) == 0)
    let lines = [
      "2026-01-01T00:00:01.5Z shop web-2/server: [pod/x] starts", "2026-01-01T00:00:02.5Z kube-system proxy-1/main: ",
      "2026-01-01T00:00:03.5Z shop web-1/server: ready",
    ]
    #expect(stage.output == lines.joined(separator: "\n") + "\n")
    let calls = stage.calls.filter { $0.hasPrefix("logs") }
    #expect(calls.count == 2 && stage.calls[0].contains("-l easel.dev/layer=web "))
    #expect(calls[0].contains("-l app=web,tier=front --all") && !calls[0].contains("--since-time"))
    let since = "2026-01-01T00:00:02.5Z"
    #expect(AddOnLog.lines(["log": stage.output], since: nil) == lines)
    #expect(AddOnLog.lines(["log": stage.output], since: since) == [lines[2]])
    #expect(try stage.run(AddOnLog.script, ["web", "2", since] + stage.client) == 0)
    #expect(
      stage.output.split(separator: "\n").count == 2 && stage.calls.last?.contains("--since-time=\(since)") == true)

    let silent = try Stage([("get deployments", "", 1)])
    defer { silent.remove() }
    #expect(try silent.run(AddOnLog.script, ["web", "100", ""] + silent.client) == 1)
  }

  @Test("a drain that gives up leaves a report that names the budget; one that works leaves none")
  func drains() throws {
    let blocked = try Stage([("drain two", "", 1), ("poddisruptionbudgets", "default web 0\nkube-system dns 1\n", 0)])
    defer { blocked.remove() }
    let refusing = ["/bin/sh", "-c", #"echo "it would violate the pod's disruption budget" >&2; "$@""#, "sh"]
    let report = blocked.directory.appendingPathComponent("report")
    #expect(try blocked.run(KubeadmPlan.drainWithReport, [report.path, "two", "60"] + refusing + blocked.client) == 0)
    let text = try String(contentsOf: report, encoding: .utf8)
    #expect(text.contains("PodDisruptionBudget default/web allows no disruption") && !text.contains("kube-system/dns"))
    #expect(blocked.calls.first?.contains("--timeout=60s") == true)

    let works = try Stage([])
    defer { works.remove() }
    #expect(try works.run(KubeadmPlan.drainWithReport, [report.path, "two", "60"] + works.client) == 0)
    #expect(!FileManager.default.fileExists(atPath: report.path))
  }

  @Test("only taints that we set and that are not wanted any more are taken away")
  func taints() throws {
    let stage = try Stage([("get node", "gpu=yes:NoSchedule,old=:NoExecute", 0)])
    defer { stage.remove() }
    #expect(try stage.run(KubeadmPlan.removeStaleTaints, ["two", "gpu=yes:NoSchedule"] + stage.client) == 0)
    #expect(stage.calls.dropFirst() == ["taint node two old:NoExecute-"])
  }

  @Test("a file that is not as it was placed is not removed")
  func ownFiles() throws {
    let stage = try Stage([])
    defer { stage.remove() }
    let ours = stage.directory.appendingPathComponent("ours")
    let theirs = stage.directory.appendingPathComponent("theirs")
    for file in [ours, theirs] { try Data("abc".utf8).write(to: file) }
    let digest = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"
    let other = String(repeating: "0", count: 64)
    let lines = ["\(digest)  \(ours.path)", "\(other)  \(theirs.path)"]
    #expect(try stage.run(KubeadmPlan.removeOwnFiles, lines) == 0)
    #expect(!FileManager.default.fileExists(atPath: ours.path) && FileManager.default.fileExists(atPath: theirs.path))
  }

  @Test(
    "a control plane goes down only where the other members keep the quorum, or where there is nothing to keep",
    arguments: [
      (3, 3, true, true), (3, 2, true, false), (3, 1, true, true), (3, 2, false, true), (2, 2, true, true),
      (1, 1, true, true), (5, 5, true, true), (5, 4, true, true), (5, 3, true, false),
    ])
  func quorum(voting: Int, healthy: Int, ownIsHealthy: Bool, mayGo: Bool) throws {
    let list = (1...voting).map {
      "8e9e05c52164694\($0), started, m\($0), https://192.0.2.\($0):2380, https://192.0.2.\($0):2379, false"
    }
    let health = (1...voting).map { #"{"endpoint":"https://192.0.2.\#($0):2379","health":\#($0 <= healthy)}"# }
    let stage = try Stage([
      ("member list", list.joined(separator: "\n") + "\n", 0),
      ("endpoint health --cluster", "[\(health.joined(separator: ","))]\n", healthy == voting ? 0 : 1),
      ("endpoint health", "", ownIsHealthy ? 0 : 1),
    ])
    defer { stage.remove() }
    #expect(try stage.run(KubeadmPlan.othersKeepQuorum, stage.client) == (mayGo ? 0 : 1))
  }

  @Test func `an image counts as imported under the digest of its archive alone, and only while it is pinned`() throws {
    let name = "registry.k8s.io/pause:3.10.2"
    let filter =
      #"name=="\#(name)",labels."easel.internal/content"=="abc",labels."io.cri-containerd.pinned"=="pinned""#
    let stage = try Stage([(filter, name + "\n", 0)])
    defer { stage.remove() }
    #expect(try stage.run(KubeadmPlan.isImported, ["abc", name]) == 0)
    #expect(try stage.run(KubeadmPlan.isImported, ["def", name]) == 1)
    #expect(try stage.run(KubeadmPlan.isImported, ["abc", name, "registry.k8s.io/etcd:3.6.8-0"]) == 1)
  }

  @Test func `an image that kubeadm wants and the host has not is named`() throws {
    let wanted = "r.io/kube-proxy:v1.36.2\nr.io/coredns/coredns:v1.14.2\nr.io/pause:3.10.2\n"
    let stage = try Stage([
      ("config images list", wanted, 0), ("images ls -q", "r.io/kube-proxy:v1.36.2\nr.io/pause:3.10.1\n", 0),
    ])
    defer { stage.remove() }
    let kubeadm = stage.directory.appendingPathComponent("ctr").path
    #expect(try stage.run(KubeadmPlan.wantedAreThere, [kubeadm, "v1.36.2", "r.io", "kube-proxy"]) == 0)
    #expect(try stage.run(KubeadmPlan.wantedAreThere, [kubeadm, "v1.36.2", "r.io", "kube-proxy|pause"]) == 1)
    #expect(stage.errors == "r.io/pause:3.10.2\n")
  }

  @Test func `images that the version does not use are let go`() throws {
    let stage = try Stage([("images ls -q", "r.io/a:1\nr.io/a:2\n", 0)])
    defer { stage.remove() }
    #expect(try stage.run(KubeadmPlan.unpinOthers, ["r.io/a:2"]) == 0)
    #expect(
      stage.calls.dropFirst() == [
        "-n k8s.io images label r.io/a:1 io.cri-containerd.pinned= easel.internal/content="
      ])
  }

  @Test func `a kubeadm that fails has the newest warnings of Kubernetes as its last words`() throws {
    let stage = try Stage([
      ("upgrade", "", 3), ("get events", "old  a\nupgrade-health-check   Failed to pull image r.io/pause:3.10.2\n", 0),
    ])
    defer { stage.remove() }
    let client = stage.client.joined(separator: " ")
    #expect(try stage.run(KubeadmPlan.supervisedUpgrade, [client] + stage.client + ["upgrade"]) == 3)
    #expect(stage.errors.hasSuffix("Kubernetes warns: upgrade-health-check Failed to pull image r.io/pause:3.10.2\n"))
    #expect(try stage.run(KubeadmPlan.supervisedUpgrade, [client] + stage.client + ["works"]) == 0)
  }

  @Test func `kubeadm's errors are logged while it still runs`() throws {
    let stage = try Stage([])
    defer { stage.remove() }
    let kubeadm = [
      "sh", "-c", #"echo stuck >&2; for n in $(seq 100); do grep -qrx stuck "$0" && exit; sleep .1; done; exit 3"#,
      stage.directory.path,
    ]
    #expect(try stage.run(KubeadmPlan.supervisedUpgrade, ["true"] + kubeadm) == 0)
  }

  @Test(arguments: [("CreateJob", 4), ("ControlPlaneNodesReady", 1)])
  func `kubeadm is repeated only for its test job, and its failed check is named last`(check: String, runs: Int) throws
  {
    let stage = try Stage([])
    defer { stage.remove() }
    let kubeadm = [
      "sh", "-c", #"read answer; printf '\t[ERROR %s]: no\nfailed after %s\n' $0 $answer >&2; exit 3"#, check,
    ]
    #expect(try stage.run(KubeadmPlan.supervisedUpgrade, ["true"] + kubeadm) == 3)
    #expect(stage.errors.split(separator: "\n").count { $0 == "failed after y" } == runs)
    #expect(stage.errors.hasSuffix("\n[ERROR \(check)]: no\n"))
  }

  @Test(
    "an etcd before 3.5.24 does not go on to 3.6",
    arguments: [("3.5.21", false), ("3.5.24", true), ("3.6.4", true), ("3.4.30", false)])
  func etcd(version: String, mayGo: Bool) throws {
    let status = #"[{"Endpoint":"a","Status":{"version":"3.6.5"}},{"Endpoint":"b","Status":{"version":"\#(version)"}}]"#
    let stage = try Stage([("endpoint status", status, 0)])
    defer { stage.remove() }
    #expect(
      try stage.run(KubeadmPlan.etcdIsAtLeast, ["3.5.24"] + stage.client + ["endpoint", "status"]) == (mayGo ? 0 : 1))
    #expect(stage.errors.contains(version) == !mayGo)
  }

  @Test(arguments: [("2 3", true), ("2 2 2 3", true), ("2 1 1 1", false)])
  func `a member that responds late once does not stop a restart`(healthy: String, mayGo: Bool) throws {
    let stage = try Stage([])
    defer { stage.remove() }
    let etcdctl = #"""
      case $* in
      *list) for n in 1 2 3; do echo "$n, started, m$n, peer, client, false"; done ;;
      *json) echo >>"$0/polls"; yes '"health":true' | head -n "$(echo \#(healthy) | cut -d ' ' -f "$(wc -l <"$0/polls")")" ;;
      esac
      """#
    #expect(
      try stage.run(KubeadmPlan.othersKeepQuorum, ["sh", "-c", etcdctl, stage.directory.path]) == (mayGo ? 0 : 1))
  }

  @Test func `an etcd that does not list its members has nothing to lose`() throws {
    let stage = try Stage([("member list", "", 1)])
    defer { stage.remove() }
    #expect(try stage.run(KubeadmPlan.othersKeepQuorum, stage.client) == 0)
  }

  @Test func `a host is in a new boot when its identity is another`() throws {
    let stage = try Stage([])
    defer { stage.remove() }
    let boot = try String(contentsOfFile: "/proc/sys/kernel/random/boot_id", encoding: .utf8)
      .trimmingCharacters(in: .whitespacesAndNewlines)
    #expect(try stage.run(KubeadmPlan.newBoot, [boot]) == 1)
    #expect(try stage.run(KubeadmPlan.newBoot, ["6ba7b810-9dad-11d1-80b4-00c04fd430c8"]) == 0)
  }
}
