import EaselModel
import EaselProcess
import EaselStore
import FoundationEssentials
import Testing

/// The commands of docs/guides/recovery.md on a simulated site; `make disaster-test` runs them on real hosts.
@Suite struct RepairCommandTests {
  private func site() async throws -> TestSite {
    let site = try await TestSite.simulated(hosts: 4)
    try await site.output(of: "create cluster edge --control-plane 3 --version v1.33 --yes --wait")
    return site
  }

  @Test func `a newcomer causes a failure, diagnoses it and repairs it`() async throws {
    let site = try await site()
    try await site.output(of: "backup cluster edge --wait")
    #expect(try await JSON(site.output(of: "diagnose edge -o json"))["healthy"] == .bool(true))
    try await site.output(of: "host power-off host1 --wait")
    for name in ["edge", "cluster/edge", "host1", "host host1", "edge-cp-1"] {
      let text = try await site.output(of: "diagnose \(name)")
      #expect(
        text.contains("[HostDown]") && text.contains("simulated")
          && text.contains("easel --state \(site.path) replace machine edge-cp-1"))
    }
    try await site.output(of: "replace machine edge-cp-1 --with host4 --yes --wait")
    #expect(try await site.output(of: "restore cluster edge --dry-run").contains("of changes are lost"))
    try await site.output(of: "restore cluster edge --yes --wait")
    try await site.output(of: "host power-off host2 host3 --wait")
    try await site.output(of: "recover cluster edge --yes --wait")
    try await site.output(of: "host power-on host1 host2 --yes --wait")
    try await site.output(of: "host set host4 --address 198.18.0.50 --yes --wait")
    #expect(try await site.output(of: "diagnose edge").contains("no problem found"))
  }

  @Test func `wrong input is refused with its cause`() async throws {
    let site = try await site()
    let refusals: [(String, Int32, String)] = [
      ("diagnose egde", 4, "did you mean edge"), ("restore cluster edge --yes", 3, "no backup"),
      ("recover cluster edge --yes", 3, "has its quorum"),
      ("repair cluster edge --yes", 3, "no known problem"), ("backup export none --to /nonexistent", 4, "no backup"),
      ("host set host1 host2 --address 198.18.0.50", 2, "one --address for each host"),
      ("host set host1 --address 198.18.0.3 --yes", 5, "already has"),
      ("host set host1 --address banana", 3, "the IP address that the host has now"),
      ("diagnose edge --bundle /nonexistent/bundle.tar.gz", 1, "No such file"),
    ]
    for (command, status, words) in refusals {
      let run = try await site.easel(command.split(separator: " ").map(String.init))
      #expect(run.status == status && run.errors.contains(words), "\(command): \(run)")
    }
  }

  @Test func `the bundle of a whole site lacks the secrets of its clusters`() async throws {
    let site = try await site()
    // The secret is a text that the bundle would have.
    let address = "198.18.0.2"
    let store = try SQLiteStore.open(directory: site.path, create: false)
    try store.write(epoch: nil) { writer in
      let cluster = try #require(try writer.objects(Cluster.self).first)
      try writer.setSecret(ObjectReference(cluster).secret("token"), Secret(address), expiresAt: nil)
    }
    try await site.output(of: "host power-off host1 --wait")
    try await site.output(of: "diagnose --bundle \(site.path)/bundle.tar.gz")
    let text = try await TestSite.end(of: Loopback.start(["tar", "-xzOf", "\(site.path)/bundle.tar.gz"])).output
    #expect(text.contains("host1") && !text.contains(address))
  }

  @Test func `tar reads the support bundle`() async throws {
    let site = try await site()
    try await site.output(of: "host power-off host2 --wait")
    try await site.output(of: "diagnose edge --bundle \(site.path)/bundle.tar.gz")
    var launch = ChildProcess.Launch(["tar", "-tzf", "\(site.path)/bundle.tar.gz"])
    launch.output = .pipe
    let names = try await TestSite.end(of: ChildProcess(launch)).output.split(separator: "\n").map(String.init)
    for name in ["diagnosis.json", "objects.yaml", "events.log", "hosts/host1/kubelet.log", "hosts/host2/error.txt"] {
      #expect(names.contains("easel-edge/\(name)"), "\(names)")
    }
  }
}
