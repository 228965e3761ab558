import EaselModel
import Testing

@Suite struct NamedHostsTests {
  @Test func `a cluster grows onto the hosts that the command names`() async throws {
    let site = try TestSite()
    for line in [
      "site init --simulated 8",
      "create cluster edge --control-plane-hosts host2 --workers 1 --worker-hosts host3 --version v1.31.4 --yes --wait",
      "scale cluster edge --workers 2 --worker-hosts host8 --pool gpu=1 --pool-hosts gpu=host6 --yes --wait",
    ] {
      let run = try await site.easel(line.split(separator: " ").map(String.init))
      try #require(run.status == 0, "\(line): \(run.errors)")
    }
    let hosts = try JSON(try await site.easel("get", "hosts", "-o", "json").output)["items"]?.array ?? []
    let taken = hosts.filter { $0["status.cluster"]?.string == "edge" }.compactMap { $0["metadata.name"]?.string }
    #expect(taken == ["host2", "host3", "host6", "host8"])
    let idle = try await site.easel("scale", "cluster", "edge", "--workers", "2", "--worker-hosts", "host7", "--yes")
    #expect(idle.status == 2 && idle.errors.contains("host7 would not join"))
  }
}
