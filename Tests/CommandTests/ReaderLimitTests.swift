import EaselEngine
import EaselModel
import EaselSiteAPI
import Testing

@Suite struct ReaderLimitTests {
  @Test func `an operator cannot continue an administrator's operation`() async throws {
    let site = try await TestSite.simulated(hosts: 2)
    try await site.output(of: "create cluster edge --workers 1 --yes --wait")
    try await site.output(of: "host power-off host2 --yes --wait")
    #expect(try await site.easel("delete", "cluster", "edge", "--yes", "--wait").status != 0)
    let operations = try site.client(.inProcess, as: .viewer).snapshot().operations
    let name = try #require(operations.first { $0.spec.verb == .deleteCluster }).name
    for verb in ["retry", "skip", "abort"] {
      let run = try await site.easel([verb, name, "--yes"], as: .operator)
      #expect(run.status == 3 && run.errors.contains("needs the role administrator"), "\(verb): \(run)")
    }
  }

  @Test func `a console's first look at a large site is short, and counts what it leaves out`() async throws {
    let site = try TestSite()
    try await site.output(of: "site load --simulated --clusters 120 --machines 1")
    let client = try site.client(.inProcess, as: .viewer)
    let short = try #require(try client.send(GetSummary(limit: 100)))
    #expect(short.clusters.count == 100 && short.omittedClusters == 20 && short.hosts.isEmpty)
    #expect(short.clusters.allSatisfy { $0.status.observed == nil })
    #expect(try client.send(GetSummary())?.clusters.count == 120)
  }
}
