import EaselHostPlan
import EaselModel
import Foundation
import Testing

@testable import EaselPlans

/// Runs a command, and returns its exit status with all that it printed.
@discardableResult
private func run(_ arguments: [String]) throws -> (status: Int32, output: String) {
  let (child, pipe) = (Process(), Pipe())
  child.executableURL = URL(fileURLWithPath: "/usr/bin/env")
  child.arguments = arguments
  (child.standardOutput, child.standardError) = (pipe, pipe)
  try child.run()
  let output = String(decoding: pipe.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
  child.waitUntilExit()
  return (child.terminationStatus, output)
}

/// The scripts that act on a host's directories and routes, on real ones.
@Suite final class HostScriptTests {
  let folder = FileManager.default.temporaryDirectory.appendingPathComponent("easel-host-\(UUID().uuidString)").path
  private let version = KubernetesVersion(major: 1, minor: 31, patch: 4)

  init() throws { try run(["mkdir", "-p", folder]) }
  deinit { try? FileManager.default.removeItem(atPath: folder) }

  private func plan(networkLayer: String? = nil) throws -> KubeadmPlan {
    var context = context(version)
    context.networkLayer = networkLayer
    return try KubeadmPlan(context: context, inventory: server(), content: fullContent)
  }

  @Test func `lost+found is no leftover, for Easel and for kubeadm, and a reset keeps it`() throws {
    try run(["mkdir", "-p", "\(folder)/lost+found"])
    let check = KubeadmPlan.leftovers.reading([folder, "\(folder)/absent"]).arguments
    #expect(try run(check).status == 0)
    #expect(try plan().initConfiguration.contains("- DirAvailable--var-lib-etcd"))
    #expect(try plan().joinConfiguration(JoinInput(taints: [])).contains("- DirAvailable--var-lib-etcd"))
    try run(["mkdir", "\(folder)/member", "\(folder)/lost+found/#12"])
    #expect(try run(check) == (1, "there are \(folder)\n"))
    #expect(try run(KubeadmPlan.emptyDirectories.command([folder]).arguments).status == 0)
    #expect(try FileManager.default.subpathsOfDirectory(atPath: folder) == ["lost+found"])
  }

  @Test func `content must leave 15 percent of the disk free, unless the kubelet has its own thresholds`() throws {
    let df = "#!/bin/sh\necho Filesystem 1024-blocks Used Available\necho /dev/vda 102400000 81920000 20480000 80% /\n"
    try df.write(toFile: "\(folder)/df", atomically: true, encoding: .utf8)
    try run(["chmod", "+x", "\(folder)/df"])
    func check(addingMebibytes size: Int) throws -> (status: Int32, output: String) {
      let command = KubeadmPlan.staysAboveEvictionThreshold.reading(["\(size * 1024)", "/images", "\(folder)/config"])
      return try run(["PATH=\(folder):/usr/bin:/bin"] + command.arguments)
    }
    #expect(try check(addingMebibytes: 4999) == (0, ""))
    #expect(try check(addingMebibytes: 5100) == (1, "free 101 MiB on the disk of /images, then retry\n"))
    try "evictionHard:\n  imagefs.available: 5%\n".write(toFile: "\(folder)/config", atomically: true, encoding: .utf8)
    #expect(try check(addingMebibytes: 5100) == (0, ""))
  }

  @Test(arguments: [(3, 1), (10, 1), (11, 0)])
  func `a new kubelet is done only when its API server stays ready`(failingPoll: Int, status: Int) throws {
    let step = try plan().upgradeKubelet().drop { $0.name != "wait-for-version" }.first {
      $0.name == "wait-for-stable-api"
    }
    guard case .wait(let command, _) = step?.action else {
      Issue.record("nothing waits for the API server")
      return
    }
    try run(["ln", "-s", "/bin/true", "\(folder)/sleep"])
    let probe = ["sh", "-c", "echo >>\(folder)/polls; test $(wc -l <\(folder)/polls) != \(failingPoll)"]
    let script = command.arguments.prefix { !$0.hasSuffix("/kubectl") }
    #expect(try run(["PATH=\(folder):/usr/bin:/bin"] + script + probe).status == status)
  }

  @Test func `glibc versions are compared as numbers`() throws {
    #expect(try run(KubeadmPlan.hasGlibc.reading(["2.9"]).arguments).status == 0)
    let result = try run(KubeadmPlan.hasGlibc.reading(["2.100"]).arguments)
    #expect(result.status == 1 && result.output.hasPrefix("the host has glibc 2."))
  }

  @Test func `a reset is advised, with the host's name, only for what it removes`() throws {
    var advised: [String: Bool] = [:]
    for step in try plan().preflight() {
      guard case .require(let command, "HostHasLeftovers", let message) = step.action else { continue }
      for path in command.arguments.dropFirst(4) { advised[path] = message.contains("easel host reset one") }
    }
    #expect(
      advised["/var/lib/etcd"] == true && advised["/var/lib/rancher/k3s"] == false && advised["/etc/rancher"] == nil)
  }

  @Test func `an upgrade installs the routes unit, and a reset stops it before it removes routes`() throws {
    let upgrade = try KubeadmDistribution().plan(
      for: .upgradeKubelet, context: context(version), inventory: server(), content: fullContent)
    #expect(upgrade.steps.contains { $0.name == "watch-routes" })
    let reset = try plan().reset().map(\.name)
    #expect(try #require(reset.firstIndex(of: "disable-routes")) < #require(reset.firstIndex(of: "remove-routes")))
  }

  /// Runs a script in a network namespace of its own, as member `one` without a default route.
  private func inNamespace(_ plan: KubeadmPlan, _ script: String) throws -> (status: Int32, output: String) {
    for step in plan.routes() {
      guard case .write(let file) = step.action, file.path.hasPrefix("/etc/easel/") else { continue }
      try Data(file.text.utf8).write(to: URL(fileURLWithPath: "\(folder)/\(file.path.dropFirst("/etc/easel/".count))"))
    }
    let prelude = """
      set -e
      cd "$1"; ln -s /bin/true iptables; PATH=$1:$PATH:/usr/sbin:/sbin
      ip link add eth0 type veth peer name peer; ip link add cni0 type veth peer name pod
      ip address add 192.0.2.1/24 dev eth0; ip address add 10.244.1.1/24 dev cni0
      for link in eth0 peer cni0 pod; do ip link set $link up; done
      networks() { ip -4 route show | cut -d ' ' -f 1 | xargs; }

      """
    return try run(["timeout", "120", "unshare", "--net", "sh", "-c", prelude + script, "test", folder])
  }

  private static let hasNamespaces = (try? run(["unshare", "--net", "ip", "link"]).status) == 0

  private static let canResetSockets =
    (try? run([
      "unshare", "--net", "python3", "-c",
      "import os, socket; server = socket.create_server(('', 1)); os.system('ss -HltnK sport = :1')",
    ]).output.hasPrefix("LISTEN")) == true

  /// Each port has a client. Twenty rounds of the watchdog pass after one of the ports has closed.
  @Test(
    .enabled(if: canResetSockets, "needs root, iproute2 and CONFIG_INET_DIAG_DESTROY"),
    arguments: [(6443, "1 2379\n"), (2379, "1 2379\n"), (1, "1 2379 6443\n")])
  func `the watchdog resets only the connections of an API server that has lost its port or its etcd`(
    port: Int, connected: String
  ) throws {
    let result = try inNamespace(
      plan(),
      """
      ip link set lo up; mkfifo closed round; exec 3<>round
      python3 -c 'import signal, socket
      ports = {port: socket.create_server(("127.0.0.1", port)) for port in (1, 2379, 6443)}
      connections = [(socket.create_connection(("127.0.0.1", port)), ports[port].accept()) for port in ports]
      ports[\(port)].close()
      open("closed", "w").close()
      signal.alarm(120); signal.pause()' & pid=$!
      cat closed; set +e; : >rounds; seq 20 >&3
      sleep() { echo >>rounds; read -r line <&3; }
      {
      \(APIServerWatchdog.start)
      } >log
      until [ "$(wc -l <rounds)" -gt 20 ]; do /bin/sleep 0.05; done
      ss -Htn state established dport le :6443 | sed 's/.*://' | sort -n | xargs
      kill $pid
      """)
    #expect(result == (0, connected))
  }

  @Test(.enabled(if: hasNamespaces, "needs root and iproute2")) func `lost routes return by themselves`() throws {
    let result = try inNamespace(
      plan(),
      """
      sh "$1/network.sh"; all=$(networks); echo "$all"
      sh "$1/network.sh" watch >log 2>&1 & trap "kill $!" EXIT
      restored() { until [ "$(networks)" = "$all" ]; do sleep 0.1; done; }
      ip link set eth0 down; ip link set eth0 up; restored
      ip route del 10.244.2.0/24; ip route del 10.244.1.0/24; restored
      ip route replace 10.244.3.0/24 via 192.0.2.9
      until ip route get 10.244.3.5 | grep -q 'via 192.0.2.3 '; do sleep 0.1; done
      """)
    #expect(result == (0, "10.96.0.0/12 10.244.1.0/24 10.244.2.0/24 10.244.3.0/24 192.0.2.0/24\n"))
  }

  @Test(.enabled(if: hasNamespaces, "needs root and iproute2"))
  func `with a network layer, only a host without a default route gets one, to the Services`() throws {
    let result = try inNamespace(
      plan(networkLayer: "cilium"),
      """
      ip route add default via 192.0.2.254; sh "$1/network.sh"; networks
      ip route del default; sh "$1/network.sh"; networks
      """)
    #expect(result == (0, "default 10.244.1.0/24 192.0.2.0/24\n10.96.0.0/12 10.244.1.0/24 192.0.2.0/24\n"))
  }
}
